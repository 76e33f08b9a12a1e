package io.hotshot4j.state.internal.store;

import io.hotshot4j.api.storage.StateBackend.Range;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.state.internal.trie.SubtreeRef;
import io.hotshot4j.state.internal.trie.TrieNode;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The changes since the last flush. New nodes are held only by their trie, so one that a later
 * block replaces is never written. The caller synchronizes.
 */
final class UnflushedChanges {
  /** The bytes that a record takes in a map or table, in addition to its content. */
  static final int RECORD_OVERHEAD = 128;

  private static final int RANGE_BYTES = 40;

  /** The records to write, by id, other than trie nodes. */
  private final TreeMap<Long, Bytes> added = new TreeMap<>();

  private final List<Range> removed = new ArrayList<>();

  /** The ids of stored records, mainly trie nodes, that these changes make obsolete. */
  private final List<Range> stale = new ArrayList<>();

  private long bytes;

  /** Returns an estimate of the heap that the changes take. */
  long bytes() {
    return bytes + (long) RANGE_BYTES * (removed.size() + stale.size());
  }

  /** Counts the nodes that a block has created, and returns the space that their records need. */
  long create(@Nullable SubtreeRef ref) {
    TrieNode node = ref == null ? null : ref.markDecided();
    if (node == null) {
      return 0;
    }
    bytes += node.weight();
    long space = (long) RECORD_OVERHEAD + node.recordLength();
    for (int i = 0; i < node.childCount(); i++) {
      space += create(node.childAt(i));
    }
    return space;
  }

  void replace(SubtreeRef ref) {
    if (ref.id() == 0) {
      bytes -= Objects.requireNonNull(ref.unsaved()).weight();
    } else {
      stale.add(new Range(ref.id(), ref.id()));
    }
  }

  void add(long id, Bytes record) {
    added.put(id, record);
    bytes += RECORD_OVERHEAD + record.length();
  }

  void remove(Range ids) {
    added.subMap(ids.first(), true, ids.last(), true).clear();
    removed.add(ids);
  }

  void markStale(Range ids) {
    stale.add(ids);
  }

  /**
   * Adds records that list the obsolete record ids, for later deletion. Numbers these lists from
   * {@code first}, and returns the next unused number.
   */
  long addStaleLists(long first) {
    long next = first;
    for (Bytes list : StaleRecordLists.encode(StaleRecordLists.merge(stale))) {
      add(-next++, list);
    }
    return next;
  }

  @Nullable Bytes record(Long id) {
    return added.get(id);
  }

  Map<Long, Bytes> copyOfAdded() {
    return new LinkedHashMap<>(added);
  }

  List<Range> removed() {
    return List.copyOf(removed);
  }
}
