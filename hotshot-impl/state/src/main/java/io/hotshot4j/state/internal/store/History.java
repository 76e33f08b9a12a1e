package io.hotshot4j.state.internal.store;

import io.hotshot4j.api.storage.StateBackend.Range;
import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CanonicalReader;
import io.hotshot4j.api.types.CanonicalWriter;
import io.hotshot4j.api.types.CommitProof;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Leaf;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.LongStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The retained versions, which are consecutive and end just below the latest. The caller
 * synchronizes everything except {@link #decision}.
 *
 * <p>The write that supersedes a version adds a record for it, and puts that record first in its
 * {@link Stale} lists. The record therefore exists exactly as long as the version is complete, and
 * a release without history deletes it like any other.
 */
final class History {
  private static final Logger LOG = LoggerFactory.getLogger(History.class);

  /** The record of height h has this id minus h, far below the lists of stale records. */
  private static final long FIRST_ID = -(1L << 60);

  /** What a record costs in a map or table beside its content. */
  private static final int RECORD_OVERHEAD = 128;

  /** What a version costs beside its decision: its entry, its record and its list. */
  private static final int VERSION_OVERHEAD = 1024;

  private final StoredNodes records;
  private final TreeMap<Long, Entry> entries = new TreeMap<>();
  private Retention limits = Retention.NONE;
  private long bytes;

  /**
   * A retained version.
   *
   * @param firstList the first list of stale records that it needs
   * @param bytes the space that it takes in addition to its successor
   * @param leaf that of its decision, since one proof may need the leaves of all versions
   */
  record Entry(Version version, long firstList, long bytes, Optional<Leaf> leaf) {}

  private record Stored(Entry entry, Optional<Decision> decision) {}

  History(StoredNodes records) {
    this.records = records;
  }

  /** Sets the limits, and finds the stored versions that are within them. */
  void open(Retention retention, long latest) {
    limits = retention;
    Map<Long, Bytes> batch = Map.of();
    for (long height = latest - 1; height >= 0 && entries.size() < limits.heights(); height--) {
      long id = FIRST_ID - height;
      if (!batch.containsKey(id)) {
        batch = records.read(LongStream.range(id, id + StoredNodes.BATCH).boxed().toList());
      }
      Optional<Entry> entry;
      try {
        entry = find(id, batch).map(Stored::entry);
      } catch (DecodeException e) {
        LOG.warn("the state's history is damaged at height {}, and now begins above it", height);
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

  /** Retains the head's version as the limits allow, by extending the write that supersedes it. */
  void supersede(Head head, Version next, Map<Long, Bytes> added, List<Range> stale) {
    Version old = head.version();
    CanonicalWriter decision = new CanonicalWriter(1024);
    old.decision().ifPresent(it -> it.proof().write(it.block().write(decision)));
    Bytes decided = decision.toBytes();
    // A block replaces about as much as it writes, plus what the state shrinks by.
    long size = Math.max(0, old.trie().size() - next.trie().size());
    size += VERSION_OVERHEAD + decided.length() + (long) RECORD_OVERHEAD * stale.size();
    for (Bytes record : added.values()) {
      size += RECORD_OVERHEAD + record.length();
    }
    Version bare =
        new Version(old.height(), old.leaf(), old.millis(), old.trie(), Optional.empty());
    put(new Entry(bare, head.nextStale(), size, old.decision().map(it -> it.block().leaf())));
    while (!limits.allows(entries.size(), bytes)) {
      bytes -= entries.pollFirstEntry().getValue().bytes();
    }
    if (!entries.isEmpty()) {
      long id = FIRST_ID - old.height().value();
      CanonicalWriter record = old.write(new CanonicalWriter(144 + decided.length()));
      added.put(id, Checksum.seal(record.i64(head.nextStale()).i64(size).raw(decided)));
      stale.add(0, new Range(id, id));
    }
  }

  /** The height is already there if a failed write is repeated. */
  private void put(Entry entry) {
    Entry before = entries.put(entry.version().height().value(), entry);
    bytes += entry.bytes() - (before == null ? 0 : before.bytes());
  }

  void clear() {
    entries.clear();
    bytes = 0;
  }

  /** Returns the stored decision of a superseded version. */
  Optional<Decision> decision(long height) {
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
    Version version = Version.read(reader, records);
    long firstList = reader.i64();
    long size = reader.i64();
    Optional<Decision> decision =
        reader.remaining() == 0
            ? Optional.empty()
            : Optional.of(new Decision(Block.read(reader), CommitProof.read(reader)));
    Entry entry = new Entry(version, firstList, size, decision.map(it -> it.block().leaf()));
    return Optional.of(new Stored(entry, decision));
  }
}
