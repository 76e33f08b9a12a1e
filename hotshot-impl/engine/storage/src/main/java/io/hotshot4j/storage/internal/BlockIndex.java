package io.hotshot4j.storage.internal;

import io.hotshot4j.api.types.Hash;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import org.jspecify.annotations.Nullable;

/**
 * Maps every retained block to its location in the log. Undecided blocks and those with records in
 * the active segment are indexed on the heap, at about 400 bytes each; all others are in the index
 * files of closed segments. Only the storage thread modifies the index; any thread may read it.
 */
final class BlockIndex {
  private final ClosedSegmentIndex closed;
  private final Map<Hash, BlockIndexEntry> byLeaf = new ConcurrentHashMap<>();
  private final NavigableMap<Long, BlockIndexEntry> byHeight = new ConcurrentSkipListMap<>();
  private final Map<Hash, BlockIndexEntry> undecided = new ConcurrentHashMap<>();

  /**
   * Decisions whose block record recovery has not read, because it was pruned, superseded by a
   * later record, or lost.
   */
  private final Map<Hash, BlockIndexEntry> withoutBlock = new HashMap<>();

  private final TreeMap<Long, SegmentLiveRecords> uses = new TreeMap<>();
  private long prunedHeight;
  private long lastDecided = WriteBatchValidator.NONE;

  /**
   * The lowest retained decided height. Blocks below it count as pruned, even if an index file
   * still lists them.
   */
  private volatile long lowestDecided = Long.MAX_VALUE;

  private long lastView = WriteBatchValidator.NONE;
  private long keptFrom;

  BlockIndex(Disk disk) {
    closed = new ClosedSegmentIndex(disk);
  }

  @Nullable BlockIndexEntry block(Hash leaf) throws IOException {
    BlockIndexEntry here = byLeaf.get(leaf);
    return here == null ? retained(closed.block(leaf)) : here;
  }

  @Nullable BlockIndexEntry decided(long height) throws IOException {
    BlockIndexEntry here = byHeight.get(height);
    return here != null || height < lowestDecided ? here : retained(closed.decided(height));
  }

  /**
   * Returns whether a block is stored. The index files are not searched if the view is higher than
   * all views in them.
   */
  boolean contains(Hash leaf, long view) throws IOException {
    BlockIndexEntry entry = find(leaf, view);
    return entry != null && !entry.block().isNone();
  }

  /** Whether the record of a block or proof in a frame has been superseded or pruned. */
  boolean isObsolete(PendingLogRecord.Head head, long segment, long frame) throws IOException {
    if (head.type() == PendingLogRecord.PRUNED) {
      return false;
    }
    BlockIndexEntry entry = block(head.leaf());
    if (entry == null) {
      return true;
    }
    RecordLocation used = head.type() == PendingLogRecord.BLOCK ? entry.block() : entry.proof();
    return used.segment() != segment || used.frame() != frame;
  }

  /**
   * Returns a suffix for the error message about a damaged record, or an empty string unless the
   * record belongs to a decided block.
   */
  String describe(PendingLogRecord.Head head) throws IOException {
    BlockIndexEntry entry = block(head.leaf());
    return entry == null || !entry.isDecided()
        ? ""
        : "; a running node fetches block %d again when it is read".formatted(entry.height());
  }

  long lastDecided() {
    return lastDecided;
  }

  /** The lowest decided height that is kept; above the last one if there is none. */
  long lowestDecided() {
    return lowestDecided;
  }

  /**
   * Returns a log record that declares as pruned the undecided blocks below {@code view} and
   * segments below {@code keepFrom}. It repeats the current pruned and last decided heights, so
   * that they survive the deletion of segments.
   */
  PruneMark mark(long view, long keepFrom) {
    return new PruneMark(view, prunedHeight, lastDecided, keepFrom);
  }

  /**
   * Returns the segment number below which segments may have been deleted: the highest that any
   * pruning record in the log has named.
   */
  long keptFrom() {
    return keptFrom;
  }

  void keepFrom(long segment) {
    keptFrom = Math.max(keptFrom, segment);
  }

  List<BlockIndexEntry> undecidedByView() {
    return undecided.values().stream()
        .sorted(Comparator.comparingLong(BlockIndexEntry::view))
        .toList();
  }

  /** Returns whether a segment is closed and indexed. */
  boolean isFinished(long segment) {
    return segment <= closed.last();
  }

  /** Whether nothing in a segment is needed any more. */
  boolean isDead(long segment) {
    SegmentLiveRecords use = uses.get(segment);
    return use == null || use.isDead(lowestDecided);
  }

