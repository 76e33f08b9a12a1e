package io.hotshot4j.state.internal.store;

import io.hotshot4j.api.storage.StateBackend.Range;
import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CanonicalReader;
import io.hotshot4j.api.types.CanonicalWriter;
import io.hotshot4j.api.types.CommitProof;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Leaf;
import io.hotshot4j.state.internal.trie.Trie;
import io.hotshot4j.support.internal.warmup.WarmUpAwareLog;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.LongStream;

/**
 * The retained versions, which are consecutive and end just below the latest. The caller
 * synchronizes everything except {@link #decision}.
 *
 * <p>A flush adds a record for each version that it supersedes, and the {@link BlockWritesRecord}
 * of those that were not flushed. It lists these records for later deletion ({@link
 * StaleRecordLists}), ahead of the replaced trie nodes, so they exist exactly as long as the
 * versions can be rebuilt.
 */
final class VersionHistory {
  private static final WarmUpAwareLog LOG = new WarmUpAwareLog(VersionHistory.class);

  /** The record of height h has this id minus h, far below the lists of stale records. */
  private static final long FIRST_ID = -(1L << 60);

  /** The record with the writes of the block at height h has this id minus h. */
  private static final long FIRST_WRITES_ID = -(3L << 59);

  /**
   * The offset that distinguishes the two forms of a version's record: a version between flushes
   * has -1 there, and a flushed version has its height.
   */
  private static final int MARK_OFFSET = 48;

  /**
   * The estimated bytes of bookkeeping for a retained version, excluding its block header and
   * commit proof: its in-memory entry, its stored record and its list of obsolete records.
   */
  private static final int VERSION_OVERHEAD = 1024;

  private final CachingTrieNodeLoader records;
  private final TreeMap<Long, Entry> entries = new TreeMap<>();
  private VersionRetention limits = VersionRetention.NONE;
  private long bytes;

  /**
   * The in-memory tries of the most recent retained versions, by height. Most historical reads ask
   * for these.
   */
  private final TreeMap<Long, Recent> recent = new TreeMap<>();

  private long recentBytes;

  private record Recent(Trie trie, long bytes) {}

  /**
   * A retained version.
   *
   * @param version the version, but with the trie of the flush at height {@code flush}
   * @param flush the height of the last flush at or below the version
   * @param firstList the first list of stale records that the version needs
   * @param bytes the most space that the version takes in addition to its successor
   * @param leaf the leaf of the version's block, kept in memory because one proof may need the
   *     leaves of all versions
   */
  record Entry(
      StateVersion version,
      long flush,
      Hash commitment,
      long firstList,
      long bytes,
      Optional<Leaf> leaf) {}

  private record Stored(Entry entry, Optional<DecidedHeader> decision) {}

  VersionHistory(CachingTrieNodeLoader records) {
    this.records = records;
  }

  /** Sets the limits, and finds the stored versions that are within them. */
  void open(VersionRetention retention, long latest) {
    limits = retention;
    Map<Long, Bytes> batch = Map.of();
    for (long height = latest - 1; height >= 0 && entries.size() < limits.heights(); height--) {
      long id = FIRST_ID - height;
      if (!batch.containsKey(id)) {
        batch =
            records.read(LongStream.range(id, id + CachingTrieNodeLoader.BATCH).boxed().toList());
      }
      Optional<Entry> entry;
      try {
        entry = find(id, batch).map(Stored::entry);
      } catch (DecodeException _) {
        LOG.get()
            .warn(
                "the state's history is damaged at height {}, and now begins above it. Only"
                    + " reads and proofs up to that height are lost; check the database's disk",
                height);
        return;
      }
      if (entry.isEmpty() || entry.get().bytes() > limits.bytes() - bytes) {
        return;
      }
      put(entry.get());
    }
  }

  Optional<Entry> at(long height) {
    return Optional.ofNullable(entries.get(height));
  }

  Optional<Entry> oldest() {
    return Optional.ofNullable(entries.firstEntry()).map(Map.Entry::getValue);
  }

  Optional<Trie> recentTrie(long height) {
    return Optional.ofNullable(recent.get(height)).map(Recent::trie);
  }

