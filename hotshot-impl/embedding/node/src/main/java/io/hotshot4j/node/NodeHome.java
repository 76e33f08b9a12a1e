package io.hotshot4j.node;

import io.hotshot4j.api.HotShotException;
import io.hotshot4j.api.storage.ConsensusStorage;
import io.hotshot4j.api.storage.ForwardingStorage;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.crypto.Ed25519;
import io.hotshot4j.crypto.KeyFileException;
import io.hotshot4j.crypto.KeyFiles;
import io.hotshot4j.crypto.KeyPair;
import io.hotshot4j.ethereum.internal.shared.HomeFileNames;
import io.hotshot4j.node.internal.NodeAdviceNames;
import io.hotshot4j.node.internal.StorageOwnershipCheck;
import io.hotshot4j.runtime.NextStart;
import io.hotshot4j.storage.FileStorage;
import io.hotshot4j.storage.GenesisFile;
import io.hotshot4j.support.internal.file.DirectoryLock;
import io.hotshot4j.support.internal.file.DurableFiles;
import io.hotshot4j.support.internal.file.PrivateFiles;
import io.hotshot4j.support.internal.file.UnmountedDiskDetector;
import io.hotshot4j.support.internal.text.FailureText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The directory of one node: {@code key.pem}, {@code genesis.json}, {@code consensus/}, and the
 * files of its transport and extensions. Backups include what an extension keeps under {@code
 * extensions/}. The home is created on first use. Only a {@linkplain #lock locked} home needs
 * closing. Methods throw a {@link NodeException} if a file cannot be used. Thread-safe.
 */
public final class NodeHome implements AutoCloseable {
  /**
   * The number of attempts to lock the data directory, spread over about a second. Retries are
   * needed because {@link #isInUse} briefly holds the lock.
   */
  private static final int ATTEMPTS = 20;

  /**
   * The names of the files and subdirectories in a node's data directory. Only the sequencer
   * program has the last two.
   */
  private static final List<String> PARTS =
      List.of("key.pem", "genesis.json", "consensus", "query", "accepted.log");

  /** The beginnings of the names that any kind of node writes into its data directory. */
  private static final String OWN_NAMES =
      "key.pem genesis.json consensus query extensions exits settlement-tree accepted. block-tree"
          + " executed-block-tree latest-tree tree-from-peer tree-confirmed end-signatures"
          + " light-clients signed-states new-key machine-state.db machine-schema.json divergence-"
          + " peers timing.json gas-budget bridge-exit.json unfinished-import lock .api-port .native";

  private static final List<String> NO_CONTENTS = List.of("lost+found", "lock", "lock.jvm");

  private final Path directory;
  private final Optional<char[]> password;
  private final @Nullable DirectoryLock lock;
  private volatile boolean isLocked;

  private NodeHome(Path directory, Optional<char[]> password, @Nullable DirectoryLock lock) {
    this.directory = directory;
    this.password = password;
    this.lock = lock;
    this.isLocked = lock != null;
  }

  /** Returns a handle for the node's data directory at this path, without accessing it. */
  public static NodeHome of(Path directory) {
    return new NodeHome(Objects.requireNonNull(directory, "directory"), Optional.empty(), null);
  }

  /**
   * Returns an unlocked copy that encrypts a new key, and decrypts an existing one, with this
   * password. The array is not copied, so the caller can wipe it once the node has started.
   */
  public NodeHome withPassword(char[] secret) {
    return new NodeHome(directory, Optional.of(secret), null);
  }

  /**
   * Creates the directory if necessary, and returns a copy that locks it until it is closed. Fails
   * if the home is in use, or holds an {@linkplain #unfinishedImport unfinished import}. Removes
   * other users' permissions from the directory and from the node's files.
   */
  public NodeHome lock() {
    NodeHome locked = lockForImport();
    Optional<String> unfinished = unfinishedImport();
    if (unfinished.isPresent()) {
      locked.close();
      throw new NodeException(unfinished.get());
    }
    return locked;
  }

  /**
   * Like {@link #lock()}, but accepts a directory in which an import of blocks has not finished.
   */
  public NodeHome lockForImport() {
    return lock(() -> LockSupport.parkNanos(50_000_000));
  }

  NodeHome lock(Runnable pause) {
    try {
      create();
      for (int attempt = 1; ; attempt++) {
        Optional<DirectoryLock> held =
            isStorageInUse() ? Optional.empty() : DirectoryLock.tryLock(directory, "lock");
        if (held.isPresent()) {
          restrict();
          return new NodeHome(directory, password, held.get());
        }
        if (attempt == ATTEMPTS) {
          throw new NodeException(
              "the data directory " + directory + " is in use by another sequencer or node");
        }
        pause.run();
      }
    } catch (IOException e) {
      throw unusable(e);
    }
  }

  /** Closes to other users what an earlier release, a copy or a mount has left open to them. */
  private void restrict() {
    PrivateFiles.restrictDirectory(directory, OWN_NAMES.split(" "));
  }

  private void create() throws IOException {
    requireNoObstacle();
    if (PARTS.stream().map(directory::resolve).noneMatch(Files::exists)) {
      UnmountedDiskDetector.SYSTEM.requireMounted(directory);
    }
    DurableFiles.createDirectories(directory);
  }

  boolean isLocked() {
    return isLocked;
  }

  /** Returns this home after checking that it exists and is readable. Creates and locks nothing. */
  public NodeHome requireReadable() {
    requireNoObstacle();
    if (Files.notExists(directory)) {
      throw new NodeException(
          "directory not found: "
              + directory
              + ". Check the path, and that its disk is mounted; on a new disk, create it empty");
    }
    // Throws if the directory is unreadable; otherwise every file in it would seem to be missing.
    names();
    return this;
  }

  /**
   * Returns whether this data directory is locked, in this process or another. Needs no right to
   * write.
   */
  public boolean isInUse() {
    return isHeld(directory, "lock") || isStorageInUse();
  }

  /**
   * Returns whether the consensus storage is locked. A running node may hold only that lock,
   * because not every release locks the whole data directory.
   */
  private boolean isStorageInUse() {
    return isHeld(consensus(), "LOCK");
  }

  private static boolean isHeld(Path place, String lock) {
    try {
      return DirectoryLock.isHeld(place, lock);
    } catch (IOException e) {
      throw new NodeException(
          "cannot read " + place.resolve(lock) + ": " + FailureText.describe(e), e);
    }
  }

  /**
   * Returns whether the directory is missing or empty. Names that start with a dot, {@code
   * lost+found} and lock files are ignored: a new file system, a new user's home directory or a
   * refused start leaves those.
   */
  public boolean isUnused() {
    requireNoObstacle();
    return Files.notExists(directory)
        || names().stream().allMatch(name -> name.startsWith(".") || NO_CONTENTS.contains(name));
  }

  private List<String> names() {
    try (Stream<Path> files = Files.list(directory)) {
      return files.map(file -> file.getFileName().toString()).toList();
    } catch (IOException e) {
      throw unusable(e);
    }
  }

  /**
   * Throws if the path to one of the data directory's standard files or subdirectories is unusable,
   * for example through a dangling link. Such a file is on a disk that is not mounted, and must not
   * be treated as missing.
   */
  private void requireNoObstacle() {
    for (String part : PARTS) {
      Optional<String> obstacle =
          UnmountedDiskDetector.obstacle(directory.toAbsolutePath().resolve(part));
      if (obstacle.isPresent()) {
        throw new NodeException(
            "cannot use the data directory " + directory + ": " + obstacle.get());
      }
    }
  }

  /** Returns the path of the directory. */
  public Path path() {
    return directory;
  }

  /** Returns the path of the node's private key. */
  public Path keyFile() {
    return directory.resolve("key.pem");
  }

  /** Returns the path of the stored genesis. */
  public Path genesisFile() {
    return directory.resolve("genesis.json");
  }

  /** Returns the path of the engine's storage. */
  public Path consensus() {
    return directory.resolve("consensus");
  }

  /**
   * Returns the path of the marker file that exists until a restore, or an import of blocks with a
   * trusted checkpoint, has succeeded. For an import, it holds that checkpoint.
   */
  public Path importMark() {
    return directory.resolve("unfinished-import");
  }

  /**
   * Returns the reason why the stored blocks must not be used, if a restore or an import with a
   * checkpoint is unfinished; otherwise empty.
   */
  public Optional<String> unfinishedImport() {
    try {
      String mark = Files.readString(importMark()).strip();
      if (mark.equals(HomeFileNames.RESTORE_MARK)) {
        return Optional.of(
            "a restore into %s has not finished: move away everything but key.pem and genesis.json, and restore again"
                .formatted(directory));
      }
      return Optional.of(
          ("an import with %s into %s has not succeeded, so the blocks there may be"
                  + " forged: import again with that checkpoint or a later one, or use a new"
                  + " directory")
              .formatted(NodeAdviceNames.IMPORT_CHECKPOINT.with(mark), directory));
    } catch (NoSuchFileException _) {
      return Optional.empty();
    } catch (IOException e) {
      return Optional.of("cannot read " + importMark() + ": " + FailureText.describe(e));
    }
  }

  /** Returns whether the engine has stored anything here. */
  public boolean hasRun() {
    boolean isNewDisk =
        Files.exists(consensus().resolve("lost+found")) && of(consensus()).isUnused();
    return Files.exists(consensus()) && (hasGenesis() || !(isNewDisk || isUnstarted()));
  }

  /**
   * Returns whether the key here is new, and no start has got far enough to store anything. Such a
   * home belongs to no network yet, so its genesis may be corrected.
   */
  public boolean isUnstarted() {
    StorageSummary stored = stored();
    return stored.holdsNothing() && (stored.newKey().isPresent() || newKeyFile().exists());
  }

  /**
   * Returns whether this key may help to bootstrap a network: it was generated here or {@linkplain
   * NextStart#markNewKey marked as new}, and its member has had no safety record.
   */
  public boolean isNewKey(PublicKey key) {
    try {
      return newKeyFile().names(key) || stored().newKey().equals(Optional.of(key));
    } catch (IOException e) {
      throw unusable(e);
    }
  }

  StorageSummary stored() {
    return of(consensus()).isUnused() ? StorageSummary.EMPTY : StorageSummary.read(consensus());
  }

  NewKeyFile newKeyFile() {
    return new NewKeyFile(directory.resolve(HomeFileNames.NEW_KEY));
  }

  /**
   * Returns the calls that prepare this directory's storage for a first start or a recovery. Each
   * locks the directory, so the node must be stopped, and a refused one creates nothing. A node
   * that is given another storage needs {@link NextStart#of} instead.
   */
  public NextStart nextStart() {
    return NextStart.of(() -> {
      requireNoObstacle();
      return Files.exists(consensus())
          ? openLocked()
          : new UncreatedStorage(this::openLocked, newKeyFile());
    });
  }

  private ConsensusStorage openLocked() throws IOException {
    NodeHome held = isLocked() ? of(directory) : lock();
    try {
      return new ForwardingStorage(
          new NewKeyStorage(FileStorage.open(consensus()), newKeyFile(), true)) {
        @Override
        public void close() {
          try (held) {
            super.close();
          }
        }
      };
    } catch (IOException e) {
      held.close();
      throw e;
    }
  }

  /** Returns the public half of {@link #key}. This also works while the node runs. */
  public PublicKey publicKey() {
    return key().publicKey();
  }

  /**
   * Returns the node's Ed25519 key, and generates it if the data directory is new or holds only
   * imported blocks. A generated key may bootstrap a network until its member has a safety record.
   */
  public KeyPair key() {
    try {
      if (Files.exists(keyFile())) {
        return KeyFiles.read(keyFile(), password);
      }
      if (hasGenesis() && !stored().isImport()) {
        throw new NodeException(
            ("%s is missing, but the home has a genesis. Restore the key, or give a new node an"
                    + " empty home and keep the genesis file outside it")
                .formatted(keyFile()));
      }
      return generateKey();
    } catch (IOException e) {
      boolean isRead = e instanceof KeyFileException && Files.exists(keyFile());
      throw isRead
          ? new NodeException(
              e.getMessage() + ". If it is damaged, " + StorageOwnershipCheck.KEY_REMEDY, e)
          : unusable(e);
    }
  }

  /** Generates the node's Ed25519 key. Fails if the data directory has one. */
  public KeyPair generateKey() {
    try {
      create();
      KeyPair key = Ed25519.generate();
      KeyFiles.write(keyFile(), key, password);
      newKeyFile().write(key.publicKey());
      return key;
    } catch (IOException e) {
      throw unusable(e);
    }
  }

  boolean hasGenesis() {
    return Files.exists(genesisFile());
  }

  /** Returns the stored genesis, if there is one. */
  public Optional<Genesis> genesis() {
    try {
      return hasGenesis() ? Optional.of(readGenesis(genesisFile())) : Optional.empty();
    } catch (NodeException e) {
      throw new NodeException(
          e.getMessage() + ". If it is damaged, " + StorageOwnershipCheck.GENESIS_REMEDY, e);
    }
  }

  static Genesis readGenesis(Path file) {
    return readGenesis(file, new EthereumFields());
  }

  static Genesis readGenesis(Path file, EthereumFields fields) {
    try {
      return GenesisFile.read(file, fields);
    } catch (HotShotException e) {
      throw new NodeException(String.valueOf(e.getMessage()), e);
    }
  }

  /** Durably stores the genesis, unless one is already stored. */
  public void store(Genesis genesis) {
    try {
      if (!hasGenesis()) {
        GenesisFile.write(genesisFile(), genesis);
        PrivateFiles.restrict(genesisFile());
      }
    } catch (HotShotException e) {
      throw new NodeException(String.valueOf(e.getMessage()), e);
    }
  }

  /** Removes the stored genesis, unless the engine has stored something that belongs to it. */
  void removeUnusedGenesis() {
    try {
      if (stored().holdsNothing()) {
        Files.deleteIfExists(genesisFile());
      }
    } catch (IOException | NodeException _) {
      // Ignores the error and leaves the genesis file in place. This is only cleanup after a failed
      // start, whose cause the caller reports.
    }
  }

  private NodeException unusable(IOException cause) {
    return new NodeException(
        "cannot use the data directory " + directory + ": " + FailureText.describe(cause), cause);
  }

  /** Releases the lock, if this copy holds it. */
  @Override
  public void close() {
    isLocked = false;
    try {
      if (lock != null) {
        lock.close();
      }
    } catch (IOException e) {
      throw unusable(e);
    }
  }
}
