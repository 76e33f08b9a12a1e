package io.hotshot4j.storage.internal;

import io.hotshot4j.api.storage.ConsensusStorage;
import io.hotshot4j.api.storage.Durability;
import io.hotshot4j.api.storage.RecoveredState;
import io.hotshot4j.api.storage.SnapshotStore;
import io.hotshot4j.api.storage.StoredBlock;
import io.hotshot4j.api.storage.WriteBatch;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.View;
import io.hotshot4j.support.internal.text.FailureText;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.IntSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Implements {@code FileStorage} on a real or simulated {@code Disk}. */
public final class DiskStorage implements ConsensusStorage {
  private static final long SEGMENT_BYTES = 64L << 20;

  private final Disk disk;
  private final BlockIndex index;
  private final RecordReader records;
  private final SegmentedLogWriter log;
  private final EpochEndsFile ends;
  private final Supplier<WriteExecutor> writeExecutor;
  private @Nullable StorageWriter writer;
  private boolean discardsRecord;
  private boolean strict;
  private boolean closed;

  private DiskStorage(Disk disk, SegmentedLogWriter log, Supplier<WriteExecutor> writeExecutor) {
    this.disk = disk;
    this.index = new BlockIndex(disk);
    this.records = new RecordReader(disk);
    this.log = log;
    this.ends = new EpochEndsFile(disk);
    this.writeExecutor = writeExecutor;
  }

  /** Opens a storage on a disk that it owns exclusively and closes when it is closed. */
  public static DiskStorage open(Disk disk) {
    return open(disk, SEGMENT_BYTES, new SecureRandom()::nextInt, WriterThread::new);
  }

  /**
   * Opens a storage whose recovery fails on any damage that it finds, for tools that report damage.
   */
  public static DiskStorage openStrictly(Disk disk) {
    DiskStorage storage = open(disk);
    storage.strict = true;
    return storage;
  }

  /** Opens a storage with the given segment size and source of checksum salts. */
  public static DiskStorage open(Disk disk, long segmentBytes, IntSupplier salts) {
    return open(disk, segmentBytes, salts, WriterThread::new);
  }

  /**
   * Opens a storage with all sources of nondeterminism supplied by the caller.
   *
   * @param segmentBytes the size at which a segment of the log is closed
   * @param salts supplies the checksum salt of each new segment
   * @param writeExecutor supplies the thread or scheduler that runs the writes
   */
  public static DiskStorage open(
      Disk disk, long segmentBytes, IntSupplier salts, Supplier<WriteExecutor> writeExecutor) {
    return new DiskStorage(disk, new SegmentedLogWriter(disk, segmentBytes, salts), writeExecutor);
  }

  @Override
  public synchronized void discardSafetyRecord() {
    discardsRecord = true;
  }

  @Override
  public synchronized RecoveredState recover() throws IOException {
    if (closed || writer != null) {
      throw new IOException(disk.describe("") + " is already recovered or closed; open it again");
    }
    // Count as closed until recovery succeeds: a failed recovery cannot be retried, and releases
    // the directory.
    closed = true;
    List<String> notes = new ArrayList<>();
    try {
      FormatFile.check(disk);
      return discardsRecord ? recoverWithoutRecord(notes) : recoverWhole(notes);
    } finally {
      if (closed) {
        disk.close();
      }
    }
  }

  private RecoveredState recoverWhole(List<String> notes) throws IOException {
    SafetyFile safety = SafetyFile.open(disk, notes);
    try {
      List<Bytes> undecided = new ArrayList<>();
      new LogRecovery(disk, index, notes, strict)
          .recoverInto(
              log,
              safety.current().logSequence(),
              record -> {
                safety.requireAtLeast(record);
                readUndecided(undecided);
              });
      safety.renew(log.durableSequence());
      return start(safety, undecided, notes);
    } finally {
      if (closed) {
        safety.close();
        log.close();
      }
    }
  }

  /**
   * Recovers the log and discards the safety record. The safety file's information about the log is
   * ignored too; the next record replaces it.
   */
  private RecoveredState recoverWithoutRecord(List<String> notes) throws IOException {
    try {
      List<Bytes> undecided = new ArrayList<>();
      long sequence =
          new LogRecovery(disk, index, notes, strict)
              .recoverInto(log, 0, _ -> readUndecided(undecided));
      SafetyFile safety = SafetyFile.discarding(disk, sequence);
      try {
        return start(safety, undecided, notes);
      } finally {
        if (closed) {
          safety.close();
        }
      }
    } finally {
      if (closed) {
        log.close();
      }
    }
  }

  private RecoveredState start(SafetyFile safety, List<Bytes> undecided, List<String> notes) {
    RecoveredState state = stateOf(safety, undecided, notes);
    StorageWriter started = new StorageWriter(disk, log, safety, index, writeExecutor.get());
    started.start();
    writer = started;
    closed = false;
    return state;
  }

  @Override
  public CompletionStage<Void> append(WriteBatch batch, Durability durability) {
    StorageWriter running = writer();
    return running == null ? notOpen() : running.append(batch, durability);
  }

  @Override
  public boolean canPrepend() {
    return true;
  }

