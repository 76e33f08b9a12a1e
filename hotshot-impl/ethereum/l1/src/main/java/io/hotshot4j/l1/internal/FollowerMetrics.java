package io.hotshot4j.l1.internal;

import io.hotshot4j.l1.L1Position;
import io.hotshot4j.l1.L1Status;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Converts an {@link L1Status} to metric values. {@code hotshot-micrometer} describes each metric.
 */
public final class FollowerMetrics {
  private FollowerMetrics() {}

  /** Returns the {@code hotshot.l1.*} metrics by name. All are 0 if {@code follower} is empty. */
  public static Map<String, Double> of(Optional<L1Status> follower, Instant now) {
    Optional<L1Position> position = follower.flatMap(L1Status::position);
    long second = now.getEpochSecond();
    Map<String, Optional<Number>> known =
        Map.of(
            "following", follower.map(_ -> 1),
            "active", position.map(_ -> 1),
            "block", position.map(at -> at.block().number()),
            "age.seconds", position.map(at -> Math.max(0, second - at.block().timeSeconds())),
            "delivered", position.map(L1Position::next),
            "undelivered", follower.map(L1Status::undelivered),
            "missing.signers", follower.map(it -> it.missingSigners().size()),
            "dropped", follower.map(L1Status::dropped),
            "failing", follower.flatMap(L1Status::problem).map(_ -> 1));
    Map<String, Double> values = new TreeMap<>();
    known.forEach((name, value) -> values.put("hotshot.l1." + name, value.orElse(0).doubleValue()));
    return values;
  }
}
