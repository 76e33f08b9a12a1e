package io.hotshot4j.examples.sequencer.http;

import io.hotshot4j.l1.L1Follower;
import io.hotshot4j.l1.L1Position;
import io.hotshot4j.l1.L1Status;
import io.hotshot4j.settlement.StakeStatus;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * How far a node has followed L1, for the status route, the page and the metrics. Only the position
 * comes from the chain.
 *
 * @param following whether the node reads an inbox itself; otherwise it has only the position
 * @param position null before the first batch
 * @param ageSeconds the age of the position's L1 block, by this node's clock
 * @param undelivered messages in the inbox beyond the position, finalized or not
 * @param missingSigners members that have signed none of this member's recent batches
 * @param dropped malformed answers of the provider, malformed frames and invalid signatures
 * @param problem why this node cannot read or sign
 * @param stakeTable null unless the node follows a stake table
 */
public record L1Report(
    boolean following,
    @Nullable L1PositionBody position,
    @Nullable Long ageSeconds,
    long undelivered,
    List<String> missingSigners,
    long dropped,
    @Nullable String problem,
    @Nullable Stakes stakeTable) {
  /** The fields of a {@link StakeStatus}. */
  public record Stakes(
      @Nullable Long seal,
      int seats,
      List<String> notReady,
      boolean current,
      String detail,
      @Nullable String problem) {
    private static Stakes of(StakeStatus status) {
      return new Stakes(
          status.seal().isPresent() ? status.seal().getAsLong() : null,
          status.seats(),
          status.notReady().stream().map(key -> "0x" + key).toList(),
          status.isCurrent(),
          status.detail(),
          status.problem().orElse(null));
    }
  }

  /** Returns the current report of a node. */
  public static L1Report of(NodeGateway node) {
    return of(
        node.l1Position(),
        node.l1Follower().map(L1Follower::status),
        node.stakeStatus(),
        Instant.now());
  }

  /** Returns the report for a position, and the statuses that the node has. */
  public static L1Report of(
      Optional<L1Position> position,
      Optional<L1Status> follower,
      Optional<StakeStatus> stakes,
      Instant now) {
    return new L1Report(
        follower.isPresent(),
        position.map(L1PositionBody::of).orElse(null),
        position
            .map(at -> Math.max(0, now.getEpochSecond() - at.block().timeSeconds()))
            .orElse(null),
        follower.map(L1Status::undelivered).orElse(0L),
        follower.stream()
            .flatMap(it -> it.missingSigners().stream())
            .map(key -> "0x" + key)
            .toList(),
        follower.map(L1Status::dropped).orElse(0L),
        follower.flatMap(L1Status::problem).orElse(null),
        stakes.map(Stakes::of).orElse(null));
  }
}
