package io.hotshot4j.api;

import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Hash;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Signals that this node's application disagrees with the network about a block or the state after
 * it, so the node stopped or did not start. Its state is wrong, it runs another version than the
 * members, or it is not deterministic. Less than a third of the stake cannot cause this.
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

  /** Returns the network's commitment to the state after that block. */
  public Hash expected() {
    return Hash.parse(expected);
  }

  /** Returns the application's commitment, or empty if it rejected the block. */
  public Optional<Hash> actual() {
    return Optional.ofNullable(actual).map(Hash::parse);
  }
}
