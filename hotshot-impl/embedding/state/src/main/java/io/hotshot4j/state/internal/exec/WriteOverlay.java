package io.hotshot4j.state.internal.exec;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.state.internal.trie.PathPrefetcher;
import io.hotshot4j.state.internal.trie.SubtreeRef;
import io.hotshot4j.state.internal.trie.Trie;
import io.hotshot4j.state.internal.trie.TrieCursor;
import io.hotshot4j.support.internal.thread.Workers;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.Spliterator;
import java.util.Spliterators;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.jspecify.annotations.Nullable;

/** Buffers writes on top of a trie. The writes since the last {@code begin} can be rolled back. */
final class WriteOverlay {
  /** The bytes that a write counts in addition to its key and value. */
  private static final int WRITE_OVERHEAD = 128;

  private Trie base;
  private PathPrefetcher prefetcher;
  private long partBytes = Long.MAX_VALUE;
  private BiConsumer<Trie, List<SubtreeRef>> parts = (_, _) -> {};
  private final TreeMap<Bytes, Optional<Bytes>> writes = new TreeMap<>();
  private final List<Undo> undo = new ArrayList<>();
  private final DeletedKeyRanges deletedRanges = new DeletedKeyRanges();
  private long changes;

  /** The keys that were read since {@link #trackReads}; null if the reader depends on more. */
  private @Nullable List<Bytes> readKeys;

  private long bytesWritten;
  private long bytesAtBegin;
  private long bytesAtKeep;
  private int keptWrites;
  private @Nullable Throwable fault;
  private volatile @Nullable Thread user = Thread.currentThread();

  private record Undo(Bytes key, @Nullable Optional<Bytes> before) {}

  WriteOverlay(Trie base) {
    this.base = base;
    this.prefetcher = new PathPrefetcher(base);
  }

  Trie base() {
    return base;
  }

  Optional<Bytes> get(Bytes key) {
    requireOpen();
    if (readKeys != null) {
      readKeys.add(key);
      readKeys = readKeys.size() > PostponementCause.MAX_READS ? null : readKeys;
    }
    Optional<Bytes> written = writes.get(key);
    return written != null ? written : fromBase(() -> base.get(key));
  }

  /** Begins to record which keys are read. */
  void trackReads() {
    readKeys = new ArrayList<>(PostponementCause.MAX_READS + 1);
  }

  /** Notes that the reader depends on more than single keys, such as a scan or the time. */
  void dependOnAll() {
    readKeys = null;
  }

  /** Ends the recording, and returns the keys unless the reader depends on more. */
  Optional<List<Bytes>> takeReads() {
    Optional<List<Bytes>> keys = Optional.ofNullable(readKeys);
    readKeys = null;
    return keys;
  }

  /** Sets a key, or deletes it if the value is empty. */
  void set(Bytes key, Optional<Bytes> value) {
    requireOpen();
    Optional<Bytes> before = writes.put(key, value);
    undo.add(new Undo(key, before));
    changes++;
    if (value.isPresent()) {
      deletedRanges.remove(key);
    }
    bytesWritten += WRITE_OVERHEAD + key.length() + value.orElse(Bytes.EMPTY).length();
    if (before == null) {
      fromBase(() -> {
        prefetcher.add(key);
        return key;
      });
    }
    if (bytesSinceBegin() >= partBytes) {
      base = fromBase(this::storePart);
      prefetcher = new PathPrefetcher(base);
    }
  }

  /**
   * Makes this overlay pass its writes to {@code store}, as a new trie, whenever they reach this
   * size, so that they leave the heap. Stored writes cannot be rolled back.
   */
  void storeInParts(long bytes, BiConsumer<Trie, List<SubtreeRef>> store) {
    partBytes = bytes;
    parts = store;
  }

  private Trie storePart() {
    requireHealthy();
    List<SubtreeRef> replaced = new ArrayList<>();
    Trie next = prefetcher.with(writes, replaced::add, Workers.NONE);
    parts.accept(next, replaced);
    // Drop the stored writes from the heap, except those with the lowest and the highest key. They
    // decide where an exhausted scan continues if it is advanced again.
    writes.subMap(writes.firstKey(), false, writes.lastKey(), false).clear();
    begin();
    return next;
  }

