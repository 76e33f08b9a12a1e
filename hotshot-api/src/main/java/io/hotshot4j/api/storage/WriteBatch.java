package io.hotshot4j.api.storage;

import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.View;
import java.util.List;
import java.util.Optional;

/**
 * Records that become durable atomically.
 *
 * @param safetyRecord a record of what the node has signed, which replaces the previous one
 * @param blocks the blocks to store, decided or not
 * @param decided the blocks of this or earlier batches that became final, at consecutive heights
 */
public record WriteBatch(
    Optional<Bytes> safetyRecord, List<BlockRecord> blocks, List<DecidedRecord> decided) {

  /**
   * A block and the stored part of its payload. A second record for the same leaf is ignored unless
   * {@code supersedes} is set, in which case it replaces the first even if the block is decided.
   *
   * @param leaf the leaf commitment
   * @param view the block's view, used for pruning
   * @param parts the pieces of the record, written consecutively so that the payload does not have
   *     to be copied next to its header
   * @param supersedes whether this record replaces an earlier one
   */
  public record BlockRecord(Hash leaf, View view, List<Bytes> parts, boolean supersedes) {
    /** Creates a record that is ignored if the leaf already has one. */
    public BlockRecord(Hash leaf, View view, List<Bytes> parts) {
      this(leaf, view, parts, false);
    }
  }

  /**
   * Marks a block as final.
   *
   * @param height the block's height
   * @param leaf the leaf commitment; its block record is in this batch or an earlier one
   * @param proof the block's commit proof
   */
  public record DecidedRecord(BlockHeight height, Hash leaf, Bytes proof) {}

  /** Creates a batch with copies of the lists. */
  public WriteBatch {
    blocks = List.copyOf(blocks);
    decided = List.copyOf(decided);
  }

  /** Returns a batch that contains only a safety record: the record of what the node has signed. */
  public static WriteBatch ofSafetyRecord(Bytes record) {
    return new WriteBatch(Optional.of(record), List.of(), List.of());
  }

  /** Returns a batch that contains only a block. */
  public static WriteBatch ofBlock(BlockRecord block) {
    return new WriteBatch(Optional.empty(), List.of(block), List.of());
  }
}
