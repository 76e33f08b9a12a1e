package io.hotshot4j.state.internal.exec;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.state.internal.trie.SubtreeRef;
import io.hotshot4j.state.internal.trie.Trie;
import io.hotshot4j.state.machine.Event;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;

/**
 * The state after a block that is not applied yet.
 *
 * @param replaced the nodes of the parent's trie that are not in this one
 * @param beginEvents the events of {@code beginBlock}, or of a migration step
 * @param failedHooks a description of each failure of {@code beginBlock} or {@code endBlock}
 * @param regime the state rules and machine version for the next block
 * @param tolerated the number of the block's operations that later rules would refuse, by kind
 */
public record SpeculativeState<R>(
    BlockContext slot,
    Trie trie,
    List<SubtreeRef> replaced,
    SortedMap<Bytes, Optional<Bytes>> writes,
    List<ExecutedRequest<R>> executed,
    List<Event> beginEvents,
    Optional<DeliveredL1Batch> delivery,
    List<Event> endEvents,
    List<String> failedHooks,
    ExecutionVersions regime,
    Map<OperationRefusedByRules3, Integer> tolerated) {}
