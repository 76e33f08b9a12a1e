package io.hotshot4j.examples.sequencer.node;

import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.examples.common.file.Directories;
import io.hotshot4j.examples.common.file.FileFaults;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The directory of one sequencer, locked while it is open: {@code key.pem}, {@code genesis.json},
 * {@code consensus/}, {@code query/} and {@code accepted.log}.
 */
public final class StateDirectory implements AutoCloseable {
  /** Who only looks whether a directory is in use holds its lock for a moment. */
  private static final int ATTEMPTS = 20;

  private static final List<String> PARTS =
      List.of("key.pem", "genesis.json", "consensus", "query", "accepted.log");
  private static final List<String> NO_CONTENTS = List.of("lost+found", "lock");

  private final Path directory;
  private final @Nullable FileChannel lockChannel;

  private StateDirectory(Path directory, @Nullable FileChannel lockChannel) {
    this.directory = directory;
    this.lockChannel = lockChannel;
  }

  /**
   * Opens and locks a directory, creating it if necessary.
   *
   * @throws SequencerException if it cannot be used, another process has locked it, or it holds an
   *     {@linkplain #unfinishedImport unfinished import}
   */
  public static StateDirectory open(Path directory) {
    StateDirectory opened = openForImport(directory);
    Optional<String> unfinished = opened.unfinishedImport();
    if (unfinished.isPresent()) {
      opened.close();
      throw new SequencerException(unfinished.get());
    }
    return opened;
  }

  /** Like {@link #open}, but also opens a directory that holds an unfinished import. */
  public static StateDirectory openForImport(Path directory) {
    return open(directory, StateDirectory::pause);
  }

