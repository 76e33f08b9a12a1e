package io.hotshot4j.api.app;

import io.hotshot4j.api.types.NextEpoch;
import io.hotshot4j.api.types.Proposer;
import java.util.Optional;

/**
 * The timestamp and proposer of a block that is being built. {@code validate} and {@code onDecide}
 * see the same values on every node.
 */
public interface BlockStamp {
  /**
   * Returns the {@linkplain io.hotshot4j.api.types.BlockHeader#timestampMillis timestamp} that the
   * block's header will contain. It is never earlier than the parent's, but may be equal to it.
   */
  long timestampMillis();

  /** Returns the member that proposes the block, which is this node. */
  Proposer proposer();

  /**
   * Returns the next epoch's committee and protocol version if the block will end its epoch. The
   * block's header will have the same {@linkplain io.hotshot4j.api.types.BlockHeader#end end}.
   */
  default Optional<NextEpoch> end() {
    return Optional.empty();
  }

  /** Returns a stamp with these values, for example to call {@code build} in a test. */
  static BlockStamp of(long timestampMillis, Proposer proposer) {
    return of(timestampMillis, proposer, Optional.empty());
  }

  /** Returns a stamp for a block that may end its epoch. */
  static BlockStamp of(long timestampMillis, Proposer proposer, Optional<NextEpoch> end) {
    record Stamp(long timestampMillis, Proposer proposer, Optional<NextEpoch> end)
        implements BlockStamp {}
    return new Stamp(timestampMillis, proposer, end);
  }
}
