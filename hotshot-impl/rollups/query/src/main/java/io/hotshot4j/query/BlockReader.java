package io.hotshot4j.query;

import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.EpochEnd;
import io.hotshot4j.api.types.Hash;
import java.util.List;
import java.util.Optional;

/**
 * Reads decided blocks. Every method may block, and throws {@link QueryException} if the database
 * cannot be read. Only this library implements the interface, and may add methods to it.
 */
public interface BlockReader {
  /** Returns the height of the latest stored block, or 0 if only the genesis block is stored. */
  long height();

  /** Returns the lowest height above genesis that has not been pruned. */
  long oldest();

  /** Returns the block at a height, if it is stored. Its payload is read on demand. */
  Optional<ArchivedBlock> blockAt(long height);

  /** Returns the height of the block whose leaf has this commitment, if it is stored. */
  Optional<Long> heightOfBlock(Hash leaf);

  /** Returns the position of the transaction with this hash, if it is stored. */
  Optional<TransactionPlace> transaction(Hash hash);

  /**
   * Returns the last blocks, with their finality proofs, of up to {@code limit} consecutive epochs,
   * starting with epoch {@code from}. They name the committees that certified the stored blocks,
   * and are never pruned.
   */
  List<EpochEnd> ends(Epoch from, int limit);
}
