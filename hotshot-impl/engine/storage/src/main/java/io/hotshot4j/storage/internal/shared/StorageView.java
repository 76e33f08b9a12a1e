package io.hotshot4j.storage.internal.shared;

import io.hotshot4j.api.storage.RecoveredState;
import io.hotshot4j.api.storage.StoredBlock;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.storage.FileStorage;
import io.hotshot4j.storage.internal.ClosedSegmentVerifier;
import io.hotshot4j.storage.internal.DiskStorage;
import io.hotshot4j.storage.internal.ReadOnlyDisk;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.LongConsumer;

/**
 * A read-only, point-in-time view of a {@link FileStorage} directory, for inspection tools. It
 * takes no lock and modifies nothing. Blocks that the owning node prunes later also disappear from
 * it.
 *
 * <p>Any thread may read.
 */
public final class StorageView implements AutoCloseable {
  /**
   * The number of attempts to open a directory that is in use. A write in progress can briefly look
   * torn.
   */
  private static final int ATTEMPTS = 20;

  private final Path directory;
  private final ReadOnlyDisk disk;
  private final DiskStorage storage;
  private final RecoveredState state;

  private StorageView(
      Path directory, ReadOnlyDisk disk, DiskStorage storage, RecoveredState state) {
    this.directory = directory;
    this.disk = disk;
    this.storage = storage;
    this.state = state;
  }

  /**
   * Opens a directory that no node is writing to.
   *
   * @throws IOException if {@link FileStorage} would refuse it, with the same message
   */
  public static StorageView open(Path directory) throws IOException {
    return open(directory, false);
  }

  /**
   * Opens a directory that a node may be writing to. The safety record may then be newer than the
   * log, so their consistency is not checked.
   *
   * @throws IOException if the log is damaged
   */
  public static StorageView openInUse(Path directory) throws IOException {
    for (int attempt = 1; ; attempt++) {
      try {
        return open(directory, true);
      } catch (IOException e) {
        if (attempt == ATTEMPTS) {
          throw e;
        }
      }
    }
  }

  private static StorageView open(Path directory, boolean inUse) throws IOException {
    ReadOnlyDisk disk = new ReadOnlyDisk(directory);
    DiskStorage storage = DiskStorage.openStrictly(disk);
    if (inUse) {
      storage.discardSafetyRecord();
    }
    return new StorageView(directory, disk, storage, storage.recover());
  }

  /** Returns the state that a node would recover. Its notes list the repairs it would make. */
  public RecoveredState state() {
    return state;
  }

  /** Returns the lowest retained decided height, or empty if nothing is decided. */
  public Optional<BlockHeight> lowestDecided() {
    return storage.lowestDecided();
  }

  /**
   * Returns the decided block at a height, or empty if it is undecided or pruned.
   *
   * @throws java.io.UncheckedIOException if it cannot be read
   */
  public Optional<StoredBlock> decided(BlockHeight height) {
    return storage.decided(height);
  }

  /** Returns the name of the file that contains the decided block at a height. */
  public Optional<String> fileOf(BlockHeight height) {
    return storage.fileOf(height);
  }

  /**
   * Returns the latest application snapshot, if any.
   *
   * @throws IOException if it is damaged
   */
  public Optional<Bytes> snapshot() throws IOException {
    return storage.snapshot();
  }

  /**
   * Returns the {@linkplain io.hotshot4j.api.types.EpochEnd#encoded encoded ends} of past epochs,
   * from the first one on. They may reach further than the decided blocks.
   *
   * @throws IOException if they are damaged
   */
  public List<Bytes> ends() throws IOException {
    return storage.ends();
  }

  /** Returns the number of bytes that {@link #checkLog} has to read. */
  public long logBytes() throws IOException {
    return new ClosedSegmentVerifier(disk).size();
  }

  /**
   * Verifies the checksums of all parts of the log that were not read when it was opened, and of
   * its indexes.
   *
   * @param done called repeatedly with the number of bytes read since the previous call
   * @throws IOException if the log is damaged; the message gives the first file and offset affected
   */
  public void checkLog(LongConsumer done) throws IOException {
    new ClosedSegmentVerifier(disk).check(storage, done);
    // Check the index files through a fresh view of the disk, because this view has its own copies
    // of the indexes that it has rebuilt.
    try (ReadOnlyDisk unchanged = new ReadOnlyDisk(directory)) {
      new ClosedSegmentVerifier(unchanged).checkIndexes();
    }
  }

  @Override
  public void close() {
    storage.close();
  }
}
