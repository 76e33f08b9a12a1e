package io.hotshot4j.storage.internal;

import io.hotshot4j.api.storage.Durability;
import io.hotshot4j.api.storage.WriteBatch;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.support.internal.text.FailureText;
import io.hotshot4j.support.internal.warmup.WarmUpAwareLog;
import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The single writer thread, which commits all batches that have been appended as one group. Once
 * files are lost, it changes nothing and completes no append until it closes. Completing one would
 * let the node sign, and failing one would stop the node and so close its open files.
 */
final class StorageWriter {
  private static final WarmUpAwareLog LOG = new WarmUpAwareLog(StorageWriter.class);
  private static final int MAX_GROUP = 256;

  /**
   * A queued operation: either a batch, which is appended or with {@code beginsAnew} restarts the
   * chain at a higher height, or a request to prune.
   */
  private record Operation(
      @Nullable WriteBatch batch,
      boolean beginsAnew,
      @Nullable PruneMark mark,
      Durability durability,
      CompletableFuture<Void> done) {}

  private final Disk disk;
  private final SegmentedLogWriter log;
  private final SafetyFile safety;
  private final BlockIndex index;
  private final WriteExecutor writeExecutor;
  private final Object lock = new Object();
  private List<Operation> queue = new ArrayList<>();
  private boolean closing;

  /**
   * The safety record to write at the next sync. This field and the next are confined to the
   * storage thread.
   */
  private @Nullable Bytes pendingSafety;

  private @Nullable Throwable failure;

  /** The stages that wait for the closing because files are lost. On the storage thread. */
  private final List<CompletableFuture<Void>> suspended = new ArrayList<>();

  private boolean hasLostFiles;

  StorageWriter(
      Disk disk,
      SegmentedLogWriter log,
      SafetyFile safety,
      BlockIndex index,
      WriteExecutor writeExecutor) {
    this.disk = disk;
    this.log = log;
    this.safety = safety;
    this.index = index;
    this.writeExecutor = writeExecutor;
  }

  void start() {
    writeExecutor.start(this::round);
  }

  CompletionStage<Void> append(WriteBatch batch, Durability durability) {
    return enqueue(new Operation(batch, false, null, durability, new CompletableFuture<>()));
  }

  CompletionStage<Void> beginAnew(WriteBatch batch) {
    return enqueue(new Operation(batch, true, null, Durability.SYNCED, new CompletableFuture<>()));
  }

  void prune(long view, long height) {
    PruneMark mark = new PruneMark(view, height, WriteBatchValidator.NONE, 0);
    enqueue(new Operation(null, false, mark, Durability.BUFFERED, new CompletableFuture<>()));
  }

  /**
   * Stops the storage thread after it has written all queued operations, and waits for it. Returns
   * at once if called on that thread, and after a timeout if the disk hangs.
   */
  void close() {
    synchronized (lock) {
      closing = true;
    }
    writeExecutor.wake();
    writeExecutor.awaitEnd();
  }

  private CompletionStage<Void> enqueue(Operation operation) {
    synchronized (lock) {
      if (closing) {
        return CompletableFuture.failedStage(
            new IllegalStateException(disk.describe("") + " is closed"));
      }
      queue.add(operation);
    }
    writeExecutor.wake();
    return operation.done();
  }

  /**
   * Commits all queued operations. If the writer is closing, also closes the files and returns
   * false.
   */
  private boolean round() {
    List<Operation> taken;
    boolean last;
    synchronized (lock) {
      taken = queue;
      queue = new ArrayList<>();
      last = closing;
    }
    for (int from = 0; from < taken.size(); from += MAX_GROUP) {
      commit(taken.subList(from, Math.min(taken.size(), from + MAX_GROUP)));
    }
    if (taken.isEmpty()) {
      attempt(disk::requireNoLoss);
    }
    if (last) {
      attempt(this::sync);
      attempt(() -> safety.confirmLog(log.durableSequence()));
      attempt(safety::syncSeal);
      attempt(log::trim);
      attempt(log::dropSpare);
      closeQuietly(safety);
      closeQuietly(log);
      closeQuietly(disk);
      suspended.forEach(done -> done.completeExceptionally(failure));
    }
    return !last;
  }

