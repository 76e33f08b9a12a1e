package io.hotshot4j.core;

import io.hotshot4j.api.types.View;
import java.util.List;
import java.util.Optional;

/**
 * The progress of a member that is rejoining after losing its safety record.
 *
 * @param reported indices of the members that have reported their latest views to it, in ascending
 *     order
 * @param unaware indices of the members that replied but have no record either, and no evidence
 *     that the network has started
 * @param weight the total stake of the members in {@code reported}
 * @param quorum the stake required
 * @param reachable the stake of all other members; rejoining is impossible if below {@code quorum}
 * @param floor the highest view in which it may have signed before, once enough reports have
 *     arrived; the network must pass this view without the member
 */
public record Homecoming(
    List<Integer> reported,
    List<Integer> unaware,
    long weight,
    long quorum,
    long reachable,
    Optional<View> floor) {
  /** Copies the lists. */
  public Homecoming {
    reported = List.copyOf(reported);
    unaware = List.copyOf(unaware);
  }
}
