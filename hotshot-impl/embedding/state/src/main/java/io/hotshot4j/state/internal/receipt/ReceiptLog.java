package io.hotshot4j.state.internal.receipt;

import io.hotshot4j.api.storage.StateBackend.Range;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Payload;
import io.hotshot4j.state.internal.backend.NonRetryableException;
import io.hotshot4j.state.internal.exec.SpeculativeState;
import io.hotshot4j.state.internal.store.BackendException;
import io.hotshot4j.state.internal.store.NonStateRecordChanges;
import io.hotshot4j.state.internal.store.StateRecordReader;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.LongStream;

/**
 * The receipts of the latest blocks, without gaps. Each is written together with its block's state,
 * so a crash cannot separate them. One thread writes, and never waits for a reader.
 */
public final class ReceiptLog {
  /** The most ids that a backend reads at once. */
  static final int BATCH = 32;

  final StateRecordReader backend;

  /** The oldest entries, read ahead for pruning. */
  private final Map<Long, Optional<ReceiptLogEntry>> ahead = new HashMap<>();

  private volatile long limit;
  private volatile Runnable onChange = () -> {};
  private volatile ReceiptLogEntry latest;

  /**
   * The height of the oldest retained receipt. It is raised before a write deletes receipts, so
   * that a reader can distinguish pruning from damage.
   */
  private volatile long oldest;

  private volatile boolean isClosed;

  /**
   * Whether the backend may hold old receipts that are not part of this log, such as those from
   * before a snapshot restore. The next append deletes them.
   */
  private boolean mayHaveLeftovers = true;

  /** Returns a log for the state at this height, which keeps nothing until it is opened. */
  public ReceiptLog(StateRecordReader backend, BlockHeight height) {
    this.backend = backend;
    this.latest = ReceiptLogEntry.empty(height.value());
    this.oldest = latest.oldest();
  }

  /**
   * Finds the stored receipts, before the first block.
   *
   * @param bytes the size from which old receipts are pruned; 0 keeps none
   * @param listener is told of each change, and must not block
   */
  public void open(long bytes, Runnable listener) {
    limit = bytes;
    onChange = listener;
    if (bytes > 0) {
      // The latest block has no log entry if its state came from a snapshot or was written without
      // receipts. The log then starts empty.
      Optional<ReceiptLogEntry> stored = entry(latest.height());
      latest = stored.orElse(latest);
      oldest = latest.oldest();
      mayHaveLeftovers = stored.isEmpty();
    }
  }

  /**
   * Adds the next block's receipt.
   *
   * @param write stores the block's state together with these changes
   */
  public void append(
      Payload payload, SpeculativeState<?> layer, Consumer<NonStateRecordChanges> write) {
    List<Range> removed =
        new ArrayList<>(mayHaveLeftovers ? List.of(ReceiptLogEntry.ALL) : List.of());
    ReceiptLogEntry next = ReceiptLogEntry.empty(layer.slot().height().value());
    Map<Long, Bytes> added = Map.of();
    if (limit > 0) {
      Bytes receipt = ReceiptCodec.encode(payload, layer);
      next = pruneFor(receipt, removed);
      added = next.records(receipt);
    }
    oldest = Math.max(oldest, next.oldest());
    write.accept(new NonStateRecordChanges(removed, added));
    mayHaveLeftovers = false;
    latest = next;
    onChange.run();
  }

  /**
   * Adds to {@code removed} the oldest receipts that are not needed to fill the size limit, and
   * returns the entry for the new receipt.
   */
  private ReceiptLogEntry pruneFor(Bytes receipt, List<Range> removed) {
    long total = latest.totalBytes() + ReceiptLogEntry.cost(receipt);
    long height = latest.oldest();
    long part = latest.firstPart();
    // Cap the number of receipts pruned per block, to spread the work after the size limit has been
    // lowered. The cap still lets a block free more bytes than it adds.
    long last =
        Math.min(
            latest.height(),
            height + BATCH + ReceiptLogEntry.cost(receipt) / ReceiptLogEntry.OVERHEAD);
    for (; total > limit && height <= last; height++) {
      // Prune a damaged log entry at once. The extra records that hold its receipt, if that is
      // large, are deleted with those of the next intact entry.
      Optional<ReceiptLogEntry> entry = entry(height);
      if (entry.isPresent() && total - entry.get().totalBytes() < limit) {
        break;
      }
      part = entry.map(ReceiptLogEntry::nextPart).orElse(part);
    }
    if (height > latest.oldest()) {
      removed.add(new Range(ReceiptLogEntry.id(latest.oldest()), ReceiptLogEntry.id(height - 1)));
    }
    if (part > latest.firstPart()) {
      removed.add(
          new Range(ReceiptLogEntry.partId(latest.firstPart()), ReceiptLogEntry.partId(part - 1)));
    }
    return latest.next(receipt, height, part);
  }

  private Optional<ReceiptLogEntry> entry(long height) {
    if (!ahead.containsKey(height)) {
      ahead.clear();
      long last = Math.min(latest.height(), height + BATCH - 1);
      Map<Long, Bytes> records;
      try {
        records = readEntries(height, last);
      } catch (IOException e) {
        throw new BackendException("cannot read from " + backend + ": " + e.getMessage(), e);
      }
      for (long each = height; each <= last; each++) {
        ahead.put(each, ReceiptLogEntry.decode(each, records.get(ReceiptLogEntry.id(each))));
      }
    }
    return ahead.getOrDefault(height, Optional.empty());
  }

  Map<Long, Bytes> readEntries(long first, long last) throws IOException {
    return read(LongStream.rangeClosed(first, last).map(ReceiptLogEntry::id).boxed().toList());
  }

  /**
   * Reads records from the backend. Treats a corrupt record as missing, so that only its own
   * receipt is lost.
   */
  Map<Long, Bytes> read(List<Long> ids) throws IOException {
    try {
      return backend.read(ids);
    } catch (NonRetryableException _) {
      Map<Long, Bytes> intact = new HashMap<>();
      if (ids.size() > 1) {
        for (Long id : ids) {
          intact.putAll(read(List.of(id)));
        }
      }
      return intact;
    }
  }

  /** Drops all receipts, because the state has skipped to this height with a snapshot. */
  public void skipTo(BlockHeight height) {
    oldest = height.value() + 1;
    latest = ReceiptLogEntry.empty(height.value());
    mayHaveLeftovers = true;
    onChange.run();
  }

  /**
   * Marks this log as closed, so that readers stop relying on it: after a restart, a new log may
   * write to the same backend. Any thread.
   */
  public void close() {
    isClosed = true;
  }

  boolean isClosed() {
    return isClosed;
  }

  long limit() {
    return limit;
  }

  long oldest() {
    return oldest;
  }

  long newest() {
    return latest.height();
  }
}