  private void commit(List<Operation> group) {
    attempt(() -> write(group));
    // Check after the sync, so that each completed record has reached a file that had its name.
    attempt(disk::requireNoLoss);
    for (Operation operation : group) {
      if (hasLostFiles) {
        suspended.add(operation.done());
      } else if (failure == null) {
        operation.done().complete(null);
      } else {
        operation.done().completeExceptionally(failure);
      }
    }
    attempt(this::dropDeadSegments);
    // Index a full segment now, while no caller is waiting, so that it does not delay the next
    // append.
    attempt(this::finishFullSegment);
  }

  private interface Step {
    void run() throws IOException;
  }

  /**
   * Runs a step unless one has failed before. Policy: any failure, whether an I/O error or a bug,
   * is permanent, because the state of the disk is then unknown.
   */
  private void attempt(Step step) {
    if (failure != null) {
      return;
    }
    try {
      step.run();
    } catch (IOException | RuntimeException | Error e) {
      failure = e;
      hasLostFiles = disk.lostFiles().isPresent();
      if (hasLostFiles) {
        return;
      }
      LOG.get()
          .error(
              "storage {} has failed and accepts no more appends: {}. Check the disk, then"
                  + " restart the node",
              disk.describe(""),
              FailureText.describe(e));
    }
  }

  private void write(List<Operation> group) throws IOException {
    boolean sync = false;
    for (Operation operation : group) {
      if (operation.batch() != null) {
        write(operation.batch(), operation.beginsAnew());
      }
      PruneMark mark = operation.mark();
      if (mark != null && index.prune(mark)) {
        appendMark(mark.view(), 0);
      }
      sync |= operation.durability() == Durability.SYNCED;
    }
    if (sync) {
      sync();
    }
  }

  private void appendMark(long view, long keptFrom) throws IOException {
    append(List.of(PendingLogRecord.of(index.mark(view, keptFrom))));
    index.keepFrom(keptFrom);
  }

  private List<RecordLocation> append(List<PendingLogRecord> items) throws IOException {
    finishFullSegment();
    return log.append(items, safety.current().sequence());
  }

  private void finishFullSegment() throws IOException {
    if (log.isFull() && !index.isFinished(log.newest())) {
      log.finish(index);
    }
  }

  private void write(WriteBatch batch, boolean beginsAnew) throws IOException {
    IllegalArgumentException problem =
        beginsAnew
            ? WriteBatchValidator.problemWithBeginning(batch, index.lastDecided(), this::isStored)
            : WriteBatchValidator.problemWith(batch, index.lastDecided(), this::isStored);
    if (problem != null) {
      throw problem;
    }
    List<PendingLogRecord> items = beginsAnew ? List.of(forgetBelow(batch)) : List.of();
    items = Stream.concat(items.stream(), newItems(batch).stream()).toList();
    if (!items.isEmpty()) {
      List<RecordLocation> locations = append(items);
      for (int i = 0; i < items.size(); i++) {
        remember(items.get(i), locations.get(i));
      }
    }
    if (batch.safetyRecord().isPresent()) {
      pendingSafety = batch.safetyRecord().get();
    }
  }

  /**
   * Prunes all blocks below the batch's decided block, and returns the mark (a log record of the
   * pruning) that lets the chain restart at its height. The mark declares the previous height as
   * the last decided one, and is written in the same frame as the block.
   */
  private PendingLogRecord forgetBelow(WriteBatch batch) throws IOException {
    WriteBatch.DecidedRecord first = batch.decided().getFirst();
    long below = first.height().value() - 1;
    long view = viewOf(batch, first.leaf());
    // Index a full segment before pruning, so that its checkpoint records where the old chain
    // ended.
    finishFullSegment();
    index.prune(new PruneMark(view, below + 1, below, 0));
    return PendingLogRecord.of(index.mark(view, 0));
  }

