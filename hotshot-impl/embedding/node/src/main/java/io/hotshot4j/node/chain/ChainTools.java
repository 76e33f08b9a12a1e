package io.hotshot4j.node.chain;

import io.hotshot4j.api.NodeOptions;
import io.hotshot4j.api.app.SnapshotVerifier;
import io.hotshot4j.api.crypto.Epochs;
import io.hotshot4j.api.crypto.QuorumScheme;
import io.hotshot4j.api.crypto.Verifier;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Payload;
import io.hotshot4j.light.Checkpoint;
import io.hotshot4j.node.NodeException;
import io.hotshot4j.node.NodeHome;
import io.hotshot4j.node.chain.StoredChainView.WithSnapshot;
import io.hotshot4j.storage.internal.shared.StorageView;
import io.hotshot4j.support.internal.file.OwnerOnlyFileCreator;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Backs up, restores, checks, exports and imports the chain in a node's data directory. Backups,
 * checks and exports also work while the node runs, in this process or another. An operation that
 * fails throws a {@link NodeException}. Not thread-safe.
 *
 * <p>With {@link #snapshotVerifier} or {@link #maxSnapshotBytes}, the tools refuse a pruned chain
 * without a snapshot. Before an import, set {@link #genesis} and {@link #checkpoint}.
 */
public final class ChainTools {
  /**
   * The maximum number of attempts of a backup, check or export. Each starts over if the running
   * node prunes one of its blocks; a few attempts suffice, because reading is faster than pruning.
   */
  private static final int ATTEMPTS = 10;

  private final NodeHome home;
  private final ChainToolSettings settings = new ChainToolSettings();

  private interface Job<T> {
    T run() throws IOException;
  }

  private interface Writing {
    ChainReport with(ChainExport export) throws IOException;
  }

  private ChainTools(NodeHome home) {
    this.home = Objects.requireNonNull(home, "home");
  }

  /** Returns the tools for a node's data directory, without accessing it. */
  public static ChainTools of(NodeHome home) {
    return new ChainTools(home);
  }

  /**
   * Sets the function that computes payload commitments. Needed only if the application overrides
   * {@link io.hotshot4j.api.app.Application#commit}.
   */
  public ChainTools commitment(Function<Payload, Hash> commit) {
    settings.commitment = Objects.requireNonNull(commit, "commit");
    return this;
  }

  /**
   * Sets {@link io.hotshot4j.api.app.StreamingSnapshotApplication#snapshotVerifier}. Without it, a
   * streamed snapshot is not verified until a node starts from it.
   */
  public ChainTools snapshotVerifier(Function<Hash, SnapshotVerifier> factory) {
    settings.verifiers = Optional.of(factory);
    settings.needsSnapshot = true;
    return this;
  }

  /**
   * Sets the size limit for the snapshot in an export, which an import must hold in memory although
   * it is untrusted. The default is that of {@link NodeOptions#maxSnapshotBytes}. A backup may have
   * a snapshot of any size.
   */
  public ChainTools maxSnapshotBytes(int bytes) {
    settings.maxSnapshotBytes =
        NodeOptions.defaults().withMaxSnapshotBytes(bytes).maxSnapshotBytes();
    settings.needsSnapshot = true;
    return this;
  }

  /** Sets how state commitments are verified. By default that is left to the node. */
  public ChainTools stateRule(StateRule rule) {
    settings.stateRule = Objects.requireNonNull(rule, "rule");
    return this;
  }

  /**
   * Sets the genesis that an imported or restored file must have. By default it is the one in the
   * data directory, if any.
   */
  public ChainTools genesis(Genesis expected) {
    settings.genesis = Optional.of(expected);
    return this;
  }

  /**
   * Sets a trusted checkpoint: the last block of an epoch, which the file must contain. This
   * protects against a chain that former members have forged. No node starts from the blocks of an
   * import or restore with a checkpoint until it has succeeded.
   */
  public ChainTools checkpoint(BlockHeight height, Hash leaf) {
    settings.checkpoint = Optional.of(new Checkpoint(height, leaf));
    return this;
  }

  /**
   * Sets the network's signature scheme, which the genesis does not name. The default is Ed25519.
   */
  public ChainTools crypto(Verifier verifier, QuorumScheme quorums) {
    settings.verifier = Objects.requireNonNull(verifier, "verifier");
    settings.quorums = Objects.requireNonNull(quorums, "quorums");
    return this;
  }

  /** Sets the receiver of progress reports. */
  public ChainTools progress(Progress receiver) {
    settings.progress = Objects.requireNonNull(receiver, "receiver");
    return this;
  }

  /**
   * Durably writes a new file with the genesis, the blocks, the latest snapshot, the other files
   * that a node cannot rebuild, and the directory {@code extensions/}. It omits the private key,
   * the record of what the node has signed, pending transactions and {@linkplain #unknownFiles
   * unknown files}.
   */
  public ChainReport backup(Path file) {
    return write(file, WithSnapshot.ALWAYS, export -> export.backup(false));
  }

  /**
   * Like {@link #backup}, but includes {@code key.pem} exactly as it is stored. Fails if that file
   * is damaged or holds another key than the node's. An encrypted one is checked only if the {@code
   * NodeHome} was given its password.
   */
  public ChainReport backupWithKey(Path file) {
    return write(file, WithSnapshot.ALWAYS, export -> export.backup(true));
  }

  /**
   * Returns the names of the files and directories in the data directory that no node writes.
   * Backups omit them, because they may be secrets or open databases.
   */
  public List<String> unknownFiles() {
    return run(1, () -> HomeFileBackupPolicy.unknown(home.requireReadable()));
  }

  /**
   * Verifies a backup and durably fills the data directory, which may hold only the same node's
   * {@code key.pem} and {@code genesis.json}. A member that starts on it signs nothing until a
   * quorum of the other members has reported its progress. No node starts on an interrupted
   * restore.
   */
  public Restored restore(Path file) {
    return run(1, () -> BackupRestore.run(home, settings, file));
  }

  /**
   * Verifies every checksum, epoch change, certificate and payload in the data directory.
   *
   * @param repairs receives what the next start would repair, such as a truncated write
   */
  public ChainReport check(Consumer<String> repairs) {
    return run(ATTEMPTS, () -> HomeVerifier.run(home, settings, repairs));
  }

  /**
   * Durably writes a new file with blocks and their proofs, which any new node can import.
   *
   * @param from the first height; the lowest stored height if empty
   * @param to the last height; the highest stored height if empty
   */
  public ChainReport export(Path file, OptionalLong from, OptionalLong to) {
    return write(file, WithSnapshot.IF_PRUNED, export -> export.export(from, to));
  }

  /**
   * Exports to a stream, which stays open. Fails if the node prunes one of the blocks meanwhile.
   */
  public ChainReport export(OutputStream out, OptionalLong from, OptionalLong to)
      throws IOException {
    try {
      OutputStream buffered = new BufferedOutputStream(out, 1 << 20);
      ChainReport report =
          write(buffered, WithSnapshot.IF_PRUNED, export -> export.export(from, to));
      buffered.flush();
      return report;
    } catch (BlockPrunedException e) {
      throw new NodeException(String.valueOf(e.getMessage()), e);
    }
  }

  /**
   * Verifies an untrusted export and stores it in a new data directory, or in one that holds only
   * earlier imports. An interrupted import can be repeated. The stream stays open.
   *
   * @param name the name of the stream, for messages
   */
  public ChainReport importChain(InputStream in, String name) {
    var file = new ChainFileReader(name, in, ChainFileFormat.Kind.EXPORT, settings);
    return run(1, () -> ChainImport.run(home, settings, file, () -> {}));
  }

  /** Verifies and returns the epochs that a node would start with. */
  public Epochs epochs() {
    return run(
        1,
        () -> {
          Genesis genesis = StoredChainView.genesis(home);
          try (StorageView storage = StorageView.openInUse(home.consensus())) {
            return EpochEndReader.read(home, genesis, settings, storage);
          }
        });
  }

  private ChainReport write(Path file, WithSnapshot snapshot, Writing writing) {
    AtomicReference<ChainReport> report = new AtomicReference<>();
    return run(
        ATTEMPTS,
        () -> {
          OwnerOnlyFileCreator.write(file, out -> report.set(write(out, snapshot, writing)));
          return Objects.requireNonNull(report.get());
        });
  }

  private ChainReport write(OutputStream out, WithSnapshot snapshot, Writing writing)
      throws IOException {
    try (StoredChainView state = StoredChainView.open(home, settings, snapshot)) {
      return writing.with(new ChainExport(state, settings, out));
    }
  }

  private static <T> T run(int attempts, Job<T> job) {
    try {
      return job.run();
    } catch (BlockPrunedException | IOException e) {
      if (e instanceof BlockPrunedException && attempts > 1) {
        return run(attempts - 1, job);
      }
      throw new NodeException(String.valueOf(e.getMessage()), e);
    }
  }
}
