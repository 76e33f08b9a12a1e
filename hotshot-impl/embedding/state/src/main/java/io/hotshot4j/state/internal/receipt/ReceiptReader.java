package io.hotshot4j.state.internal.receipt;

import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CanonicalWriter;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.state.receipt.BlockReceipt;
import io.hotshot4j.state.receipt.ReceiptUnavailableException;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.locks.Lock;
import org.jspecify.annotations.Nullable;

/** Reads consecutive receipts for one subscriber. It holds one batch of entries at most. */
final class ReceiptReader {
  /**
   * Held during each read from the backend. A node's readers share it, so that the writer waits
   * behind at most one of them.
   */
  private final Lock turn;

  private Map<Long, Bytes> batch = Map.of();

  /**
   * The log from which {@code batch} was read. After a restart the batch is read again, because the
   * new log may store large receipts under other record ids.
   */
  private @Nullable ReceiptLog batchSource;

  private long next;

  /** The size of the receipt that was read last. */
  long lastBytes;

  ReceiptReader(BlockHeight from, Lock turn) {
    this.next = Math.max(1, from.value());
    this.turn = turn;
  }

  long height() {
    return next;
  }

  /** Passes over the next receipt without reading it. */
  void skip() {
    next++;
  }

  /** Throws if the next receipt is older than the log. */
  void requireRetained(ReceiptLog log) {
    long oldest = log.oldest();
    if (next < oldest) {
      throw new ReceiptUnavailableException(
          ("This node has no receipt for height %d; the oldest available height is %d. It keeps %d"
                  + " bytes of receipts (retainedReceiptBytes), and has none for blocks that it"
                  + " skipped with a snapshot or applied without receipts. Subscribe at another"
                  + " node, or read the state and subscribe from the height after it")
              .formatted(next, oldest, log.limit()),
          new BlockHeight(oldest));
    }
  }

  /**
   * Returns the next receipt, or empty if it has to be awaited.
   *
   * @throws ReceiptUnavailableException if it is pruned, skipped, damaged or too large
   */
  Optional<BlockReceipt> poll(ReceiptLog log) throws IOException {
    return poll(log, log.newest());
  }

  /**
   * Returns the next receipt, or empty if it has to be awaited, for a caller that knows that the
   * receipts up to height {@code newest} are written.
   */
  Optional<BlockReceipt> poll(ReceiptLog log, long newest) throws IOException {
    if (log.isClosed() || next > newest) {
      return Optional.empty();
    }
    try {
      if (!log.equals(batchSource) || !batch.containsKey(ReceiptLogEntry.id(next))) {
        requireRetained(log);
        long last = Math.min(newest, next + ReceiptLog.BATCH - 1);
        batch = inTurn(() -> log.readEntries(next, last));
        batchSource = log;
      }
      Bytes encoded = assemble(log);
      if (encoded.isEmpty()) {
        throw lost(log, "was not stored, because it was too large");
      }
      BlockReceipt receipt = ReceiptCodec.decode(new BlockHeight(next), encoded);
      lastBytes = ReceiptLogEntry.cost(encoded);
      next++;
      return Optional.of(receipt);
    } catch (DecodeException e) {
      batch = Map.of();
      requireRetained(log);
      if (log.isClosed()) {
        return Optional.empty();
      }
      throw lost(log, "is damaged: " + e.getMessage() + "; another node may have it");
    }
  }

  private ReceiptUnavailableException lost(ReceiptLog log, String how) {
    return new ReceiptUnavailableException(
        "The receipt for height %d in %s %s. The next available height is %d"
            .formatted(next, log.backend, how, next + 1),
        new BlockHeight(next + 1));
  }

  private Bytes assemble(ReceiptLog log) throws IOException, DecodeException {
    Bytes record = batch.getOrDefault(ReceiptLogEntry.id(next), Bytes.EMPTY);
    ReceiptLogEntry entry =
        ReceiptLogEntry.decode(next, record)
            .orElseThrow(() -> new DecodeException("its entry is missing or unreadable"));
    CanonicalWriter whole = new CanonicalWriter(entry.length()).raw(ReceiptLogEntry.inline(record));
    for (long part = entry.ownPart(); part < entry.nextPart(); part++) {
      long id = ReceiptLogEntry.partId(part);
      whole.raw(inTurn(() -> log.read(List.of(id))).getOrDefault(id, Bytes.EMPTY));
    }
    Bytes receipt = whole.toBytes();
    if (receipt.length() != entry.length()
        || ReceiptLogEntry.checksum(receipt) != entry.checksum()) {
      throw new DecodeException("its length or checksum is wrong");
    }
    return receipt;
  }

  private interface Read {
    Map<Long, Bytes> run() throws IOException;
  }

  private Map<Long, Bytes> inTurn(Read read) throws IOException {
    turn.lock();
    try {
      return read.run();
    } finally {
      turn.unlock();
    }
  }
}
