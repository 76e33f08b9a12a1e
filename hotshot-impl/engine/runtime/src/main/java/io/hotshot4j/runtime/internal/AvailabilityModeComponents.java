package io.hotshot4j.runtime.internal;

import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Payload;
import io.hotshot4j.api.types.View;
import io.hotshot4j.core.Recipients;
import io.hotshot4j.core.message.DaProposal;
import io.hotshot4j.core.safety.SafetyGuard;
import io.hotshot4j.runtime.internal.application.BlockExecutionStrategy;
import io.hotshot4j.runtime.internal.application.FullReplicationBlockExecution;
import io.hotshot4j.runtime.internal.health.StoredDataCompleteness;
import io.hotshot4j.runtime.internal.net.OutboundSender;
import io.hotshot4j.runtime.internal.payload.RetrievalSink;
import io.hotshot4j.runtime.internal.retrieval.StoredPayloadScanner;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Supplier;

/**
 * The parts of a node that depend on the availability mode.
 *
 * @param execution how the application validates and applies blocks
 * @param disseminator sends the payload of this node's block to the nodes that store it
 * @param retrieval receives the answers to requests for missing payloads
 * @param scanner present if payloads are dispersed
 * @param completeness given the safety record and the applied height, opens the check for lost
 *     payloads
 * @param start run once the node listens
 */
record AvailabilityModeComponents(
    BlockExecutionStrategy execution,
    BiConsumer<View, Payload> disseminator,
    RetrievalSink retrieval,
    Optional<StoredPayloadScanner> scanner,
    BiFunction<SafetyGuard, Supplier<BlockHeight>, StoredDataCompleteness> completeness,
    Runnable start) {

  /**
   * Returns the mode in which every node keeps every payload. The other mode is {@link
   * DaCommitteePayloadDelivery}.
   */
  static AvailabilityModeComponents replicated(
      OutboundSender outbound, FullReplicationBlockExecution execution) {
    return new AvailabilityModeComponents(
        execution,
        (view, payload) ->
            outbound.send(Recipients.EVERYONE, new DaProposal(view, payload.encoded())),
        RetrievalSink.NOTHING,
        Optional.empty(),
        (_, _) -> StoredDataCompleteness.COMPLETE,
        () -> {});
  }
}
