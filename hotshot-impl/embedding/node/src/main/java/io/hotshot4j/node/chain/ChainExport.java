package io.hotshot4j.node.chain;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.EpochEnd;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.light.BlockTree;
import io.hotshot4j.node.NodeException;
import io.hotshot4j.node.internal.NodeAdviceNames;
import io.hotshot4j.runtime.internal.shared.StoredRecords;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Function;

/**
 * Writes the chain in a node's data directory to a stream. It checks the headers and one payload as
 * an import would, so that wrong settings are detected now and not when the file is needed.
 */
final class ChainExport {
  private final StoredChainView state;
  private final ChainToolSettings settings;
  private final ChainFileWriter file;

  ChainExport(StoredChainView state, ChainToolSettings settings, OutputStream out) {
    if (state.last() < state.first()) {
      throw new NodeException(
          state.home.path() + " has no blocks yet: only key.pem needs a backup");
    }
    this.state = state;
    this.settings = settings;
    this.file = new ChainFileWriter(out, state.genesis, settings);
  }

  /** Writes blocks and their proofs, for any node to import. */
  ChainReport export(OptionalLong from, OptionalLong to) throws IOException {
    long first = from.orElse(state.first());
    long last = to.orElse(state.last());
    if (first < state.first() || last > state.last() || first > last) {
      throw new NodeException(
          "%s has blocks %s to %s, not %s to %s"
              .formatted(state.home.path(), state.first(), state.last(), first, last));
    }
    file.begin(ChainFileFormat.Kind.EXPORT, first, last);
    ends(last);
    return chain(first, last, StoredRecords.Kept::common);
  }

  /**
   * Writes a backup, which has the chain plus the node's public key, its payload shares, the {@link
   * HomeFileBackupPolicy files that it cannot rebuild} and optionally its private key. The record
   * of what the node has signed is omitted, because a copy is stale as soon as it is written.
   */
  ChainReport backup(boolean withKey) throws IOException {
    if (settings.needsSnapshot && state.first() > 1 && state.snapshot.isEmpty()) {
      throw new NodeException(
          "%s begins with block %s and has no snapshot, so a backup could not rebuild the state"
              .formatted(state.home.path(), state.first()));
    }
    file.begin(ChainFileFormat.Kind.BACKUP, state.first(), state.last());
    Optional<PublicKey> member = StoredChainView.signed(state.storage).flatMap(it -> it.key());
    if (member.isPresent()) {
      file.record(ChainFileFormat.MEMBER, member.get().encoded());
    }
    if (withKey && Files.exists(state.home.keyFile())) {
      requireOwnKey();
    }
    if (withKey && !copy(ChainFileFormat.KEY, state.home.keyFile())) {
      throw new NodeException(
          "%s does not exist: if the key is elsewhere, omit it (no %s) and back up that file separately"
              .formatted(state.home.keyFile(), NodeAdviceNames.BACKUP_WITH_KEY));
    }
    HomeFileBackupPolicy.forEachCopied(state.home.path(), file::file);
    ends(state.last());
    for (Bytes block : CertifiedBlocksBackup.toBackUp(state)) {
      file.record(ChainFileFormat.CERTIFIED, block);
    }
    return chain(state.first(), state.last(), StoredRecords.Kept::own);
  }

  /**
   * Throws if {@code key.pem} is not the node's key, because a restore would install it as the
   * node's key.
   */
  private void requireOwnKey() throws IOException {
    // Takes the node's key from the safety record (what it has signed), unless a restore has marked
    // that record as lost: a node with another key may take over a restored backup.
    Optional<PublicKey> owner =
        StoredChainView.signed(state.storage).filter(it -> !it.lost()).flatMap(it -> it.key());
    Optional<PublicKey> stray =
        AuxiliaryFileChecks.key(state.home)
            .filter(key -> !settings.verifier.isValidKey(key) || !owner.orElse(key).equals(key));
    if (stray.isPresent()) {
      throw new NodeException(
          ("%s holds the key %s, which is not this node's: move it out of the directory, omit the"
                  + " key (no %s), and back up the node's key separately")
              .formatted(state.home.keyFile(), stray.get(), NodeAdviceNames.BACKUP_WITH_KEY));
    }
  }

  /**
   * Writes a file of the data directory to the output as one record, and returns whether the file
   * exists.
   */
  private boolean copy(byte type, Path source) throws IOException {
    try {
      file.record(type, Bytes.wrap(Files.readAllBytes(source)));
      return true;
    } catch (NoSuchFileException _) {
      return false;
    }
  }

  /**
   * Returns the stored Merkle tree over the block hashes, or empty if it is missing or unreadable.
   * Without it, only the Merkle proofs of the blocks below the snapshot are lost.
   */
  private Optional<BlockTree> blockTree() {
    try {
      return AuxiliaryFileChecks.blockTree(state.home);
    } catch (IOException | DecodeException _) {
      return Optional.empty();
    }
  }

  /**
   * Writes the ends of epochs up to a height. They precede every record with a block, whose size
   * they limit.
   */
  private void ends(long last) throws IOException {
    for (EpochEnd end : state.epochs.ends(Epoch.FIRST, Integer.MAX_VALUE)) {
      if (end.block().height().value() <= last) {
        file.end(end);
      }
    }
  }

  private ChainReport chain(long first, long last, Function<StoredRecords.Kept, List<Bytes>> parts)
      throws IOException {
    // Includes the snapshot only if the whole stored chain is written: a node can begin with it
    // only if it gets all later blocks too.
    Optional<StoredSnapshot> snapshot =
        state.snapshot.filter(_ -> first == state.first() && last == state.last());
    if (snapshot.isPresent()) {
      // Writes the Merkle tree over the block hashes as an additional SNAPSHOT record, before the
      // real one. A reader that does not know the tree uses only the last record of this type, and
      // so skips it.
      Optional<BlockTree> tree = blockTree();
      if (tree.isPresent()) {
        file.record(ChainFileFormat.SNAPSHOT, tree.get().encoded());
      }
      file.record(ChainFileFormat.SNAPSHOT, snapshot.get().encoded());
    }
    ChainVerifier check = state.check(settings, first, snapshot);
    boolean hasSeenPayload = false;
    for (long height = first; height <= last; height++) {
      ChainBlock block = state.block(height);
      if (!hasSeenPayload && block.kept().payload().filter(it -> !it.isEmpty()).isPresent()) {
        hasSeenPayload = true;
        state.require(height, check.objectionToPayload(block.kept()));
      }
      state.require(height, check.follow(height, block));
      file.block(parts.apply(block.kept()), block.encodedProof());
      settings.progress.at("blocks written", height - first + 1, last - first + 1);
    }
    if (snapshot.isPresent()) {
      state.readChunks(settings, (_, chunk) -> file.record(ChainFileFormat.CHUNK, chunk));
    }
    return new DefaultChainReport(first, last, file.written());
  }
}
