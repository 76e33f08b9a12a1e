package io.hotshot4j.runtime.internal.net;

import io.hotshot4j.support.internal.time.TokenBucket;
import io.hotshot4j.transport.PeerId;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.LongSupplier;

/**
 * Maps non-members to accounts, the units among which the rate limits for non-members are divided.
 * Keys cost nothing to create, so new keys get an account of their own only at a limited rate. The
 * remaining new keys share one account until they send again at least a second later. A sender that
 * keeps changing its key therefore competes mostly with itself. Thread-safe.
 */
public final class NonMemberRateAccounts {
  /** The maximum number of accounts. The one that has been silent longest is closed first. */
  public static final int MAX_ACCOUNTS = 1024;

  /**
   * The number of new keys that can get an account in a burst. After that, one more gets an account
   * every ten seconds.
   */
  static final int AT_ONCE = 16;

  private static final int SECONDS_PER_OPENING = 10;
  private static final int MAX_NEWCOMERS = 4096;
  private static final long PROBATION_NANOS = 1_000_000_000L;

  /**
   * The account shared by new keys that have none of their own yet. Its id is shorter than any real
   * key.
   */
  private static final PeerId SHARED = PeerId.of(new byte[1]);

  private final LongSupplier nanoTime;
  private final TokenBucket openings;

  // Guarded by this.
  private final Map<PeerId, Boolean> known = new LinkedHashMap<>(16, 0.75f, true);
  private final Map<PeerId, Long> firstHeard = new LinkedHashMap<>();

  NonMemberRateAccounts(LongSupplier nanoTime) {
    this.nanoTime = nanoTime;
    this.openings = new TokenBucket(AT_ONCE * SECONDS_PER_OPENING, 1, nanoTime);
  }

  /** Returns the account of a non-member that has just been heard. */
  synchronized PeerId of(PeerId peer) {
    if (known.get(peer) != null) {
      return peer;
    }
    long now = nanoTime.getAsLong();
    if (now - firstHeard.computeIfAbsent(peer, _ -> now) < PROBATION_NANOS) {
      if (openings.nanosUntilOpen() > 0) {
        trim(firstHeard, MAX_NEWCOMERS);
        return SHARED;
      }
      openings.take(SECONDS_PER_OPENING);
    }
    firstHeard.remove(peer);
    known.put(peer, true);
    trim(known, MAX_ACCOUNTS - 1);
    return peer;
  }

  private static void trim(Map<PeerId, ?> peers, int max) {
    if (peers.size() > max) {
      peers.remove(peers.keySet().iterator().next());
    }
  }
}