  /** Lets go of the oldest tries, until the others have at most this size. */
  void limitRecent(long max) {
    while (recentBytes > max || recent.size() > entries.size()) {
      recentBytes -= recent.pollFirstEntry().getValue().bytes();
    }
  }

  boolean isKept() {
    return limits.allows(1, VERSION_OVERHEAD);
  }

  static long writesId(long height) {
    return FIRST_WRITES_ID - height;
  }

  /**
   * Returns the ids of the history records (version descriptions and block writes) that a flush at
   * height {@code next} adds, if the previous flush was at height {@code last}.
   */
  List<Range> recordsBetween(long last, long next) {
    List<Range> ids = new ArrayList<>();
    if (isKept() && next > last) {
      ids.add(new Range(FIRST_ID - (next - 1), FIRST_ID - last));
    }
    if (isKept() && next > last + 1) {
      ids.add(new Range(writesId(next - 1), writesId(last + 1)));
    }
    return ids;
  }

  /**
   * Adds the version that a new block supersedes to the history, and drops the oldest versions
   * beyond the limits.
   *
   * @param head the head of the last flush
   * @param writes the encoded writes that produced the version; not needed if the version was
   *     flushed
   * @param replacedBytes the space of the records that the next block replaces
   */
  void supersede(
      BackendHeadRecord head,
      StateVersion old,
      Optional<Bytes> writes,
      long replacedBytes,
      UnflushedChanges changes) {
    long height = old.height().value();
    long flush = head.version().height().value();
    CanonicalWriter decision = new CanonicalWriter(1024);
    old.decision().ifPresent(it -> it.proof().write(it.block().write(decision)));
    Bytes decided = decision.toBytes();
    long writesBytes = height > flush ? writes.orElseThrow().length() : 0;
    long size = replacedBytes + writesBytes + VERSION_OVERHEAD + decided.length();
    Entry entry =
        new Entry(
            old.with(head.version().trie()),
            flush,
            old.trie().commitment(),
            head.nextStale(),
            size,
            old.decision().map(it -> it.block().leaf()));
    put(entry);
    while (!limits.allows(entries.size(), bytes)) {
      bytes -= entries.pollFirstEntry().getValue().bytes();
    }
    recent.put(height, new Recent(old.trie(), size));
    recentBytes += size;

    CanonicalWriter record = new CanonicalWriter(200 + decided.length());
    if (height > flush) {
      record.hash(entry.commitment()).i64(flush).i64(-1).i64(-1);
      changes.add(writesId(height), writes.orElseThrow());
    }
    entry.version().write(record).i64(head.nextStale()).i64(size).raw(decided);
    changes.add(FIRST_ID - height, Checksum.seal(record));
  }

  private void put(Entry entry) {
    entries.put(entry.version().height().value(), entry);
    bytes += entry.bytes();
  }

  void clear() {
    limitRecent(0);
    entries.clear();
    bytes = 0;
  }

  /** Reads the block and commit proof that are stored with the past version at this height. */
  Optional<DecidedHeader> decision(long height) {
    long id = FIRST_ID - height;
    try {
      return find(id, records.read(List.of(id))).flatMap(Stored::decision);
    } catch (DecodeException e) {
      throw records.damaged("record " + id + ": " + e.getMessage());
    }
  }

  private Optional<Stored> find(long id, Map<Long, Bytes> batch) throws DecodeException {
    Bytes record = batch.get(id);
    if (record == null) {
      return Optional.empty();
    }
    CanonicalReader reader = Checksum.open(record);
    Hash commitment = null;
    long flush = FIRST_ID - id;
    if (reader.remaining() > MARK_OFFSET && record.get(MARK_OFFSET) == -1) {
      commitment = reader.hash();
      flush = reader.i64();
      reader.raw(2 * Long.BYTES);
    }
    StateVersion version = StateVersion.read(reader, records);
    long firstList = reader.i64();
    long size = reader.i64();
    Optional<DecidedHeader> decision =
        reader.remaining() == 0
            ? Optional.empty()
            : Optional.of(new DecidedHeader(Block.read(reader), CommitProof.read(reader)));
    Entry entry =
        new Entry(
            version,
            flush,
            commitment != null ? commitment : version.trie().commitment(),
            firstList,
            size,
            decision.map(it -> it.block().leaf()));
    return Optional.of(new Stored(entry, decision));
  }
}
