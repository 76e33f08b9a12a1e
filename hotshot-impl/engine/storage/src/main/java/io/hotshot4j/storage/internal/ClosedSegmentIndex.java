package io.hotshot4j.storage.internal;

import io.hotshot4j.api.types.Hash;
import io.hotshot4j.support.internal.text.SettingName;
import io.hotshot4j.support.internal.warmup.WarmUpAwareLog;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Finds the blocks of closed segments in index files. A block's last record counts, so newer
 * segments are searched first. Only the storage thread adds and drops segments; any thread looks
 * up. A missing or damaged index is rebuilt by the thread that needs it.
 */
final class ClosedSegmentIndex {
  private static final WarmUpAwareLog LOG = new WarmUpAwareLog(ClosedSegmentIndex.class);

  /**
   * The maximum number of leaf keys in an index file that also covers older segments. Each key
   * takes 8 bytes of heap while the file is written.
   */
  private static final int MAX_OLDER = 3 << 19;

  /** The number of read attempts before an index file is rebuilt, and again after it. */
  private static final int ATTEMPTS = 3;

  /** A closed segment and its index file, which is opened lazily. */
  private static final class Closed {
    final SegmentSummary summary;
    volatile @Nullable IndexFile file;

    Closed(SegmentSummary summary) {
      this.summary = summary;
    }
  }

  /** The number of segments that an index file covers, and which of them may hold a leaf. */
  private record Candidates(int covers, List<Integer> distances) {
    static Candidates of(IndexFile file, Hash leaf) throws IOException {
      int covers = file.head().covers();
      return new Candidates(covers, covers == 1 ? List.of(0) : file.distances(leaf));
    }
  }

  private interface IndexLookup<T> {
    @Nullable T ask(IndexFile file) throws IOException;
  }

  private final Disk disk;
  private final IndexPages pages;

  /** The closed segments, in ascending order of their consecutive numbers. */
  private volatile Closed[] segments = new Closed[0];

  ClosedSegmentIndex(Disk disk) {
    this.disk = disk;
    this.pages = new IndexPages(disk);
  }

  /** Returns the number of the last closed segment, or 0 if there is none. */
  long last() {
    Closed[] all = segments;
    return all.length == 0 ? 0 : all[all.length - 1].summary.number();
  }

  /** Returns the highest view of a block in any closed segment, or -1. */
  long lastView() {
    return lastView(Long.MAX_VALUE);
  }

  List<SegmentSummary> summaries() {
    return Arrays.stream(segments).map(closed -> closed.summary).toList();
  }

  /**
   * Opens the index file of the segment after which recovery would resume reading the log.
   *
   * @throws IOException also if the segment has grown since it was indexed. Release 1, which keeps
   *     no indexes, can cause that after a downgrade, but only in the last indexed segment
   */
  IndexFile openLast(long segment) throws IOException {
    IndexFile index = IndexFile.open(disk, pages, segment);
    String name = Segment.name(segment);
    try (StorageFile file = disk.open(name)) {
      if (file.size() != index.head().end()) {
        throw new IOException(disk.describe(name) + " has grown since it was indexed");
      }
    }
    return index;
  }

  /**
   * Sets the list of closed segments from a checkpoint's summaries, so that recovery need not read
   * them.
   */
  void restore(List<SegmentSummary> summaries) {
    segments = summaries.stream().map(Closed::new).toArray(Closed[]::new);
  }

  /** Writes the index file of the next closed segment and includes it in later lookups. */
  void add(
      SegmentSummary summary,
      BlockIndexEntry[] entries,
      Segment segment,
      long size,
      @Nullable LogCheckpoint checkpoint)
      throws IOException {
    IndexWriter.sort(entries);
    Closed[] before = segments;
    long[] own = IndexWriter.leaves(entries);
    List<long[]> leaves = new ArrayList<>();
    leaves.add(own.clone());
    int covers = addOlder(before, Long.lowestOneBit(segment.number()), leaves);
    long[] older = covers == 1 ? new long[0] : merged(leaves);
    new IndexWriter(disk, segment, entries, own, older, covers, checkpoint).write(size);
    pages.forget(segment.number());
    Closed[] after = Arrays.copyOf(before, before.length + 1);
    after[before.length] = new Closed(summary);
    segments = after;
  }

  /** Forgets segments of lower numbers and removes their indexes. */
  void dropBefore(long number) throws IOException {
    Closed[] before = segments;
    int dropped = 0;
    while (dropped < before.length && before[dropped].summary.number() < number) {
      dropped++;
    }
    segments = Arrays.copyOfRange(before, dropped, before.length);
    for (int i = 0; i < dropped; i++) {
      String name = IndexFile.name(before[i].summary.number());
      try {
        disk.delete(name);
      } catch (IOException e) {
        if (disk.list().contains(name)) {
          throw e;
        }
      }
    }
  }

  /** The block decided at a height. */
  @Nullable BlockIndexEntry decided(long height) throws IOException {
    Closed[] all = segments;
    for (int i = all.length - 1; i >= 0; i--) {
      if (all[i].summary.mayHold(height)) {
        BlockIndexEntry entry = ask(all[i], file -> file.decided(height));
        if (entry != null) {
          return entry;
        }
      }
    }
    return null;
  }