  private long viewOf(WriteBatch batch, Hash leaf) throws IOException {
    for (WriteBatch.BlockRecord block : batch.blocks()) {
      if (block.leaf().equals(leaf)) {
        return block.view().value();
      }
    }
    BlockIndexEntry stored = index.block(leaf);
    return stored == null ? 0 : stored.view();
  }

  private boolean isStored(Hash leaf) {
    try {
      return index.block(leaf) != null;
    } catch (IOException e) {
      throw new UncheckedIOException(FailureText.describe(e), e);
    }
  }

  private List<PendingLogRecord> newItems(WriteBatch batch) throws IOException {
    List<PendingLogRecord> items = new ArrayList<>();
    Set<Hash> seen = new HashSet<>();
    for (WriteBatch.BlockRecord block : batch.blocks()) {
      boolean isNew = !index.contains(block.leaf(), block.view().value()) && seen.add(block.leaf());
      if (isNew || block.supersedes()) {
        items.add(PendingLogRecord.of(block));
      }
    }
    long lowest = index.lowestDecided();
    if (lowest <= index.lastDecided() && WriteBatchValidator.prepends(batch, lowest)) {
      // Prepend the decisions in descending order of height, so that readers never see a gap.
      for (int i = batch.decided().size() - 1; i >= 0; i--) {
        items.add(PendingLogRecord.of(batch.decided().get(i)));
      }
      return items;
    }
    for (WriteBatch.DecidedRecord decided : batch.decided()) {
      if (decided.height().value() > index.lastDecided() || repairsProof(batch, decided)) {
        items.add(PendingLogRecord.of(decided));
      }
    }
    return items;
  }

  /**
   * Returns whether a decision for an already decided block must be written to replace its stored
   * commit proof. That is so if the batch also replaces the block's record, and the stored proof is
   * unreadable.
   */
  private boolean repairsProof(WriteBatch batch, WriteBatch.DecidedRecord decided)
      throws IOException {
    if (!WriteBatchValidator.supersedes(batch, decided.leaf())) {
      return false;
    }
    BlockIndexEntry entry = index.block(decided.leaf());
    if (entry == null || entry.height() != decided.height().value()) {
      return false;
    }
    try {
      new RecordReader(disk).proof(entry);
      return false;
    } catch (IOException _) {
      return true;
    }
  }

  private void remember(PendingLogRecord logRecord, RecordLocation location) throws IOException {
    if (logRecord.type() == PendingLogRecord.BLOCK) {
      index.put(logRecord.leaf(), logRecord.number(), location);
    } else if (logRecord.type() == PendingLogRecord.DECIDED) {
      index.decide(logRecord.number(), logRecord.leaf(), location);
    }
  }

  /**
   * Syncs the log and then writes the pending safety record. In this order, a safety record never
   * refers to a block that a crash can lose.
   */
  private void sync() throws IOException {
    log.force();
    Bytes record = pendingSafety;
    if (record != null) {
      safety.write(record, log.durableSequence());
      pendingSafety = null;
    }
  }

  private void dropDeadSegments() throws IOException {
    long keptFrom = log.oldestNeeded(index);
    if (log.oldest() < keptFrom) {
      // Durably record which segments will be deleted, so that recovery accepts only their absence.
      appendMark(0, keptFrom);
      log.force();
      index.dropBefore(keptFrom);
    }
    while (log.oldest() < keptFrom) {
      log.dropOldest();
    }
  }

  static void closeQuietly(Closeable closeable) {
    try {
      closeable.close();
    } catch (IOException e) {
      LOG.get()
          .warn("error while closing the storage: {}. The stored state is safe", e.getMessage());
    }
  }
}
