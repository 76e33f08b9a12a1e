package io.hotshot4j.runtime.internal.application;

import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.BlockHeader;
import io.hotshot4j.api.types.BlockLimits;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Payload;
import io.hotshot4j.core.Limits;
import java.util.Optional;

/** Checks the rules for blocks that do not depend on the application. */
record ProtocolBlockChecks(Genesis genesis, Hash emptyCommitment) {

  /**
   * Returns the first rejection reason that all honest nodes agree on. If payloads are dispersed,
   * only the header is checked, because not every node has the payload.
   *
   * @param limits the limits of the block's epoch
   */
  Optional<String> objection(Block block, Block parent, Payload payload, BlockLimits limits) {
    return limits
        .objectionTo(block.header())
        .or(() -> objectionToPayload(block.header(), payload))
        .or(() -> objectionToHeader(block.header(), parent));
  }

  private Optional<String> objectionToPayload(BlockHeader header, Payload payload) {
    if (genesis.availability().isDispersed()) {
      return Optional.empty();
    }
    int count = payload.transactions().size();
    if (count != header.transactionCount()) {
      return Optional.of(
          "the payload has %d transactions; the header declares %d"
              .formatted(count, header.transactionCount()));
    }
    int length = payload.encoded().length();
    if (length != header.payloadLength()) {
      return Optional.of(
          "the payload has %d bytes; the header declares %d"
              .formatted(length, header.payloadLength()));
    }
    return Optional.empty();
  }

  private Optional<String> objectionToHeader(BlockHeader header, Block parent) {
    boolean empty = header.payloadLength() == 0;
    if (empty && !header.payloadCommitment().equals(emptyCommitment)) {
      return Optional.of("the payload is empty but its commitment does not match");
    }
    if (empty != (header.transactionCount() == 0)) {
      return Optional.of(
          "the header declares %d transactions in %d bytes"
              .formatted(header.transactionCount(), header.payloadLength()));
    }
    boolean hasShares = !header.vidCommitment().equals(Hash.ZERO);
    if (hasShares && !genesis.availability().isDispersed()) {
      return Optional.of("it has a VID commitment, but payloads are not dispersed");
    }
    if (genesis.availability().isDispersed() && hasShares == empty) {
      return Optional.of(
          empty ? "its empty payload has a VID commitment" : "it has no VID commitment");
    }
    if (header.timestampMillis() < parent.header().timestampMillis()) {
      return Optional.of("its timestamp is earlier than its parent's");
    }
    return Optional.empty();
  }

  /**
   * Returns why a proposal's timestamp is too far ahead for a vote, if it is. The parent's
   * timestamp is always allowed, because no block could be built otherwise after all clocks are set
   * back.
   *
   * @param presentMillis as in {@link PeerClockEstimator#present}
   */
  Optional<String> clockObjection(Block block, Block parent, long presentMillis) {
    long ahead = block.header().timestampMillis() - presentMillis;
    return ahead > Limits.CLOCK_DRIFT_MILLIS
            && block.header().timestampMillis() > parent.header().timestampMillis()
        ? Optional.of("its timestamp is " + ahead + " ms ahead of network time")
        : Optional.empty();
  }
}
