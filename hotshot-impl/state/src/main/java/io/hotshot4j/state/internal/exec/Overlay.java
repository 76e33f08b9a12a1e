package io.hotshot4j.state.internal.exec;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.state.internal.trie.Cursor;
import io.hotshot4j.state.internal.trie.Ref;
import io.hotshot4j.state.internal.trie.Trie;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Spliterator;
import java.util.Spliterators;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.jspecify.annotations.Nullable;

/** Writes on top of a trie, the latest of which can be undone. */
final class Overlay {
  /** What a write counts beside its key and value. */
  private static final int WRITE_OVERHEAD = 128;

  private final Trie base;
  private final TreeMap<Bytes, Optional<Bytes>> writes = new TreeMap<>();
  private final List<Undo> undo = new ArrayList<>();
  private long bytesWritten;
  private long bytesAtBegin;
  private @Nullable Throwable fault;
  private volatile @Nullable Thread user = Thread.currentThread();

  private record Undo(Bytes key, @Nullable Optional<Bytes> before) {}

  Overlay(Trie base) {
    this.base = base;
  }

  Optional<Bytes> get(Bytes key) {
    requireOpen();
    Optional<Bytes> written = writes.get(key);
    return written != null ? written : fromBase(() -> base.get(key));
  }

  /** Sets a key, or deletes it if the value is empty. */
  void set(Bytes key, Optional<Bytes> value) {
    requireOpen();
    undo.add(new Undo(key, writes.put(key, value)));
    bytesWritten += WRITE_OVERHEAD + key.length() + value.orElse(Bytes.EMPTY).length();
  }

  Stream<Map.Entry<Bytes, Bytes>> scan(Bytes prefix, Bytes from) {
    requireOpen();
    return StreamSupport.stream(
        new Scan(prefix, from.compareTo(prefix) < 0 ? prefix : from), false);
  }

  /** Sets the point to roll back to. */
  void begin() {
    undo.clear();
    bytesAtBegin = bytesWritten;
  }

  void rollBack() {
    bytesWritten = bytesAtBegin;
    while (!undo.isEmpty()) {
      Undo last = undo.remove(undo.size() - 1);
      Optional<Bytes> before = last.before();
      if (before == null) {
        writes.remove(last.key());
      } else {
        writes.put(last.key(), before);
      }
    }
  }

  long bytesSinceBegin() {
    return bytesWritten - bytesAtBegin;
  }

  long bytesWritten() {
    return bytesWritten;
  }

  /** Throws again what the trie has thrown, in case the application has swallowed it. */
  void requireHealthy() {
    if (fault instanceof RuntimeException exception) {
      throw exception;
    }
    if (fault instanceof Error error) {
      throw error;
    }
  }

  void close() {
    user = null;
  }

  /** Closes this overlay, and returns the trie with its writes. */
  Trie finish(Consumer<Ref> replaced) {
    close();
    return base.with(writes, replaced);
  }

  private void requireOpen() {
    if (!Thread.currentThread().equals(user)) {
      throw new IllegalStateException(
          "the state can be used only during the call that it was given to, and on that thread;"
              + " collect a scan before returning it");
    }
  }

  private <T> T fromBase(Supplier<T> read) {
    try {
      return read.get();
    } catch (RuntimeException | Error e) {
      // Failure policy: this node's own failure must never become a transaction's outcome.
      fault = e;
      throw e;
    }
  }

  /** Merges the trie's entries with the writes as they are at each step. */
  private final class Scan extends Spliterators.AbstractSpliterator<Map.Entry<Bytes, Bytes>> {
    private final Bytes prefix;
    private final Cursor cursor;
    private Optional<Map.Entry<Bytes, Bytes>> stored = Optional.empty();
    private Bytes position;
    private boolean hasBegun;

    Scan(Bytes prefix, Bytes from) {
      super(Long.MAX_VALUE, Spliterator.ORDERED);
      this.prefix = prefix;
      this.position = from;
      this.cursor = fromBase(() -> base.from(from));
    }

    @Override
    public boolean tryAdvance(Consumer<? super Map.Entry<Bytes, Bytes>> action) {
      requireOpen();
      for (var next = step(); next != null && hasPrefix(next.getKey()); next = step()) {
        if (next.getValue().isPresent()) {
          action.accept(Map.entry(next.getKey(), next.getValue().get()));
          return true;
        }
      }
      return false;
    }

    private Map.@Nullable Entry<Bytes, Optional<Bytes>> step() {
      stored = stored.or(() -> fromBase(() -> Optional.ofNullable(cursor.next())));
      Map.Entry<Bytes, Optional<Bytes>> next =
          hasBegun ? writes.higherEntry(position) : writes.ceilingEntry(position);
      if (stored.isPresent()
          && (next == null || stored.get().getKey().compareTo(next.getKey()) < 0)) {
        next = Map.entry(stored.get().getKey(), Optional.of(stored.get().getValue()));
      }
      if (next != null) {
        hasBegun = true;
        position = next.getKey();
        stored = stored.filter(entry -> !entry.getKey().equals(position));
      }
      return next;
    }

    private boolean hasPrefix(Bytes key) {
      return key.length() >= prefix.length() && key.slice(0, prefix.length()).equals(prefix);
    }

    /** A parallel stream would make the execution nondeterministic. */
    @Override
    public @Nullable Spliterator<Map.Entry<Bytes, Bytes>> trySplit() {
      return null;
    }
  }
}
