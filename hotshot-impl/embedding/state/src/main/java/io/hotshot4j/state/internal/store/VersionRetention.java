package io.hotshot4j.state.internal.store;

/** Limits the number of versions below the latest, and the space that they take. */
public record VersionRetention(long heights, long bytes) {
  public static final VersionRetention NONE = new VersionRetention(0, 0);

  public VersionRetention {
    if (heights < 0 || bytes < 0) {
      throw new IllegalArgumentException(
          "the history's limits must not be negative: %d heights, %d bytes"
              .formatted(heights, bytes));
    }
  }

  boolean allows(long count, long size) {
    return count <= heights && size <= bytes;
  }
}
