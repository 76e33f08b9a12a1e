package io.hotshot4j.api;

import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.api.types.View;
import java.util.List;
import java.util.Optional;

/**
 * The progress of a member that has no safety record (the stored record of what it has signed) and
 * may not sign yet. Reports from a quorum of the stake determine its signing floor, the highest
 * view in which it may have signed. It rejoins once the network passes that view. If no member has
 * a record, a quorum bootstraps a new network.
 *
 * @param reported the members that have reported their progress since this node started
 * @param reportedStake their total stake
 * @param quorumStake the stake required
 * @param floor the signing floor, once it is known from this or an earlier start; the member signs
 *     only in later views
 * @param withoutRecord the other members that have responded and also have no safety record
 */
public record Rejoining(
    List<PublicKey> reported,
    long reportedStake,
    long quorumStake,
    Optional<View> floor,
    List<PublicKey> withoutRecord) {
  /** Creates a report with copies of the lists. */
  public Rejoining {
    reported = List.copyOf(reported);
    withoutRecord = List.copyOf(withoutRecord);
  }

  @Override
  public String toString() {
    if (floor.isPresent() && reportedStake < quorumStake) {
      // The highest view in which the member may have signed (its signing floor) is known, so it no
      // longer waits for the other members' progress reports.
      return "signs in views above " + floor.get();
    }
    boolean mayBeNew = reported.isEmpty() && !withoutRecord.isEmpty();
    String others = mayBeNew ? ", members without a record: " + withoutRecord.size() : "";
    return "%d of %d reports".formatted(reportedStake, quorumStake)
        + floor.map(view -> ", signs in views above " + view).orElse(others);
  }
}
