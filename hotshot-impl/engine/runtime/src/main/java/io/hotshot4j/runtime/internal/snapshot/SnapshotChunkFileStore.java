package io.hotshot4j.runtime.internal.snapshot;

import io.hotshot4j.api.app.StreamingSnapshotApplication;
import io.hotshot4j.api.storage.SnapshotStore;
import io.hotshot4j.runtime.internal.record.SnapshotFileName;
import io.hotshot4j.runtime.internal.record.SnapshotWithBlockRecord;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Opens a node's files of chunks, and deletes those that nothing needs. A download is kept until
 * the application has reached its height, so that it can be resumed. Any thread.
 */
final class SnapshotChunkFileStore {
  private final SnapshotStore store;
  private final StreamingSnapshotApplication application;
  private final StreamedSnapshotServer offers;

  /**
   * The files that the storage's record of the latest snapshot may refer to; null while that is
   * unknown.
   */
  private volatile @Nullable List<SnapshotFileName> recorded;

  private boolean searching;

  SnapshotChunkFileStore(
      SnapshotStore store,
      StreamingSnapshotApplication application,
      StreamedSnapshotServer offers) {
    this.store = store;
    this.application = application;
    this.offers = offers;
  }

  List<SnapshotFileName> list() throws IOException {
    return SnapshotFileName.list(store);
  }

  /**
   * Returns why the rest of a snapshot does not fit, as {@link SnapshotDiskSpaceCheck#shortage}
   * does.
   */
  Optional<String> shortage(long length, long missing) throws IOException {
    return SnapshotDiskSpaceCheck.shortage(store.freeBytes(), length, missing);
  }

  ChunkFile open(SnapshotFileName name) {
    return new ChunkFile(store, name, application.snapshotVerifier(name.state()));
  }

  /**
   * Notes which file the stored snapshot record refers to, so that the file is not deleted. Also
   * called just before a record is written.
   */
  void onRecord(Optional<SnapshotWithBlockRecord> record) {
    recorded =
        record
            .flatMap(SnapshotWithBlockRecord::chunks)
            .map(SnapshotWithBlockRecord.Chunks::name)
            .stream()
            .toList();
  }

  /**
   * Sets whether a snapshot search is running. While one is, only the search deletes downloaded
   * files.
   */
  synchronized void setSearching(boolean isSearching) {
    searching = isSearching;
  }

  /** Deletes a file unless it is stored as the latest snapshot or served. */
  void discard(SnapshotFileName name) throws IOException {
    List<SnapshotFileName> known = recorded;
    if ((known == null || !known.contains(name))
        && offers.available().stream()
            .noneMatch(record -> record.chunks().orElseThrow().name().equals(name))) {
      store.delete(name.toString());
    }
  }

  /**
   * Deletes unused files. No snapshot may be in the process of being taken.
   *
   * @return whether files remain that will become unused
   */
  synchronized boolean sweep(long applied) throws IOException {
    List<SnapshotFileName> known = recorded;
    if (known == null) {
      return false;
    }
    for (SnapshotFileName name : list()) {
      if (!name.fetched() || !searching && name.height() <= applied) {
        discard(name);
      }
    }
    return !known.containsAll(list());
  }
}
