package io.hotshot4j.state.internal.app;

import io.hotshot4j.api.app.SnapshotChunks;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.state.internal.exec.ExecutedRequest;
import io.hotshot4j.state.internal.exec.ExecutedRequestTable;
import io.hotshot4j.state.internal.exec.ReadOnlyStateView;
import io.hotshot4j.state.internal.store.BackendException;
import io.hotshot4j.state.internal.store.LruCache;
import io.hotshot4j.state.internal.store.StateVersion;
import io.hotshot4j.state.internal.store.VersionRetention;
import io.hotshot4j.state.internal.store.VersionedStore;
import io.hotshot4j.state.internal.trie.SnapshotChunkWriter;
import io.hotshot4j.state.internal.wire.SignedRequest;
import io.hotshot4j.state.machine.StateView;
import java.io.IOException;
import java.lang.ref.SoftReference;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** Gives read access to the state and the request outcomes of the applied blocks. Thread-safe. */
public final class DecidedStateReader<R> {
  private static final int REMEMBERED_RESULTS = 16_384;

  private final VersionedStore versions;

  /**
   * Recent results by request id, to answer retries. The references are soft, because results have
   * an unknown size and must not fill the heap.
   */
  private final LruCache<Hash, SoftReference<ExecutedRequest<R>>> results =
      new LruCache<>(REMEMBERED_RESULTS, _ -> 1);

  private volatile BlockHeight decidedAtStart = BlockHeight.GENESIS;

  /**
   * The status of a request in one version of the state.
   *
   * @param isExpired whether the request has expired, so that the record of its execution may have
   *     been pruned
   */
  public record Trace<R>(Optional<ExecutedRequest<R>> executed, boolean isExpired) {}

  DecidedStateReader(VersionedStore versions) {
    this.versions = versions;
  }

  /** Returns the height of the last applied block. */
  public BlockHeight height() {
    return versions.current().height();
  }

  /** Returns the timestamp of the last applied block. */
  public long millis() {
    return versions.current().millis();
  }

  /** Returns the latest version of the state. It is not pinned, so its entries must not be read. */
  public StateVersion version() {
    return versions.current();
  }

  /** Returns the store of the state's versions, for the code that flushes them to the backend. */
  public VersionedStore versions() {
    return versions;
  }

  void resumeAt(BlockHeight lastDecided) {
    decidedAtStart = lastDecided;
  }

  /**
   * Returns the given height or the height that was decided when this node started, whichever is
   * greater. A read before the restart may have seen the latter.
   */
  public BlockHeight notBeforeStart(BlockHeight height) {
    return decidedAtStart.isAfter(height) ? decidedAtStart : height;
  }

  /** Retains past versions. Call it before the start. */
  public void retain(VersionRetention limits) {
    versions.retain(limits);
  }

  /** Runs a query on the latest version. */
  public <T> T read(Function<StateView, T> query) {
    return read(Optional.empty(), query);
  }

  /**
   * Runs a query on the version at the given applied height, or on the latest version if the height
   * is empty.
   */
  public <T> T read(Optional<BlockHeight> height, Function<StateView, T> query) {
    try (VersionedStore.Pin pin = versions.pin(height)) {
      StateVersion version = pin.version();
      return ReadOnlyStateView.run(version.trie(), version.height(), version.millis(), query);
    }
  }

  /** Pins the version at the given applied height, or the latest version if the height is empty. */
  public VersionedStore.Pin pin(Optional<BlockHeight> height) {
    return versions.pin(height);
  }

  /**
   * Returns whether and how a request has been executed in the latest state, and whether it has
   * expired.
   */
  public Trace<R> trace(SignedRequest request) {
    try (VersionedStore.Pin pin = versions.pin()) {
      Optional<ExecutedRequest<R>> executed =
          Optional.ofNullable(results.get(request.id()))
              .map(SoftReference::get)
              .filter(known -> !known.height().isAfter(pin.version().height()))
              .or(() -> ExecutedRequestTable.find(pin.version().trie(), request));
      return new Trace<>(executed, request.isExpiredAt(pin.version().millis()));
    }
  }

  /**
   * Caches the results of the requests that have exactly one call, because only those can be
   * retried.
   */
  void remember(List<ExecutedRequest<R>> executed) {
    for (ExecutedRequest<R> each : executed) {
      if (each.results().size() == 1) {
        results.put(each.request(), new SoftReference<>(each));
      }
    }
  }

  SnapshotChunks openSnapshot() {
    return chunksOf(versions.pin());
  }

  /** Returns a pinned version as the chunks of a snapshot. Closing them releases the pin. */
  public static SnapshotChunks chunksOf(VersionedStore.Pin pin) {
    SnapshotChunkWriter writer = new SnapshotChunkWriter(pin.version().trie());
    return new SnapshotChunks() {
      @Override
      public Optional<Bytes> next() throws IOException {
        try {
          return writer.next();
        } catch (BackendException e) {
          throw new IOException(e.getMessage(), e);
        }
      }

      @Override
      public void close() {
        pin.close();
      }
    };
  }
}
