package io.hotshot4j.examples.sequencer.state;

import io.hotshot4j.examples.sequencer.node.SequencerException;
import java.util.function.Supplier;

/** Thrown when a running sequencer has pruned a block that existed when a job began. */
final class BlockGoneException extends SequencerException {
  private static final long serialVersionUID = 1L;

  /** Reading is much faster than dropping. */
  private static final int ATTEMPTS = 10;

  BlockGoneException(long height, Throwable cause) {
    super("block " + height + " was just pruned by the running sequencer: try again", cause);
  }

  /** Does a job, and begins again with the blocks that are left if one was gone. */
  static <T> T retry(Supplier<T> job) {
    for (int attempt = 1; attempt < ATTEMPTS; attempt++) {
      try {
        return job.get();
      } catch (BlockGoneException e) {
        // The next attempt looks at the directory anew.
      }
    }
    return job.get();
  }
}