  /**
   * Returns whether the block record is missing for any decided height that has not been pruned.
   */
  boolean lacksBlocks() {
    return withoutBlock.values().stream().anyMatch(this::isKept);
  }

  /**
   * Discards the decisions that have no block record. Called once recovery has read the whole log,
   * when their blocks are known to be pruned.
   */
  void forgetWithoutBlock() {
    withoutBlock.clear();
  }

  /** Indexes a block record. A later record of the same leaf replaces the earlier one. */
  void put(Hash leaf, long view, RecordLocation block) throws IOException {
    lastView = Math.max(lastView, view);
    BlockIndexEntry decision = withoutBlock.remove(leaf);
    BlockIndexEntry before = decision == null ? find(leaf, view) : null;
    if (before == null) {
      BlockIndexEntry entry = BlockIndexEntry.undecided(leaf, view, block);
      keepUndecided(entry);
      if (decision != null && isKept(decision)) {
        decide(decision.height(), leaf, decision.proof());
      }
    } else if (before.isDecided()) {
      if (!before.block().isNone()) {
        use(before.block()).decided--;
      }
      use(block).addDecided(before.height());
      keepDecided(before.stored(block));
    } else {
      use(before.block()).undecided--;
      keepUndecided(before.stored(block));
    }
  }

  /**
   * Marks a block as decided at a height and returns whether the block is stored. If it is not, the
   * decision is remembered in case its record follows.
   */
  boolean decide(long height, Hash leaf, RecordLocation proof) throws IOException {
    lastDecided = Math.max(lastDecided, height);
    BlockIndexEntry entry = block(leaf);
    if (entry == null) {
      withoutBlock.put(
          leaf, BlockIndexEntry.undecided(leaf, 0, RecordLocation.NONE).decided(height, proof));
      return false;
    }
    if (!entry.isDecided()) {
      undecided.remove(leaf);
      use(entry.block()).undecided--;
      use(entry.block()).addDecided(height);
      use(proof).addDecided(height);
      keepDecided(entry.decided(height, proof));
      // Lower this bound only after adding the entry. If a pruned block is being stored again, a
      // concurrent reader could otherwise find its old, pruned record in an index file.
      lowestDecided = Math.min(lowestDecided, height);
      if (height < lastDecided) {
        prunedHeight = Math.min(prunedHeight, height);
      }
    } else if (entry.height() == height) {
      // The block is already decided, so this record replaces a damaged proof. The original
      // decision record still counts as needed, because recovery takes the height from it.
      use(proof).addDecided(height);
      keepDecided(entry.decided(height, proof));
    }
    return true;
  }

  /**
   * Forgets undecided blocks of lower views and decided blocks of lower heights.
   *
   * @return whether there were any
   */
  boolean prune(PruneMark mark) {
    boolean any = false;
    prunedHeight = Math.max(prunedHeight, mark.height());
    lastDecided = Math.max(lastDecided, mark.lastDecided());
    for (BlockIndexEntry entry : List.copyOf(undecided.values())) {
      if (entry.view() < mark.view()) {
        undecided.remove(entry.leaf());
        byLeaf.remove(entry.leaf());
        use(entry.block()).undecided--;
        any = true;
      }
    }
    long lowest = Math.min(prunedHeight, lastDecided + 1);
    if (lowestDecided < lowest) {
      lowestDecided = lowest;
      Map<Long, BlockIndexEntry> pruned = byHeight.headMap(lowest, false);
      List<BlockIndexEntry> entries = List.copyOf(pruned.values());
      pruned.clear();
      entries.forEach(entry -> byLeaf.remove(entry.leaf()));
      any = true;
    }
    return any;
  }

