package io.hotshot4j.api;

import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.api.types.View;
import java.util.List;
import java.util.Optional;

/**
 * How far a member that has no record of what it signed is on its way to signing. Once the
 * reporters' stake is a quorum it knows up to which view it may have signed; it is back when the
 * network has passed that view. If nobody has a record the network is new, and a quorum of its
 * members begins.
 *
 * @param reported the members that have told how far they are, since the node was started
 * @param reportedStake their stake
 * @param quorumStake the stake it takes
 * @param floor once there are enough, now or in an earlier start: it signs in later views than this
 *     one
 * @param withoutRecord other members that have answered and have no record either
 */
public record Rejoining(
    List<PublicKey> reported,
    long reportedStake,
    long quorumStake,
    Optional<View> floor,
    List<PublicKey> withoutRecord) {
  /** Copies the lists. */
  public Rejoining {
    reported = List.copyOf(reported);
    withoutRecord = List.copyOf(withoutRecord);
  }

  /** While no other member is known to have no record. */
  public Rejoining(
      List<PublicKey> reported, long reportedStake, long quorumStake, Optional<View> floor) {
    this(reported, reportedStake, quorumStake, floor, List.of());
  }

  @Override
  public String toString() {
    if (floor.isPresent() && reportedStake < quorumStake) {
      return "signs in views above " + floor.get(); // No report is awaited any more.
    }
    boolean mayBeNew = reported.isEmpty() && !withoutRecord.isEmpty();
    String others = mayBeNew ? ", members without a record: " + withoutRecord.size() : "";
    return "%d of %d reports".formatted(reportedStake, quorumStake)
        + floor.map(view -> ", signs in views above " + view).orElse(others);
  }
}
