package io.hotshot4j.program.internal.l1;

import io.hotshot4j.l1.L1Position;
import io.hotshot4j.l1.L1Status;
import io.hotshot4j.settlement.EthereumStatus;
import io.hotshot4j.settlement.StakeStatus;
import io.hotshot4j.settlement.types.ExitStatus;
import java.math.BigInteger;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The state of a node's connection to Ethereum, as JSON for its status route and web page. Only
 * {@code position} comes from the chain; the rest is this node's own view.
 *
 * <p>The inbox is the L1 contract that holds messages for the network. Members sign its messages in
 * batches, which blocks then include.
 *
 * @param following whether the node reads an inbox itself; otherwise it has only the position
 * @param position how far the chain has read the inbox; null before the first batch
 * @param ageSeconds the age of the position's L1 block, by this node's clock
 * @param undelivered messages in the inbox beyond the position, finalized or not
 * @param missingSigners members that have signed none of this member's recent batches
 * @param dropped the number of malformed answers from the L1 provider, malformed frames and invalid
 *     signatures
 * @param problem why this node cannot read the inbox or sign a batch
 * @param stakeTable null unless the node takes the members from a stake table contract
 * @param settlement null unless the node follows a light client contract
 * @param payer null unless the node posts states to that light client
 * @param problems everything that is wrong now
 */
public record L1Report(
    boolean following,
    @Nullable L1PositionBody position,
    @Nullable Long ageSeconds,
    long undelivered,
    List<String> missingSigners,
    long dropped,
    @Nullable String problem,
    @Nullable Stakes stakeTable,
    @Nullable Settled settlement,
    @Nullable Payer payer,
    List<Problem> problems) {

  /**
   * The block height that the light client contract has in a finalized L1 block, and the age of the
   * newest state posted to that contract.
   *
   * @param freezableSeconds the time until anyone can freeze the bridge; null if it has no exit
   */
  public record Settled(
      long finalizedHeight,
      @Nullable Long ageSeconds,
      @Nullable Long freezableSeconds,
      boolean frozen) {}

  /**
   * The progress, gas use and account balance of a node that posts decided states to the light
   * client contract on L1. The balance is a decimal string, because it may exceed 64 bits.
   */
  public record Payer(long height, long states, long gasLastDay, @Nullable String balanceWei) {}

  /** An entry of {@link EthereumStatus#problems}. */
  public record Problem(String cause, String area, String message) {
    private static Problem of(Map.Entry<EthereumStatus.Cause, String> entry) {
      EthereumStatus.Cause cause = entry.getKey();
      return new Problem(cause.name().toLowerCase(Locale.ROOT), cause.area(), entry.getValue());
    }
  }

  /**
   * The JSON form of a {@link StakeStatus}, which says how far the network's members match the
   * stakes registered on L1.
   */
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

  /**
   * Returns the age of the last L1 block that the chain has read, or 0 if that block's timestamp is
   * after {@code now}.
   */
  public static long ageSeconds(L1Position position, Instant now) {
    return Math.max(0, now.getEpochSecond() - position.block().timeSeconds());
  }

  /** Builds a node's report from how far its chain has read L1 and from its Ethereum status. */
  public static L1Report of(Optional<L1Position> position, EthereumStatus status) {
    Optional<L1Status> follower = status.follower();
    Long stateAge = status.stateAge().map(Duration::toSeconds).orElse(null);
    String balance = status.payerBalance().map(BigInteger::toString).orElse(null);
    return new L1Report(
        follower.isPresent(),
        position.map(L1PositionBody::of).orElse(null),
        position.map(at -> ageSeconds(at, Instant.now())).orElse(null),
        follower.map(L1Status::undelivered).orElse(0L),
        follower.stream()
            .flatMap(it -> it.missingSigners().stream())
            .map(key -> "0x" + key)
            .toList(),
        follower.map(L1Status::dropped).orElse(0L),
        follower.flatMap(L1Status::problem).orElse(null),
        status.stakes().map(Stakes::of).orElse(null),
        status.settledHeight().isPresent()
            ? new Settled(
                status.settledHeight().getAsLong(),
                stateAge,
                status.exit().map(it -> it.timeLeft().toSeconds()).orElse(null),
                status.exit().filter(ExitStatus::isFrozen).isPresent())
            : null,
        status
            .writer()
            .map(it -> new Payer(it.height(), it.states(), it.gasLastDay(), balance))
            .orElse(null),
        status.problems().entrySet().stream().map(Problem::of).toList());
  }
}
