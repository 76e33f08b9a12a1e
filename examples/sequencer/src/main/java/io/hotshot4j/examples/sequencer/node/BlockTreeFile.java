package io.hotshot4j.examples.sequencer.node;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.light.BlockTree;
import io.hotshot4j.support.internal.file.DurableFiles;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/**
 * Reads and writes the file {@code block-tree} of a data directory: the Merkle tree of all blocks
 * below the first one that a pruned node still stores. A rebuilt query database needs it to prove
 * the blocks below the node's snapshot, and verifies it against their headers.
 */
public final class BlockTreeFile {
  private static final String NAME = "block-tree";

  /** The most bytes read from the file. The largest tree, a size and 63 hashes, is smaller. */
  private static final int MAX_BYTES = 4_096;

  private BlockTreeFile() {}

  /**
   * Returns the tree file's path in a data directory. On an {@link ExecutedChain} it has another
   * name, because no header commits to the tree there, so the tools for checks and backups could
   * not verify it.
   */
  static Path in(Path directory, boolean isExecuted) {
    return directory.resolve(isExecuted ? "executed-" + NAME : NAME);
  }

  /**
   * Returns the Merkle tree of blocks stored in the file, or empty if the file is missing or
   * unreadable.
   */
  public static Optional<BlockTree> read(Path file) {
    try (InputStream in = Files.newInputStream(file)) {
      return Optional.of(BlockTree.decode(Bytes.wrap(in.readNBytes(MAX_BYTES))));
    } catch (IOException | DecodeException _) {
      return Optional.empty(); // The database warns about the proofs that it then lacks.
    }
  }

  /** Replaces the file atomically and durably. */
  public static void write(Path file, BlockTree tree) throws IOException {
    DurableFiles.rewrite(file, out -> out.write(tree.encoded().toByteArray()));
  }
}
