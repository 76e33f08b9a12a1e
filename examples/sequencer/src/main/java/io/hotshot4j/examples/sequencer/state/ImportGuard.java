package io.hotshot4j.examples.sequencer.state;

import com.google.common.io.MoreFiles;
import com.google.common.io.RecursiveDeleteOption;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.examples.common.file.Directories;
import io.hotshot4j.examples.sequencer.node.BlockTreeFile;
import io.hotshot4j.examples.sequencer.node.SequencerException;
import io.hotshot4j.examples.sequencer.node.StateDirectory;
import io.hotshot4j.light.Checkpoint;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Optional;

/**
 * Keeps nodes away from the blocks of an import with a checkpoint until it has succeeded. Blocks
 * are stored as they are read, and those that a former committee has forged show only at the
 * checkpoint. The directory is marked before the first write, so a killed import is covered too.
 */
final class ImportGuard {
  private final StateDirectory directory;
  private final Optional<Checkpoint> checkpoint;
  private final boolean hadChain;
  private final boolean hadGenesis;

  /** The entries of an unused {@code consensus/}, such as a mount point; empty if it is missing. */
  private final Optional<List<Path>> foreign;

  private boolean marked;

  /**
   * Notes what the locked directory holds.
   *
   * @throws SequencerException if it holds an unfinished import that this one would not confirm
   */
  ImportGuard(StateDirectory directory, Optional<Checkpoint> checkpoint) throws IOException {
    this.directory = directory;
    this.checkpoint = checkpoint;
    this.hadChain = directory.hasRun();
    this.hadGenesis = Files.exists(directory.genesisFile());
    this.foreign =
        hadChain || Files.notExists(directory.consensus())
            ? Optional.empty()
            : Optional.of(MoreFiles.listFiles(directory.consensus()));
    Optional<String> unfinished = directory.unfinishedImport();
    if (unfinished.isPresent() && !confirmsEarlierImport()) {
      throw new SequencerException(unfinished.get());
    }
  }

  private boolean confirmsEarlierImport() throws IOException {
    try {
      Checkpoint earlier = Checkpoint.parse(Files.readString(directory.importMark()).strip());
      return checkpoint.filter(now -> !earlier.height().isAfter(now.height())).isPresent();
    } catch (IllegalArgumentException e) {
      return false; // The mark is damaged, so only a new directory will do.
    }
  }

  /** Durably marks the directory, if the import has a checkpoint. */
  void beforeWrite() throws IOException {
    if (marked || checkpoint.isEmpty()) {
      return;
    }
    Path next = directory.path().resolve(".unfinished-import.new");
    Files.write(
        next,
        Bytes.ofUtf8(checkpoint.get() + "\n").toByteArray(),
        StandardOpenOption.CREATE,
        StandardOpenOption.TRUNCATE_EXISTING,
        StandardOpenOption.SYNC);
    Files.move(next, directory.importMark(), StandardCopyOption.ATOMIC_MOVE);
    Directories.sync(directory.path());
    marked = true;
  }

  /** Removes the mark. The blocks must be durable. */
  void release() throws IOException {
    if (Files.deleteIfExists(directory.importMark())) {
      Directories.sync(directory.path());
    }
  }

  /**
   * Deletes what a failed import with a checkpoint has created. The log cannot be cut back to an
   * earlier import, so such a directory stays marked. The storage must be closed.
   *
   * @return the failure to report
   */
  SequencerException undo(SequencerException failure) {
    if (checkpoint.isPresent() && !hadChain) {
      try {
        deleteChain();
        release();
      } catch (IOException e) {
        failure.addSuppressed(e);
      }
    }
    return directory
        .unfinishedImport()
        .map(why -> new SequencerException(failure.getMessage() + "; " + why, failure))
        .orElse(failure);
  }

  private void deleteChain() throws IOException {
    Path consensus = directory.consensus();
    if (Files.exists(consensus)) {
      for (Path entry : foreign.isEmpty() ? List.of(consensus) : MoreFiles.listFiles(consensus)) {
        if (!foreign.orElse(List.of()).contains(entry)) {
          // No other process writes to the locked directory.
          MoreFiles.deleteRecursively(entry, RecursiveDeleteOption.ALLOW_INSECURE);
        }
      }
      if (foreign.isPresent()) {
        Directories.sync(consensus);
      }
    }
    BlockTreeFile.delete(directory.path());
    if (!hadGenesis) {
      Files.deleteIfExists(directory.genesisFile());
    }
    Directories.sync(directory.path());
  }
}
