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
 * The file {@code block-tree} of a data directory: the block tree at the height where a pruned
 * consensus log starts. A new query database needs it to prove the blocks below the snapshot, and
 * verifies it against their headers.
 */
public final class BlockTreeFile {
  private static final String NAME = "block-tree";

  /** The read limit, which exceeds the largest tree: a size and 63 hashes. */
  private static final int MAX_BYTES = 4_096;

  private BlockTreeFile() {}

  /**
   * Returns the file. That of an executed chain has another name, because no header commits to its
   * tree, so the tools for checks and backups could not verify it.
   */
  static Path in(Path directory, boolean isExecuted) {
    return directory.resolve(isExecuted ? "executed-" + NAME : NAME);
  }

  /** Returns the tree, or empty if the file is missing or unreadable. */
  public static Optional<BlockTree> read(Path file) {
    try (InputStream in = Files.newInputStream(file)) {
      return Optional.of(BlockTree.decode(Bytes.wrap(in.readNBytes(MAX_BYTES))));
    } catch (IOException | DecodeException e) {
      return Optional.empty(); // The database warns about the proofs that it then lacks.
    }
  }

  /** Replaces the file atomically and durably. */
  public static void write(Path file, BlockTree tree) throws IOException {
    DurableFiles.rewrite(file, out -> out.write(tree.encoded().toByteArray()));
  }
}
