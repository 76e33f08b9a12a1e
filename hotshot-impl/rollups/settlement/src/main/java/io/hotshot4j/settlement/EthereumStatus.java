package io.hotshot4j.settlement;

import io.hotshot4j.l1.L1Status;
import io.hotshot4j.settlement.types.ExitStatus;
import java.math.BigInteger;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;

/**
 * The state of a node's connection to Ethereum. Alert on {@link #problems}, because the other
 * fields show even a single failed poll.
 *
 * @param problems what is wrong now, in the order of the causes, with a message for operators. A
 *     problem appears once it has outlasted a retry, and disappears with its cause
 * @param follower the progress of reading messages from L1; empty without an inbox or bridge
 * @param stakes how far the members match the staking contract; empty without a stake table
 * @param settledHeight the light client's height in a finalized L1 block, or 0 if that is unknown;
 *     empty while the node follows no light client
 * @param stateAge the age of the light client's newest state, once one has been read
 * @param writer the progress of posting states to L1; empty without a paying account
 * @param payerBalance that account's balance in wei, once it has been read
 * @param exit how close the bridge is to a freeze; empty if it has no exit, or has not been read
 */
public record EthereumStatus(
    Map<Cause, String> problems,
    Optional<L1Status> follower,
    Optional<StakeStatus> stakes,
    OptionalLong settledHeight,
    Optional<Duration> stateAge,
    Optional<LightClient.WriterStatus> writer,
    Optional<BigInteger> payerBalance,
    Optional<ExitStatus> exit) {

  /** The kinds of problem. Later releases may add more. */
  public enum Cause {
    /**
     * The node cannot read the inbox or bridge contract on L1, refuses that contract, or cannot get
     * its messages into blocks.
     */
    FOLLOWER_FAILING("deposits"),
    /**
     * The bridge still refuses deposits, because no node has proved to it, within 3 posting
     * intervals, that the chain has begun to read it.
     */
    BRIDGE_CLOSED("deposits"),
    /**
     * The delivery of a message from L1 has not been confirmed within the inbox contract's time
     * limit (its window), so a bridge refuses deposits.
     */
    BRIDGE_OVERDUE("deposits"),
    /**
     * The light client on L1 has a state that this node's chain contradicts. This node posts
     * nothing to it.
     */
    OTHER_CHAIN("settlement"),
    /**
     * The node cannot read or check the state of the L1 contracts, so other problems may go unseen.
     * The problems that it last found there stay listed.
     */
    CONTRACTS_UNREADABLE("settlement"),
    /**
     * This node's paying account cannot post states to the light client, or confirm them to the
     * inbox or bridge.
     */
    WRITER_FAILING("settlement"),
    /**
     * The chain has grown, but the light client's newest state is too old. With a bridge, the limit
     * is twice the time between an idle chain's posts, and otherwise an hour. A stopped chain with
     * a bridge is reported after an hour. The limit is never below 3 posting intervals.
     */
    LIGHT_CLIENT_STALE("settlement"),
    /**
     * No node has made a withdrawal claimable on L1 within 10 minutes, or within the bridge's time
     * limit for confirmations if that is shorter. The limit is never below 3 posting intervals. On
     * an EVM chain, any transaction counts as a possible withdrawal.
     */
    WITHDRAWALS_UNCONFIRMED("settlement"),
    /** The node cannot read the {@link StakeTable} contract, or refuses it as wrong or unsafe. */
    STAKES_FAILING("stakes"),
    /**
     * The application names a next committee, which is ignored because the extension {@code
     * Members} chooses the committees.
     */
    COMMITTEE_IGNORED("stakes"),
    /**
     * The account that pays for this node's L1 transactions cannot cover a day at the current gas
     * price.
     */
    PAYER_LOW("payer"),
    /**
     * The node signs no states for L1, because its chain may lack blocks that the light client has
     * accepted. After a forced rejoin (a restart without the other members' reports), it signs
     * nothing at all. This cause hides all others.
     */
    SIGNING_HELD("settlement"),
    /**
     * The Ethereum key of this node or another member does not match the address that the committee
     * lists for that member.
     */
    WRONG_KEY("settlement"),
    /**
     * A change of members is delayed, because too few members could sign the epoch's last block for
     * the light client on L1.
     */
    CHANGE_HELD_BACK("stakes"),
    /**
     * A bridge with an exit has lacked a confirmation for an eighth of its delay. At half of the
     * delay the node refuses calls, and at its end anyone can freeze the bridge.
     */
    FREEZE_APPROACHING("settlement"),
    /** The bridge is frozen, so the rollup has ended. The node refuses calls, and posts nothing. */
    BRIDGE_FROZEN("settlement");

    private final String area;

    Cause(String area) {
      this.area = area;
    }

    /**
     * Returns the area that this problem affects: {@code deposits}, {@code settlement}, {@code
     * stakes} or {@code payer}.
     */
    public String area() {
      return area;
    }
  }

  /** Creates a status with an unmodifiable copy of {@code problems}, sorted by cause. */
  public EthereumStatus {
    problems = Collections.unmodifiableMap(new TreeMap<>(problems));
  }

  /**
   * Returns this status as numbers, for {@code HotShotMeters.ofEthereum} or another metrics
   * library. Every status has the same names. Heights of the light client, its age, the balance and
   * the time until a freeze are NaN if they are empty here.
   *
   * @param now the current time, for the age of the last L1 block that the chain has read
   */
  public Map<String, Double> metrics(Instant now) {
    return EthereumMetrics.of(this, now);
  }
}