  /**
   * Writes the index file of the active segment and removes its decided blocks from the in-memory
   * maps.
   *
   * @param end the end of the log in that segment
   * @param size the size of the segment in bytes
   */
  void finish(LogEnd end, long size) throws IOException {
    long lowest = Long.MAX_VALUE;
    long highest = WriteBatchValidator.NONE;
    Collection<BlockIndexEntry> entries = new ArrayList<>(byLeaf.values());
    entries.addAll(withoutBlock.values());
    for (BlockIndexEntry entry : entries) {
      if (entry.isDecided()) {
        lowest = Math.min(lowest, entry.height());
        highest = Math.max(highest, entry.height());
      }
    }
    SegmentSummary summary = new SegmentSummary(end.segment().number(), lowest, highest, lastView);
    List<SegmentSummary> summaries = new ArrayList<>(closed.summaries());
    summaries.add(summary);
    LogCheckpoint checkpoint =
        new LogCheckpoint(
            end.sequence(),
            end.safetySequence(),
            prunedHeight,
            lastDecided,
            lowestDecided,
            keptFrom,
            summaries.stream().map(this::row).toList());
    closed.add(
        summary,
        entries.toArray(BlockIndexEntry[]::new),
        end.segment(),
        size,
        // Omit the checkpoint, which lets recovery skip this segment, while any decision lacks its
        // block record. Recovery then reads the log and checks that those records follow later.
        lacksBlocks() ? null : checkpoint);
    byHeight.clear();
    byLeaf.keySet().retainAll(undecided.keySet());
  }

  /**
   * Restores this index from the checkpoint of a closed segment, as if that segment and all earlier
   * ones had been read.
   *
   * @return the checkpoint, or null if the segment's index file has none that reaches back to the
   *     oldest segment
   * @throws IOException if the index file cannot be used
   */
  @Nullable LogCheckpoint restore(long oldest, long segment) throws IOException {
    IndexFile file = closed.openLast(segment);
    LogCheckpoint checkpoint = file.checkpoint();
    List<BlockIndexEntry> blocks = file.undecided();
    if (checkpoint == null) {
      return null;
    }
    List<SegmentSummary> summaries = new ArrayList<>();
    if (checkpoint.segments().getFirst().summary().number() > oldest) {
      return null;
    }
    for (LogCheckpoint.Row row : checkpoint.segments()) {
      if (row.summary().number() >= oldest) {
        summaries.add(row.summary());
        SegmentLiveRecords use = new SegmentLiveRecords();
        use.undecided = row.undecided();
        use.decided = row.decided();
        use.neededTo = row.neededTo();
        uses.put(row.summary().number(), use);
      }
    }
    closed.restore(summaries);
    for (BlockIndexEntry entry : blocks) {
      byLeaf.put(entry.leaf(), entry);
      undecided.put(entry.leaf(), entry);
    }
    prunedHeight = checkpoint.prunedHeight();
    lastDecided = checkpoint.lastDecided();
    lowestDecided = checkpoint.lowestKept();
    keptFrom = checkpoint.keptFrom();
    lastView = closed.lastView();
    return checkpoint;
  }

  /** Drops the usage counts and index files of the segments numbered below {@code segment}. */
  void dropBefore(long segment) throws IOException {
    uses.headMap(segment).clear();
    closed.dropBefore(segment);
  }

  private LogCheckpoint.Row row(SegmentSummary summary) {
    SegmentLiveRecords use = uses.getOrDefault(summary.number(), new SegmentLiveRecords());
    return new LogCheckpoint.Row(summary, use.undecided, use.decided, use.neededTo);
  }

  private boolean isKept(BlockIndexEntry decision) {
    return decision.height() >= prunedHeight;
  }

  /**
   * Returns the retained entry of a leaf, or null. Unlike {@code block}, it also finds decisions
   * without a block record: an index rebuilt after the block's segment was deleted has only the
   * decision, and a later record of the block belongs to that height.
   */
  private @Nullable BlockIndexEntry find(Hash leaf, long view) throws IOException {
    BlockIndexEntry here = byLeaf.get(leaf);
    return here != null || view > closed.lastView() ? here : kept(closed.block(leaf));
  }

  private @Nullable BlockIndexEntry retained(@Nullable BlockIndexEntry entry) {
    return entry == null || entry.block().isNone() ? null : kept(entry);
  }

  /**
   * Returns an entry from an index file if it is decided and not pruned, else null. Retained
   * undecided blocks are always on the heap, so one found only in an index file has been pruned.
   */
  private @Nullable BlockIndexEntry kept(@Nullable BlockIndexEntry entry) {
    return entry == null || entry.height() < lowestDecided ? null : entry;
  }

  private void keepUndecided(BlockIndexEntry entry) {
    use(entry.block()).undecided++;
    byLeaf.put(entry.leaf(), entry);
    undecided.put(entry.leaf(), entry);
  }

  private void keepDecided(BlockIndexEntry entry) {
    byLeaf.put(entry.leaf(), entry);
    byHeight.put(entry.height(), entry);
  }

  private SegmentLiveRecords use(RecordLocation location) {
    return uses.computeIfAbsent(location.segment(), _ -> new SegmentLiveRecords());
  }
}