  @Override
  public boolean canBeginAnew() {
    return true;
  }

  @Override
  public CompletionStage<Void> beginAnew(WriteBatch batch) {
    StorageWriter running = writer();
    return running == null ? notOpen() : running.beginAnew(batch);
  }

  private CompletionStage<Void> notOpen() {
    return CompletableFuture.failedStage(
        new IllegalStateException(disk.describe("") + " is closed or not yet recovered"));
  }

  @Override
  public Optional<StoredBlock> decided(BlockHeight height) {
    try {
      BlockIndexEntry entry = index.decided(height.value());
      if (entry == null) {
        return Optional.empty();
      }
      Optional<Bytes> block = read(entry, entry.block());
      Optional<Bytes> proof = read(entry, entry.proof());
      return block.isPresent() && proof.isPresent()
          ? Optional.of(new StoredBlock(block.get(), proof.get()))
          : Optional.empty();
    } catch (IOException e) {
      throw new UncheckedIOException(FailureText.describe(e), e);
    }
  }

  BlockIndex index() {
    return index;
  }

  /** The lowest decided height that is kept. */
  public Optional<BlockHeight> lowestDecided() {
    long lowest = index.lowestDecided();
    return lowest > index.lastDecided() ? Optional.empty() : Optional.of(new BlockHeight(lowest));
  }

  /** The name of the file that has the decided block at a height. */
  public Optional<String> fileOf(BlockHeight height) {
    try {
      BlockIndexEntry entry = index.decided(height.value());
      return entry == null ? Optional.empty() : Optional.of(Segment.name(entry.block().segment()));
    } catch (IOException e) {
      throw new UncheckedIOException(FailureText.describe(e), e);
    }
  }

  @Override
  public Optional<Bytes> block(Hash leaf) {
    try {
      BlockIndexEntry entry = index.block(leaf);
      return entry == null ? Optional.empty() : read(entry, entry.block());
    } catch (IOException e) {
      throw new UncheckedIOException(FailureText.describe(e), e);
    }
  }

  @Override
  public void prune(View view, BlockHeight height) {
    StorageWriter running = writer();
    if (running != null) {
      running.prune(view.value(), height.value());
    }
  }

  @Override
  public void keepSnapshot(Bytes snapshot) throws IOException {
    requireOpen();
    if (snapshot.isEmpty()) {
      SnapshotFile.delete(disk);
    } else {
      SnapshotFile.write(disk, snapshot);
    }
  }

  @Override
  public Optional<Bytes> snapshot() throws IOException {
    requireOpen();
    return SnapshotFile.read(disk);
  }

  @Override
  public Optional<SnapshotStore> snapshotStore() {
    return Optional.of(new DiskSnapshotStore(disk, this::requireOpen));
  }

  @Override
  public boolean keepsEnds() {
    return true;
  }

  @Override
  public void keepEnd(Bytes end) throws IOException {
    requireOpen();
    try {
      disk.requireNoLoss();
      ends.append(end);
    } catch (IOException e) {
      // After a loss, a failure would stop the node. No block that needs this end is stored then.
      if (lostFiles().isEmpty()) {
        throw e;
      }
    }
  }

  @Override
  public Optional<String> lostFiles() {
    return disk.lostFiles();
  }

  @Override
  public List<Bytes> ends() throws IOException {
    requireOpen();
    return ends.read();
  }

  private synchronized void requireOpen() throws IOException {
    if (closed || writer == null) {
      throw new IOException(disk.describe("") + " is closed or not yet recovered");
    }
  }

  @Override
  public void close() {
    StorageWriter running;
    synchronized (this) {
      running = writer;
      if (!closed && running == null) {
        StorageWriter.closeQuietly(disk);
      }
      closed = true;
    }
    if (running != null) {
      running.close();
    }
  }

  private synchronized @Nullable StorageWriter writer() {
    return writer;
  }

  private void readUndecided(List<Bytes> undecided) throws IOException {
    for (BlockIndexEntry entry : index.undecidedByView()) {
      try {
        undecided.add(Bytes.wrap(records.block(entry)));
      } catch (IOException e) {
        throw LogRecovery.withRemedy(e, "");
      }
    }
  }

  private RecoveredState stateOf(SafetyFile safety, List<Bytes> undecided, List<String> notes) {
    long last = index.lastDecided();
    return new RecoveredState(
        safety.current().record(),
        undecided,
        last == WriteBatchValidator.NONE ? Optional.empty() : Optional.of(new BlockHeight(last)),
        notes);
  }

  private Optional<Bytes> read(BlockIndexEntry entry, RecordLocation location) throws IOException {
    boolean isBlock = location.equals(entry.block());
    try {
      return Optional.of(Bytes.wrap(isBlock ? records.block(entry) : records.proof(entry)));
    } catch (IOException e) {
      BlockIndexEntry now = index.block(entry.leaf());
      if (now == null) {
        // The block was pruned after the lookup, and its segment deleted.
        return Optional.empty();
      }
      if (isBlock && !location.equals(now.block())) {
        // The record was superseded after the lookup, and its segment deleted.
        return read(now, now.block());
      }
      throw LogRecovery.withRemedy(e, ", unless the node fetches that block again");
    }
  }
}