  /**
   * Sets several keys. If the JVM fails in between, the block fails, whatever the machine catches.
   */
  void setAll(Map<Bytes, Bytes> entries) {
    requireOpen();
    try {
      entries.forEach((key, value) -> set(key, Optional.of(value)));
    } catch (Error e) {
      // Failure policy: remember the failure, so that the block fails even if the state machine
      // catches it. A block with only some of these writes must never be decided.
      fault = e;
      throw e;
    }
  }

  Stream<Map.Entry<Bytes, Bytes>> scan(Bytes prefix, Bytes from) {
    requireOpen();
    return StreamSupport.stream(
        new Scan(prefix, from.compareTo(prefix) < 0 ? prefix : from, false), false);
  }

  Stream<Map.Entry<Bytes, Bytes>> scanBackward(Bytes prefix, Optional<Bytes> before) {
    requireOpen();
    Bytes end = endOf(prefix);
    Bytes bound = before.filter(key -> key.compareTo(end) < 0).orElse(end);
    return StreamSupport.stream(new Scan(prefix, bound, true), false);
  }

  /**
   * Returns the least key above all keys with this prefix. One always exists, because the prefix's
   * first byte identifies a key space and is never 0xFF.
   */
  private static Bytes endOf(Bytes prefix) {
    int length = prefix.length();
    while (prefix.get(length - 1) == -1) {
      length--;
    }
    byte[] end = prefix.slice(0, length).toByteArray();
    end[length - 1]++;
    return Bytes.wrap(end);
  }

  /** Sets the point to roll back to. */
  void begin() {
    undo.clear();
    bytesAtBegin = bytesWritten;
    keep();
  }

  /** Marks the writes so far as kept, so that {@code rollBack(false)} does not undo them. */
  void keep() {
    requireOpen();
    keptWrites = undo.size();
    bytesAtKeep = bytesWritten;
  }

  void rollBack(boolean includingKept) {
    changes++;
    bytesWritten = includingKept ? bytesAtBegin : bytesAtKeep;
    while (undo.size() > (includingKept ? 0 : keptWrites)) {
      Undo last = undo.removeLast();
      deletedRanges.remove(last.key());
      Optional<Bytes> before = last.before();
      if (before == null) {
        writes.remove(last.key());
      } else {
        writes.put(last.key(), before);
      }
    }
  }

  /** Returns the writes since {@code begin} that have not been rolled back. */
  SortedMap<Bytes, Optional<Bytes>> writesSinceBegin() {
    SortedMap<Bytes, Optional<Bytes>> own = new TreeMap<>();
    undo.forEach(each -> own.put(each.key(), writes.getOrDefault(each.key(), Optional.empty())));
    return own;
  }

  /** Returns a count that grows whenever the content may have changed. */
  long changes() {
    requireOpen();
    return changes;
  }

  long bytesSinceBegin() {
    return bytesWritten - bytesAtBegin;
  }

  long bytesWritten() {
    return bytesWritten;
  }

  /** Throws again what the trie has thrown, in case the application has swallowed it. */
  void requireHealthy() {
    requireReadable();
    if (fault instanceof Error error) {
      throw error;
    }
  }

  /**
   * Throws again an exception of the storage, but no error of the JVM. A stack overflow within a
   * read is caused by the reader's recursion.
   */
  void requireReadable() {
    if (fault instanceof RuntimeException exception) {
      throw exception;
    }
  }

  void close() {
    user = null;
  }

  /** Closes this overlay, and returns the trie with its writes. */
  Trie finish(Consumer<SubtreeRef> replaced, Workers workers) {
    close();
    return prefetcher.with(writes, replaced, workers);
  }

  SortedMap<Bytes, Optional<Bytes>> writes() {
    return writes;
  }

  void requireOpen() {
    if (!Thread.currentThread().equals(user)) {
      throw new IllegalStateException(
          "the state can be used only during the call that it was given to, and on that thread;"
              + " collect a scan before returning it");
    }
  }

