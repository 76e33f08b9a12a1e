package io.hotshot4j.api;

import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Hash;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Signals that this node's application disagrees with the network about a block or the state after
 * it, so the node stopped or did not start. Its state is wrong, it runs another version than the
 * members, or it is not deterministic. Less than a third of the stake cannot cause this.
 *
 * <p>Uncertified proposals and timestamps ahead of the clock never stop a node, and state outside
 * the commitment is never checked. If {@code validate} throws, the block is applied unchecked. If
 * its stage is incomplete after 10 s, blocks go unchecked for 100 s.
 *
 * <p>The node also continues if a correct application could have disagreed. First, its state may
 * already include the block: one that is replayed or, on empty storage or after a rejoin, one
 * decided before the node's start. Second, an observer (a non-voting node) that has rejected every
 * block since its start may have only a stub for {@code validate}. In both cases the node's
 * readiness is {@code STATE_UNCONFIRMED}. Nothing is reported for an observer that returns the
 * parent's commitment, the initial one or zero. These exemptions end once the application accepts a
 * block whose transactions change the commitment. An application that reports its commitment at the
 * start is checked from its first new block.
 *
 * <p>Reset the application's state whenever you replace the storage. A database that is ahead can
 * be taken for diverged if the node restarts before catching up, or if the commitment is only a
 * chain of hashes while validity depends on the database.
 */
public final class DivergenceException extends HotShotException {
  private static final long serialVersionUID = 1L;

  private final long height;
  private final String expected;
  private final @Nullable String actual;

  /**
   * Creates an exception with a message for the operator.
   *
   * @param message what happened and what to do
   * @param height the height of the block
   * @param expected the state commitment in its header
   * @param actual the application's commitment; empty if it rejected the block
   */
  public DivergenceException(
      String message, BlockHeight height, Hash expected, Optional<Hash> actual) {
    super(message);
    this.height = height.value();
    this.expected = expected.toString();
    this.actual = actual.map(Hash::toString).orElse(null);
  }

  /** Returns the height at which the difference was found. The cause may lie in a lower block. */
  public BlockHeight height() {
    return new BlockHeight(height);
  }

  /**
   * Returns the network's commitment to the state after the block at which the difference was
   * found.
   */
  public Hash expected() {
    return Hash.parse(expected);
  }

  /** Returns the application's commitment, or empty if it rejected the block. */
  public Optional<Hash> actual() {
    return Optional.ofNullable(actual).map(Hash::parse);
  }
}
