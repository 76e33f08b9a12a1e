package io.hotshot4j.query;

import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.light.NamespaceTable;
import java.util.List;
import java.util.Optional;

/**
 * Reads the namespaces of blocks without reading their payloads. Thread-safe. Only this library
 * implements the interface, and may add methods to it.
 */
public interface NamespaceReader {
  /**
   * A block and its namespaces.
   *
   * @param block leaf and header
   * @param table its namespaces; empty if its payload is missing or invalid
   * @param bytesRead the number of bytes that were read for this block
   */
  record Indexed(Block block, Optional<NamespaceTable> table, int bytesRead) {
    /** Returns the block's height. */
    public long height() {
      return block.height().value();
    }
  }

  /**
   * Returns consecutive blocks, up to about 4 MiB of them, and at least one if it is stored.
   *
   * @param until the first height that is not wanted
   */
  List<Indexed> read(long from, long until);

  /** Returns a block's transactions in a namespace. Reads the payload only if there are any. */
  List<Transaction> transactions(Indexed block, long namespace);
}
