package io.hotshot4j.settlement.internal.seats;

import io.hotshot4j.api.crypto.Verifier;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Membership;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.api.types.Statement;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Tracks which keys have recently announced that their nodes are ready to be members. A faulty key
 * chooses who hears from it and when, so members never know exactly the same. Each therefore uses
 * three age limits: it requires the freshest statements in the changes that others offer, includes
 * older ones in its own offer, and accepts still older ones. Not thread-safe.
 */
final class Readiness {
  /**
   * The number of {@link Agreement} rounds within which a readiness statement that one member has
   * heard reaches another, and that member's offer of a change comes back.
   */
  static final int SPREAD_ROUNDS = 4;

  /**
   * The age at which a node signs a new statement of readiness. A received statement replaces a
   * known one only if it is newer by this much.
   */
  static final long RENEW_MILLIS = 4_000;

  static final long REQUIRED_MILLIS = 15_000;
  static final long OFFERED_MILLIS = 25_000;
  static final long ACCEPTED_MILLIS = 35_000;

  /**
   * How long, in one epoch, changes of members may wait for the node of a key whose share of the
   * stake would rise. After that, the key is ignored for {@code PAUSE_MILLIS}.
   */
  static final long WAIT_MILLIS = 60_000;

  static final long PAUSE_MILLIS = 600_000;

  private final Bytes table;
  private final Verifier verifier;
  private final Map<PublicKey, Frame.Ready> heard = new LinkedHashMap<>();

  /** For each key, for how many rounds in a row this member has counted it as ready. */
  private final Map<PublicKey, Integer> rounds = new HashMap<>();

  /**
   * For each key, how long changes of members have waited for its node in this epoch, since the
   * wait last reached {@link #WAIT_MILLIS}.
   */
  private final Map<PublicKey, Long> awaitedMillis = new HashMap<>();

  private final Map<PublicKey, Long> pausedSince = new HashMap<>();
  private Membership membership;
  private Set<PublicKey> keys = Set.of();
  private long now;

  Readiness(Bytes table, Verifier verifier, Membership membership) {
    this.table = table;
    this.verifier = verifier;
    this.membership = membership;
  }

  /**
   * Begins an {@link Agreement} round: updates the clock, drops obsolete statements, and starts to
   * ignore keys that have delayed a change for too long.
   *
   * @param concerned the keys of the members and of the stake table's snapshot
   * @param awaited the keys whose share the pending change raises, and that the engine has not
   *     heard to be ready
   */
  void begin(Membership in, Set<PublicKey> concerned, Collection<PublicKey> awaited, long time) {
    if (!in.epoch().equals(membership.epoch())) {
      heard.clear();
      rounds.clear();
      awaitedMillis.clear();
    }
    membership = in;
    keys = concerned;
    long passed = Math.min(distance(time), RENEW_MILLIS); // Capped, as the clock may jump.
    now = time;
    heard.keySet().retainAll(keys);
    awaitedMillis.keySet().retainAll(keys);
    for (PublicKey key : awaited) {
      if (awaitedMillis.merge(key, passed, Long::sum) >= WAIT_MILLIS) {
        awaitedMillis.remove(key);
        pausedSince.putIfAbsent(key, now);
      }
    }
    pausedSince.values().removeIf(since -> distance(since) >= PAUSE_MILLIS);
    Set<PublicKey> offered = keysOf(offered());
    rounds.keySet().retainAll(offered);
    offered.forEach(key -> rounds.merge(key, 1, (sum, one) -> Math.min(sum + one, SPREAD_ROUNDS)));
  }

  /**
   * Stores the recent readiness statements that are newer than the known ones. It stops at the
   * first invalid signature.
   */
  void learn(List<Frame.Ready> statements) {
    for (Frame.Ready each : statements) {
      Frame.Ready known = heard.get(each.key());
      long age = distance(each.time());
      if (keys.contains(each.key())
          && age <= ACCEPTED_MILLIS
          && (known == null || age + RENEW_MILLIS <= distance(known.time()))) {
        Statement statement = Frame.Ready.statement(membership, table, each.time());
        if (!verifier.verify(each.key(), statement, each.signature())) {
          return;
        }
        heard.put(each.key(), each);
      }
    }
  }

  /**
   * Returns the readiness statements that are recent enough for this member's own offer of a
   * change.
   */
  List<Frame.Ready> offered() {
    return within(OFFERED_MILLIS).toList();
  }

  /**
   * Returns whether another member's set of ready keys is plausible: this member has heard from all
   * of them, and it omits no key that the other must have heard by now.
   */
  boolean accepts(Set<PublicKey> offer) {
    return keysOf(within(ACCEPTED_MILLIS).toList()).containsAll(offer)
        && within(REQUIRED_MILLIS)
            .map(Frame.Ready::key)
            .allMatch(key -> offer.contains(key) || rounds.getOrDefault(key, 0) < SPREAD_ROUNDS);
  }

  private Stream<Frame.Ready> within(long millis) {
    return heard.values().stream()
        .filter(each -> distance(each.time()) <= millis && !pausedSince.containsKey(each.key()));
  }

  private long distance(long time) {
    return Math.abs(now - time);
  }

  static Set<PublicKey> keysOf(List<Frame.Ready> statements) {
    return statements.stream().map(Frame.Ready::key).collect(Collectors.toSet());
  }
}
