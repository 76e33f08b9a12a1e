package io.hotshot4j.light;

import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.EpochEnd;
import io.hotshot4j.api.types.Hash;

/**
 * The last block of an epoch, obtained from a trusted source. Its header names the next committee,
 * so a verifier that has it no longer depends on the keys of earlier committees.
 *
 * <p>Other blocks cannot be checkpoints: a committee that former members have invented can certify
 * any real block, and only an epoch's last block names the real next committee.
 *
 * @param height the height of the block
 * @param leaf the commitment of its leaf
 */
public record Checkpoint(BlockHeight height, Hash leaf) {
  /** Returns the checkpoint at the end of an epoch. */
  public static Checkpoint of(EpochEnd end) {
    return new Checkpoint(end.block().height(), end.block().commitment());
  }

  /**
   * Parses the result of {@link #toString}.
   *
   * @throws IllegalArgumentException if the text has another form
   */
  public static Checkpoint parse(String text) {
    if (!text.matches("[0-9]{1,18}:0x[0-9a-fA-F]{64}")) {
      throw new IllegalArgumentException(
          "a checkpoint must be HEIGHT:HASH, where HASH is 0x and 64 hex digits");
    }
    int colon = text.indexOf(':');
    return new Checkpoint(
        new BlockHeight(Long.parseLong(text.substring(0, colon))),
        Hash.parse(text.substring(colon + 1)));
  }

  boolean names(Block block) {
    return block.height().equals(height) && block.commitment().equals(leaf);
  }

  /** Returns the height and the leaf's commitment, separated by a colon. */
  @Override
  public String toString() {
    return height + ":" + leaf;
  }
}
