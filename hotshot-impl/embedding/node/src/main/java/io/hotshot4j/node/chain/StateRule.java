package io.hotshot4j.node.chain;

import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.EpochHistory;
import java.util.Optional;
import java.util.function.Function;

/** Verifies state commitments, for an application whose state follows from headers alone. */
@FunctionalInterface
public interface StateRule {
  /**
   * Returns a function that receives consecutive blocks in order, and gives the reason why one is
   * invalid, or empty if it is valid.
   *
   * @param parent the block before the first one, if it is known
   * @param snapshot the untrusted {@linkplain
   *     io.hotshot4j.runtime.internal.shared.StoredRecords#snapshot snapshot record} of one of the
   *     blocks, if there is one
   * @throws DecodeException if the snapshot is invalid
   */
  Function<Block, Optional<String>> begin(
      EpochHistory epochs, Optional<Block> parent, Optional<Bytes> snapshot) throws DecodeException;
}
