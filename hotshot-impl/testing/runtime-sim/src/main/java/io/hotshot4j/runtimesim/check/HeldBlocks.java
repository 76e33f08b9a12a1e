package io.hotshot4j.runtimesim.check;

import io.hotshot4j.api.types.BlockHeight;
import java.util.Map;
import java.util.function.UnaryOperator;

/**
 * The heights of the decided blocks in a log.
 *
 * @param first the lowest, or {@code last + 1} if there is none
 * @param last the highest, or 0
 */
public record HeldBlocks(long first, long last) {
  /** Returns the blocks that a node would find in these files. */
  public static HeldBlocks in(Map<String, byte[]> files) {
    DurableImage image = DurableImage.open(files, UnaryOperator.identity(), "a disk");
    long last = image.decided();
    return new HeldBlocks(
        image.storage().lowestDecided().map(BlockHeight::value).orElse(last + 1), last);
  }

  public boolean contains(long height) {
    return first <= height && height <= last;
  }
}
