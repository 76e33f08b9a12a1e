package io.hotshot4j.runtime.internal.snapshot;

import io.hotshot4j.api.storage.SnapshotStore;
import java.io.IOException;
import java.util.Optional;

/** Keeps snapshots from filling the disk that consensus writes to. */
final class SnapshotDiskSpaceCheck {
  /** A snapshot this small is always written, because it lets the node prune blocks. */
  private static final long SMALL_BYTES = 1 << 20;

  private static final long MIN_RESERVE = 16 << 20;
  private static final long MAX_RESERVE = 1 << 30;

  private SnapshotDiskSpaceCheck() {}

  /**
   * Returns why the rest of a snapshot does not fit, if so.
   *
   * @param length the length of the snapshot, as far as it is known
   * @param missing how much of that has yet to be written
   */
  static Optional<String> shortage(long free, long length, long missing) {
    // The reserve grows with the snapshot, because blocks keep arriving while it is written.
    long reserve = Math.min(MAX_RESERVE, MIN_RESERVE + length / 4);
    return length <= SMALL_BYTES || missing <= 0 || free - reserve >= missing
        ? Optional.empty()
        : Optional.of(
            ("it needs %d more bytes and must leave %d for consensus, but only %d are free;"
                    + " free up space or enlarge the disk")
                .formatted(missing, reserve, free));
  }

  /** Throws unless the rest of a snapshot fits. */
  static void require(SnapshotStore store, long length, long missing) throws IOException {
    Optional<String> shortage = shortage(store.freeBytes(), length, missing);
    if (shortage.isPresent()) {
      throw new IOException(shortage.get());
    }
  }
}
