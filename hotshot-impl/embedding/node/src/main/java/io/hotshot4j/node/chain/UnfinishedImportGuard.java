package io.hotshot4j.node.chain;

import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.EpochEnd;
import io.hotshot4j.api.types.Membership;
import io.hotshot4j.ethereum.internal.shared.HomeFileNames;
import io.hotshot4j.light.Checkpoint;
import io.hotshot4j.node.NodeException;
import io.hotshot4j.node.NodeHome;
import io.hotshot4j.support.internal.file.DurableFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Prevents a node from starting on the blocks of an import with a checkpoint until the import has
 * succeeded. Blocks are stored as they are read, and a forgery by a former committee is detected
 * only at the checkpoint. A marker file is created before the first write, so a killed import is
 * covered too. A restore is always guarded, because a partly restored backup lacks blocks and
 * proofs.
 */
final class UnfinishedImportGuard {
  private final NodeHome home;
  private final Optional<Checkpoint> checkpoint;

  /**
   * The content of the marker file that keeps a node from starting until this import or restore has
   * succeeded. Empty for an import without a checkpoint, which needs no marker.
   */
  private final Optional<String> mark;

  private final boolean hadChain;
  private final boolean hadGenesis;

  /**
   * The {@code consensus/} directory and its entries, if it existed without a chain before this
   * import or restore, for example as a mount point. Undoing a failed one keeps them.
   */
  private final List<Path> foreign;

  private boolean marked;

  /**
   * Creates a guard, and records what the locked home contains before the import or restore.
   *
   * @throws NodeException if the home holds an unfinished import, unless this import's checkpoint
   *     is at least as high as that one's
   */
  UnfinishedImportGuard(NodeHome home, Optional<Checkpoint> checkpoint, ChainFileFormat.Kind kind)
      throws IOException {
    this.mark =
        kind == ChainFileFormat.Kind.BACKUP
            ? Optional.of(HomeFileNames.RESTORE_MARK)
            : checkpoint.map(Checkpoint::toString);
    this.home = home;
    this.checkpoint = checkpoint;
    this.hadChain = home.hasRun();
    this.hadGenesis = Files.exists(home.genesisFile());
    this.foreign = hadChain ? List.of() : storageFiles();
    Optional<String> unfinished = home.unfinishedImport();
    if (unfinished.isPresent() && !confirmsEarlierImport()) {
      throw new NodeException(unfinished.get());
    }
  }

  /**
   * Throws unless an epoch in the file ends with the trusted checkpoint block. Called before
   * anything is written.
   */
  static void requireCheckpoint(ChainFileReader file, Checkpoint trusted) {
    if (trusted.height().value() > file.last) {
      throw new NodeException(
          "%s ends with block %s, before the checkpoint: use a later export, or an earlier checkpoint"
              .formatted(file.name, file.last));
    }
    Optional<EpochEnd> end = file.epochs.end(file.epochs.at(trusted.height()).epoch());
    if (!end.map(Checkpoint::of).equals(Optional.of(trusted))) {
      throw new NodeException(
          "no epoch in %s ends with the checkpoint %s: the file holds another chain, or the checkpoint is not the last block of an epoch"
              .formatted(file.name, trusted));
    }
    if (file.first > 1) {
      file.extra(ChainFileFormat.SNAPSHOT)
          .ifPresent(
              record -> requireLinked(file, trusted, StoredSnapshot.of(record).block().height()));
    }
  }

  /**
   * Throws unless the trusted checkpoint vouches for the committee with which a node would start
   * from the snapshot. Each epoch's last block names the next committee. Former members can forge
   * such blocks and with them certify the real checkpoint, so one below the checkpoint is trusted
   * only if it is in the file's range of hash-linked blocks. Others may describe past epochs, as
   * for a node that fetches a snapshot, but must not define the starting committee.
   */
  private static void requireLinked(
      ChainFileReader file, Checkpoint trusted, BlockHeight snapshot) {
    Membership members = file.epochs.at(snapshot.next());
    long root = members.root().height().value();
    if (root > 0 && root < Math.min(file.first, trusted.height().value())) {
      throw new NodeException(
          ("%s begins with a snapshot of block %s, but nothing links the members of epoch %s to the"
                  + " checkpoint: use an export with a snapshot at or after the checkpoint, or one"
                  + " that includes block %s")
              .formatted(file.name, snapshot, members.epoch(), root));
    }
  }

  private boolean confirmsEarlierImport() throws IOException {
    try {
      Checkpoint earlier = Checkpoint.parse(Files.readString(home.importMark()).strip());
      return checkpoint.filter(now -> !earlier.height().isAfter(now.height())).isPresent();
    } catch (IllegalArgumentException _) {
      return false; // The mark is damaged, so the import needs a new directory.
    }
  }

  /**
   * Durably creates the marker file that keeps a node from starting, if this is a restore or an
   * import with a checkpoint.
   */
  void beforeWrite() throws IOException {
    if (!marked && mark.isPresent()) {
      DurableFiles.write(home.importMark(), Bytes.ofUtf8(mark.get() + "\n").toByteArray());
      marked = true;
    }
  }

  /**
   * Deletes the marker file, so that a node may start. The imported blocks must be durable first.
   */
  void release() throws IOException {
    if (Files.deleteIfExists(home.importMark())) {
      DurableFiles.syncDirectory(home.path());
    }
  }

  /**
   * Deletes the chain that a failed restore, or a failed import with a checkpoint, has created. If
   * the home had blocks before, its log cannot be cut back, so the marker file stays and keeps a
   * node from starting. The storage must be closed.
   *
   * @return the failure to report
   */
  NodeException undo(String message, Exception failure) {
    if (mark.isPresent() && !hadChain) {
      try {
        deleteChain();
        release();
      } catch (IOException e) {
        failure.addSuppressed(e);
      }
    }
    return new NodeException(
        message + home.unfinishedImport().map(why -> "; " + why).orElse(""), failure);
  }

  private void deleteChain() throws IOException {
    for (Path file : storageFiles()) {
      if (!foreign.contains(file)) {
        Files.delete(file);
      }
    }
    if (!foreign.isEmpty()) {
      DurableFiles.syncDirectory(home.consensus());
    }
    Files.deleteIfExists(home.path().resolve(ChainFileFormat.BLOCK_TREE_FILE));
    if (!hadGenesis) {
      Files.deleteIfExists(home.genesisFile());
    }
    DurableFiles.syncDirectory(home.path());
  }

  /** Returns the entries of the storage, which has no subdirectories, and then its directory. */
  private List<Path> storageFiles() throws IOException {
    if (Files.notExists(home.consensus())) {
      return List.of();
    }
    try (Stream<Path> entries = Files.list(home.consensus())) {
      return Stream.concat(entries, Stream.of(home.consensus())).toList();
    }
  }
}
