package io.hotshot4j.adaptor;

import io.hotshot4j.api.types.Hash;
import io.hotshot4j.light.Checkpoint;
import java.util.Optional;

/**
 * How far a rollup node has executed the HotShot chain. Store {@link #toString}, and read it with
 * {@link #parse}.
 *
 * @param genesis the genesis hash of the HotShot network
 * @param namespace the rollup's namespace, an unsigned number
 * @param height the first HotShot block that has not been executed
 * @param checkpoint the latest verified end of an epoch, so that former members cannot forge the
 *     chain after a restart
 */
public record Position(Hash genesis, long namespace, long height, Optional<Checkpoint> checkpoint) {
  /** Checks that the height is not negative. */
  public Position {
    requireHeight(height);
  }

  static void requireHeight(long height) {
    if (height < 0) {
      throw new IllegalArgumentException("a height must be 0 or above, not " + height);
    }
  }

  /**
   * Parses the result of {@link #toString}.
   *
   * @throws IllegalArgumentException if the text is not a position
   */
  public static Position parse(String text) {
    String[] fields = text.strip().split("/", 4);
    try {
      if (fields.length < 3) {
        throw new IllegalArgumentException("a field is missing");
      }
      return new Position(
          Hash.parse(fields[0]),
          Long.parseUnsignedLong(fields[1]),
          Long.parseLong(fields[2]),
          fields.length == 3 ? Optional.empty() : Optional.of(Checkpoint.parse(fields[3])));
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException(
          "a position must be GENESIS/NAMESPACE/HEIGHT[/CHECKPOINT]: " + e.getMessage(), e);
    }
  }

  /**
   * Returns the text form for {@link #parse}: at most 200 ASCII characters without spaces. Later
   * releases can parse it too.
   */
  @Override
  public String toString() {
    String place = genesis + "/" + Long.toUnsignedString(namespace) + "/" + height;
    return checkpoint.map(end -> place + "/" + end).orElse(place);
  }
}