  /** Reads from this node's storage. If that fails, the block does too. */
  <T> T fromBase(Supplier<T> read) {
    try {
      return read.get();
    } catch (RuntimeException | Error e) {
      // Failure policy: remember the failure, so that the block fails even if the state machine
      // catches it. This node's own failure must never become a transaction's outcome.
      fault = e;
      throw e;
    }
  }

  /**
   * Iterates over the trie's entries merged with the buffered writes, including writes made during
   * the scan.
   */
  private final class Scan extends Spliterators.AbstractSpliterator<Map.Entry<Bytes, Bytes>> {
    private final Bytes prefix;
    private final boolean isBackward;

    /** The remaining keys are at or above this one, or below it in a backward scan. */
    private Bytes position;

    private @Nullable TrieCursor cursor;
    private @Nullable SubtreeRef root = base.root();

    /**
     * The look-ahead entry from the trie's cursor, which the scan has not consumed yet, or null.
     */
    private Map.@Nullable Entry<Bytes, Bytes> stored;

    Scan(Bytes prefix, Bytes position, boolean isBackward) {
      super(Long.MAX_VALUE, Spliterator.ORDERED);
      dependOnAll();
      this.prefix = prefix;
      this.position = position;
      this.isBackward = isBackward;
    }

    @Override
    public boolean tryAdvance(Consumer<? super Map.Entry<Bytes, Bytes>> action) {
      requireOpen();
      Bytes start = position;
      for (var next = peek(); next != null; next = peek()) {
        position = isBackward ? next.getKey() : DeletedKeyRanges.after(next.getKey());
        if (stored != null && stored.getKey().equals(next.getKey())) {
          stored = null;
        }
        if (!hasPrefix(next.getKey())) {
          return false;
        }
        if (next.getValue().isPresent()) {
          action.accept(Map.entry(next.getKey(), next.getValue().get()));
          return true;
        }
        deletedRanges.add(isBackward ? position : start, isBackward ? start : position);
      }
      // Set the position of an exhausted scan independently of the cached ranges of deleted keys,
      // because an iterator may advance it again after a write.
      Bytes last = writes.isEmpty() ? null : writes.lastKey();
      if (!isBackward) {
        position =
            last != null && last.compareTo(start) >= 0 ? DeletedKeyRanges.after(last) : start;
      }
      return false;
    }

    /**
     * Returns the next entry from the trie or the buffered writes without consuming it, or null.
     * Skips the ranges that are known to hold only deleted keys.
     */
    private Map.@Nullable Entry<Bytes, Optional<Bytes>> peek() {
      Bytes beyond =
          isBackward ? deletedRanges.skipBackward(position) : deletedRanges.skipForward(position);
      if (!beyond.equals(position) || !Objects.equals(root, base.root())) {
        root = base.root();
        position = beyond;
        cursor = null;
        stored = null;
      }
      if (stored == null) {
        stored = fromBase(() -> Optional.ofNullable(cursor().next())).orElse(null);
      }
      Map.Entry<Bytes, Optional<Bytes>> written =
          isBackward ? writes.lowerEntry(position) : writes.ceilingEntry(position);
      return stored != null && (written == null || isBefore(stored.getKey(), written.getKey()))
          ? Map.entry(stored.getKey(), Optional.of(stored.getValue()))
          : written;
    }

    private TrieCursor cursor() {
      if (cursor == null) {
        cursor = isBackward ? TrieCursor.before(base, position) : base.from(position);
      }
      return cursor;
    }

    private boolean isBefore(Bytes one, Bytes other) {
      return isBackward ? one.compareTo(other) > 0 : one.compareTo(other) < 0;
    }

    private boolean hasPrefix(Bytes key) {
      return key.length() >= prefix.length() && key.slice(0, prefix.length()).equals(prefix);
    }

    /** Never splits, because a parallel stream would make the execution nondeterministic. */
    @Override
    public @Nullable Spliterator<Map.Entry<Bytes, Bytes>> trySplit() {
      return null;
    }
  }
}
