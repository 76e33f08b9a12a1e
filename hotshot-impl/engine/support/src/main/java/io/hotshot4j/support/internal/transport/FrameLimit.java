package io.hotshot4j.support.internal.transport;

import io.hotshot4j.api.types.Genesis;
import java.util.concurrent.atomic.AtomicInteger;

/** The maximum frame length of a transport, which rises with the size of blocks. Thread-safe. */
public final class FrameLimit {
  /** The length for the largest blocks. A peer in a later epoch may send frames up to this long. */
  public static final int MAX_BYTES = forBlocksOf(Genesis.MOST_BLOCK_BYTES);

  /** Enough for a block's header and the certificates of the largest committee. */
  private static final int ENVELOPE_BYTES = 4 << 20;

  private final AtomicInteger bytes;

  /** Creates the limit for the first epoch of a network. */
  public FrameLimit(Genesis genesis) {
    bytes = new AtomicInteger(forBlocksOf(genesis.maxBlockBytes()));
  }

  private static int forBlocksOf(int maxBlockBytes) {
    return Math.clamp(maxBlockBytes, 1 << 20, Genesis.MOST_BLOCK_BYTES) + ENVELOPE_BYTES;
  }

  public int bytes() {
    return bytes.get();
  }

  /** Raises the limit as far as blocks of this size need, and returns whether it has risen. */
  public boolean allowBlocksOf(int maxBlockBytes) {
    int needed = forBlocksOf(maxBlockBytes);
    return bytes.getAndAccumulate(needed, Math::max) < needed;
  }
}
