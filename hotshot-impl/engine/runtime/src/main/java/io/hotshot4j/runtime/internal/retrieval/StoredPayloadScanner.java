package io.hotshot4j.runtime.internal.retrieval;

import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.runtime.internal.record.BlockLogReader;
import io.hotshot4j.runtime.internal.record.BlockRecord;
import io.hotshot4j.transport.PeerId;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Looks through the log for stored payloads and shares, a limited amount at a time. Any thread may
 * ask; the work and the callbacks run on the loop of the {@link PayloadRetrieval}.
 */
public final class StoredPayloadScanner {
  /** The cost of reading a block, apart from its payload. */
  private static final long BLOCK_BYTES = 4 << 10;

  /** The most that one call reads, unless a single block is larger. */
  static final long MAX_BYTES = 4 << 20;

  private final BlockLogReader log;
  private final PayloadRetrieval retrieval;

  /**
   * The start of the height range, up to {@code completeUntil}, in which all payloads were last
   * found stored. Cached so that requests from several former members cost one pass.
   */
  private long completeFrom;

  private long completeUntil;

  /** The highest height that has been checked, and retrieved if it was missing. */
  private long searchedUpTo;

  /**
   * The result of a search.
   *
   * @param keptFrom the first height of the range that is not pruned
   * @param until the height at which the search stopped
   * @param bytes the amount read
   */
  public record Found(long keptFrom, long until, long bytes) {}

  public StoredPayloadScanner(BlockLogReader log, PayloadRetrieval retrieval) {
    this.log = log;
    this.retrieval = retrieval;
  }

  /**
   * Scans from {@code from} up to {@code last} for the first retained block whose payload is
   * missing, and reports where the scan stopped.
   *
   * @param formerMember the node that asks, and that may have the missing payloads
   * @param fetch whether to start retrieving the next missing ones
   */
  public void skipStored(
      long from, long last, PeerId formerMember, boolean fetch, Consumer<Found> then) {
    retrieval.execute(() -> {
      retrieval.askAlso(formerMember);
      then.accept(skipStored(from, Math.min(last, log.lastDecided().value()), fetch));
    });
  }

  /** Finds the first retained payload up to {@code last} that is missing, and retrieves it. */
  public void findMissing(long from, long last, Consumer<Found> then) {
    retrieval.execute(() -> then.accept(skipStored(from, last, true)));
  }

  private Found skipStored(long from, long last, boolean fetch) {
    long keptFrom = log.firstKept(from, last);
    boolean known = completeFrom <= keptFrom && keptFrom <= completeUntil;
    long until = known ? Math.max(keptFrom, Math.min(completeUntil, last + 1)) : keptFrom;
    long bytes = BLOCK_BYTES;
    for (long height = until; height <= last && bytes < MAX_BYTES; height++) {
      Optional<BlockRecord> record = read(height);
      bytes += cost(record);
      BlockHeight at = new BlockHeight(height);
      if (record.filter(BlockRecord::hasPayload).isPresent()) {
        until += until == height ? 1 : 0;
      } else if (!fetch || !retrieval.hasRoom()) {
        break;
      } else if (!retrieval.takeOver(at)) {
        // This payload is already being retrieved, and may never arrive. Continue where the last
        // search stopped.
        height = Math.max(height, searchedUpTo);
      }
      searchedUpTo = fetch ? Math.max(searchedUpTo, height) : 0;
    }
    if (known) {
      completeUntil = Math.max(completeUntil, until);
    } else if (until > keptFrom) {
      completeFrom = keptFrom;
      completeUntil = until;
    }
    return new Found(keptFrom, until, bytes);
  }

  /** Retrieves the payload of a decided block whose record is damaged, and stores both again. */
  public void repair(Block block) {
    retrieval.execute(() -> {
      if (log.isDamaged(block.height())) {
        retrieval.repair(block);
      }
    });
  }

  /** Retrieves a missing payload for the log, which the application may never ask for. */
  public void complete(BlockHeight height) {
    retrieval.execute(() -> {
      if (retrieval.recentlyVoid().contains(height)) {
        return;
      }
      if (retrieval.hasRoom()) {
        retrieval.takeOver(height);
      }
      retrieval.hasten(height);
    });
  }

  /**
   * Scans past the blocks of which this node has neither the payload nor a share, and reports where
   * the scan stopped.
   */
  public void skipAbsent(long from, long last, Consumer<Found> then) {
    retrieval.execute(() -> {
      long keptFrom = log.firstKept(from, last);
      long height = keptFrom;
      long bytes = 0;
      for (; height <= last && bytes < MAX_BYTES; height++) {
        // Stop at an unreadable block too: it may still have a payload or a share.
        Optional<BlockRecord> record = read(height);
        if (record
            .map(each ->
                !each.payload().isEmpty() || each.share().isPresent() || !each.evidence().isEmpty())
            .orElse(true)) {
          break;
        }
        bytes += cost(record);
      }
      then.accept(new Found(keptFrom, height, bytes));
    });
  }

  Optional<BlockRecord> read(long height) {
    return log.readable(new BlockHeight(height)).map(BlockLogReader.Decided::record);
  }

  static long cost(Optional<BlockRecord> record) {
    return BLOCK_BYTES
        + record
            .filter(BlockRecord::hasPayload)
            .map(each -> each.block().header().payloadLength())
            .orElse(0);
  }
}