  /** Returns the latest entry of a leaf, even if its block has been pruned, or null. */
  @Nullable BlockIndexEntry block(Hash leaf) throws IOException {
    return block(leaf, Long.MAX_VALUE);
  }

  /** Returns the latest entry of a leaf in the segments numbered below {@code below}, or null. */
  private @Nullable BlockIndexEntry block(Hash leaf, long below) throws IOException {
    Closed[] all = segments;
    for (int i = below(all, below) - 1; i >= 0; ) {
      // One query gives both values, because a rebuild replaces the file with one that covers less.
      Candidates found = ask(all[i], file -> Candidates.of(file, leaf));
      if (found == null) {
        return null;
      }
      for (int distance : found.distances()) {
        BlockIndexEntry entry =
            distance > i ? null : ask(all[i - distance], file -> file.block(leaf));
        if (entry != null) {
          return entry;
        }
      }
      i -= found.covers();
    }
    return null;
  }

  /** How many of the segments have a lower number. */
  private static int below(Closed[] all, long number) {
    return all.length == 0 || number <= all[0].summary.number()
        ? 0
        : (int) Math.min(all.length, number - all[0].summary.number());
  }

  private long lastView(long below) {
    Closed[] all = segments;
    int count = below(all, below);
    return count == 0 ? WriteBatchValidator.NONE : all[count - 1].summary.lastView();
  }

  /**
   * Adds the leaf keys of preceding segments to {@code leaves}, for the next index file. The
   * indexes thus form a tree: every second file covers two segments, every fourth covers four, and
   * so on.
   *
   * @return the number of segments covered, including the new one; fewer than wanted if an index is
   *     unreadable or too large, which only slows lookups
   */
  private int addOlder(Closed[] before, long wanted, List<long[]> leaves) {
    int covers = 1;
    int size = leaves.getFirst().length;
    int at = before.length - 1;
    while (covers < wanted && at >= 0) {
      IndexFile file;
      long[] keys;
      try {
        file = file(before[at]);
        if (size + file.leafCount() > MAX_OLDER) {
          break;
        }
        keys = file.allLeaves();
      } catch (IOException _) {
        break;
      }
      for (int i = 0; i < keys.length; i++) {
        keys[i] += covers;
      }
      leaves.add(keys);
      size += keys.length;
      covers += file.head().covers();
      at -= file.head().covers();
    }
    return covers;
  }

  private static long[] merged(List<long[]> leaves) {
    long[] own = leaves.getFirst();
    for (int i = 0; i < own.length; i++) {
      own[i] = IndexFile.atDistanceZero(own[i]);
    }
    long[] all = leaves.stream().flatMapToLong(Arrays::stream).toArray();
    Arrays.sort(all);
    return all;
  }

  /**
   * Runs a query on a segment's index file, retrying on failure. Returns null if the query does, or
   * if the segment has been dropped meanwhile.
   */
  private <T> @Nullable T ask(Closed closed, IndexLookup<T> question) throws IOException {
    try {
      return question.ask(file(closed));
    } catch (IOException _) {
      return askAgain(closed, question);
    }
  }

  private IndexFile file(Closed closed) throws IOException {
    IndexFile file = closed.file;
    if (file == null) {
      file = IndexFile.open(disk, pages, closed.summary.number());
      closed.file = file;
    }
    return file;
  }

  /**
   * Retries a failed query, and rebuilds the index file if the query keeps failing. It retries
   * first because a read error may be transient, and pages already read are cached. Synchronized so
   * that only one thread rebuilds the file.
   */
  private synchronized <T> @Nullable T askAgain(Closed closed, IndexLookup<T> question)
      throws IOException {
    for (int attempt = 1; ; attempt++) {
      try {
        return question.ask(file(closed));
      } catch (IOException e) {
        if (isDropped(closed)) {
          return null;
        }
        if (attempt == 2 * ATTEMPTS) {
          throw e;
        }
        if (attempt == ATTEMPTS) {
          makeAgain(closed, e);
          closed.file = null;
          pages.forget(closed.summary.number());
        }
      }
    }
  }

  private boolean isDropped(Closed closed) {
    return !Arrays.asList(segments).contains(closed);
  }

  /** Rebuilds a segment's index file, unless the segment is pruned while it is being read. */
  private void makeAgain(Closed closed, IOException why) throws IOException {
    long segment = closed.summary.number();
    long lastView = lastView(segment);
    SegmentIndexRebuilder scan;
    try {
      scan =
          new SegmentIndexRebuilder(
              disk, segment, (leaf, view) -> view <= lastView ? block(leaf, segment) : null);
    } catch (IOException e) {
      if (isDropped(closed)) {
        return;
      }
      throw LogRecovery.withRemedy(e, "");
    }
    if (isDropped(closed)) {
      return;
    }
    BlockIndexEntry[] entries = scan.entries();
    IndexWriter.sort(entries);
    long[] leaves = IndexWriter.leaves(entries);
    new IndexWriter(disk, scan.segment(), entries, leaves, new long[0], 1, null).write(scan.end());
    LOG.get()
        .warn(
            "the index of {} was missing or damaged and has been rebuilt: {}. If you"
                + " suspect the disk, verify the stored chain with {}",
            disk.describe(Segment.name(segment)),
            why.getMessage(),
            SettingName.CHECK);
  }
}
