package io.hotshot4j.state.internal.app;

import io.hotshot4j.l1.L1Entry;
import io.hotshot4j.state.internal.exec.BlockContext;
import io.hotshot4j.state.internal.wire.SignedRequest;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;

/**
 * A block that this node has built, or has been asked to vote for.
 *
 * @param hasMessages whether it delivers messages from L1
 * @param requests those that have calls
 * @param skipped the calls of the last request that were not executed
 */
record ProposedBlockSummary(
    BlockContext slot,
    boolean hasMessages,
    List<SignedRequest> requests,
    BitSet skipped,
    boolean isOwn) {
  ProposedBlockSummary {
    requests = requests.stream().filter(each -> !each.calls().isEmpty()).toList();
  }

  static boolean hasMessages(Optional<L1Entry> entry) {
    return entry.isPresent() && !entry.get().batch().messages().isEmpty();
  }

  /** Returns whether the block executes exactly one call. */
  boolean isLoneCall() {
    return requests.size() == 1 && requests.getFirst().calls().size() - skipped.cardinality() == 1;
  }
}
