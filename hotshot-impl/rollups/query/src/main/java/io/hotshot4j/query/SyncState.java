package io.hotshot4j.query;

import java.util.List;

/**
 * Which payloads of decided blocks are missing.
 *
 * @param missing their number
 * @param lowest the lowest of their heights, ascending, and at most {@link #NAMED} of them
 */
public record SyncState(long missing, List<Long> lowest) {
  /** The maximum number of heights of missing payloads that {@link #lowest} lists. */
  public static final int NAMED = 100;
}
