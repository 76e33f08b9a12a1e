package io.hotshot4j.state;

import io.hotshot4j.api.types.BlockHeight;
import java.util.Objects;

/** How recent the state of a read must be. Every read sees only decided blocks. */
public final class Consistency {
  /** Reads this node's state at once. It may lack writes that other nodes have confirmed. */
  public static final Consistency LOCAL = new Consistency(BlockHeight.GENESIS, false);

  /**
   * Sees every write that any node has confirmed before the read began. It takes as long as a
   * write, and needs a quorum.
   */
  public static final Consistency LINEARIZABLE = new Consistency(BlockHeight.GENESIS, true);

  final BlockHeight height;
  final boolean needsBarrier;

  private Consistency(BlockHeight height, boolean needsBarrier) {
    this.height = height;
    this.needsBarrier = needsBarrier;
  }

  /** Waits until this node has applied a height, such as that of the caller's last write. */
  public static Consistency atLeast(BlockHeight height) {
    return new Consistency(Objects.requireNonNull(height, "height"), false);
  }

  @Override
  public String toString() {
    return needsBarrier ? "LINEARIZABLE" : height.value() == 0 ? "LOCAL" : "at least " + height;
  }
}