  /** The same; between two attempts to lock it something passes the time. */
  static StateDirectory open(Path directory, Runnable pause) {
    try {
      requireNoObstacle(directory);
      Directories.createForState(directory);
      FileChannel channel =
          FileChannel.open(
              directory.resolve("lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
      for (int attempt = 1; !isLocked(channel); attempt++) {
        if (attempt == ATTEMPTS) {
          channel.close();
          throw new SequencerException(
              "the state directory " + directory + " is in use by another sequencer");
        }
        pause.run();
      }
      return new StateDirectory(directory, channel);
    } catch (IOException e) {
      throw new SequencerException("cannot use the state directory " + directory + ": " + e, e);
    }
  }

  /** Returns a read-only view of a directory, without creating or locking anything. */
  public static StateDirectory look(Path directory) {
    requireNoObstacle(directory);
    if (Files.notExists(directory)) {
      throw new SequencerException("directory not found: " + directory);
    }
    // Without permission to read it, every file in it would seem to be missing.
    names(directory);
    return new StateDirectory(directory, null);
  }

  /**
   * Returns whether a directory is missing or has no contents. What a new file system, a new user's
   * home directory or a refused start leaves in it does not count.
   *
   * @throws SequencerException if the path cannot be used as a directory
   */
  public static boolean isUnused(Path directory) {
    requireNoObstacle(directory);
    return Files.notExists(directory)
        || names(directory).stream()
            .allMatch(name -> name.startsWith(".") || NO_CONTENTS.contains(name));
  }

  private static List<String> names(Path directory) {
    try (Stream<Path> files = Files.list(directory)) {
      return files.map(file -> file.getFileName().toString()).toList();
    } catch (IOException e) {
      throw new SequencerException("cannot use the state directory " + directory + ": " + e, e);
    }
  }

  /** A part behind a dangling link is on a disk that is not there; it must not count as missing. */
  private static void requireNoObstacle(Path directory) {
    for (String part : PARTS) {
      Optional<String> obstacle = FileFaults.obstacle(directory.toAbsolutePath().resolve(part));
      if (obstacle.isPresent()) {
        throw new SequencerException(
            "cannot use the state directory " + directory + ": " + obstacle.get());
      }
    }
  }

  /**
   * Returns whether a sequencer has locked the directory. Call this only from another process:
   * closing a file releases all of a process's locks on it.
   */
  public boolean isInUse() {
    Path lock = directory.resolve("lock");
    if (!Files.exists(lock)) {
      return false;
    }
    try (FileChannel channel = FileChannel.open(lock, StandardOpenOption.READ)) {
      // Shared, which needs no right to write.
      @Nullable FileLock free = channel.tryLock(0, Long.MAX_VALUE, true);
      return free == null;
    } catch (OverlappingFileLockException e) {
      return true;
    } catch (IOException e) {
      throw new SequencerException("cannot read " + lock + ": " + e, e);
    }
  }

  private static void pause() {
    try {
      Thread.sleep(50);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private static boolean isLocked(FileChannel channel) throws IOException {
    try {
      @Nullable FileLock lock = channel.tryLock();
      return lock != null;
    } catch (OverlappingFileLockException e) {
      return false;
    }
  }

  /** Returns the path of the directory. */
  public Path path() {
    return directory;
  }

  /** Returns the path of the node's private key. */
  public Path key() {
    return directory.resolve("key.pem");
  }

  /** Returns the path of the engine's storage. */
  public Path consensus() {
    return directory.resolve("consensus");
  }

  /** Returns whether the engine has stored anything here. */
  public boolean hasRun() {
    boolean isNewDisk = Files.exists(consensus().resolve("lost+found")) && isUnused(consensus());
    return Files.exists(consensus()) && (Files.exists(genesisFile()) || !isNewDisk);
  }

  /** Returns the path of the query database. */
  public Path query() {
    return directory.resolve("query");
  }

  /** Returns the path of the log of accepted transactions. */
  public Path accepted() {
    return directory.resolve("accepted.log");
  }

  /** The file with the signatures of former committees on the ends of their epochs. */
  public Path endSignatures() {
    return directory.resolve("end-signatures");
  }

  /** Returns the file with the timing that the CDN server last provided. */
  Path timing() {
    return directory.resolve("timing.json");
  }

  /** Returns the file with this node's port in the mesh and the addresses of its peers. */
  Path peers() {
    return directory.resolve("peers");
  }

  /** Returns the file that holds the checkpoint of an import until that import has succeeded. */
  public Path importMark() {
    return directory.resolve("unfinished-import");
  }

  /** Returns why nothing may use the blocks here, if an import with a checkpoint is unfinished. */
  public Optional<String> unfinishedImport() {
    String checkpoint;
    try {
      checkpoint = Files.readString(importMark()).strip();
    } catch (NoSuchFileException e) {
      return Optional.empty();
    } catch (IOException e) {
      return Optional.of("cannot read " + importMark() + ": " + e);
    }
    return Optional.of(
        ("an import with --checkpoint %s into %s has not succeeded, so the blocks there may be"
                + " forged: import again with that checkpoint or a later one, or use a new directory")
            .formatted(checkpoint, directory));
  }

  /** Returns the stored genesis, if there is one. */
  public Optional<Genesis> genesis() {
    return Files.exists(genesisFile())
        ? Optional.of(GenesisFile.read(genesisFile()))
        : Optional.empty();
  }

  /** Durably stores the genesis, unless one is already stored. */
  public void store(Genesis genesis) {
    if (!Files.exists(genesisFile())) {
      replace(genesisFile(), GenesisFile.format(genesis));
    }
  }

  /** Writes a file of this directory atomically and durably. */
  void replace(Path file, String content) {
    Path unfinished = file.resolveSibling(file.getFileName() + ".new");
    try {
      try (FileChannel channel =
          FileChannel.open(
              unfinished,
              StandardOpenOption.CREATE,
              StandardOpenOption.TRUNCATE_EXISTING,
              StandardOpenOption.WRITE)) {
        ByteBuffer rest = ByteBuffer.wrap(content.getBytes(StandardCharsets.UTF_8));
        while (rest.hasRemaining()) {
          channel.write(rest);
        }
        channel.force(true);
      }
      Files.move(unfinished, file, StandardCopyOption.ATOMIC_MOVE);
      Directories.sync(directory);
    } catch (IOException e) {
      throw new SequencerException("cannot write " + file + ": " + e, e);
    }
  }

  @Override
  public void close() {
    try {
      if (lockChannel != null) {
        lockChannel.close();
      }
    } catch (IOException e) {
      throw new SequencerException("cannot release the state directory " + directory, e);
    }
  }

  /** Returns the path of the stored genesis. */
  public Path genesisFile() {
    return directory.resolve("genesis.json");
  }
}
