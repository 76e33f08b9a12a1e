package io.hotshot4j.settlement;

import io.hotshot4j.l1.L1Status;
import java.math.BigInteger;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;

/**
 * The state of a node's connection to Ethereum. Alert on {@link #problems}: the statuses of the
 * parts also show a single failed poll.
 *
 * @param problems what is wrong now, in the order of the causes, with a message for operators. A
 *     problem appears once it has outlasted a retry, and disappears with its cause
 * @param follower empty without an inbox or bridge
 * @param stakes empty without a stake table
 * @param settledHeight the light client's height in a finalized L1 block, or 0 if that is unknown;
 *     empty while the node follows no light client
 * @param stateAge the age of the light client's newest state, once one has been read
 * @param writer empty without a payer
 * @param payerBalance in wei, once it has been read
 */
public record EthereumStatus(
    Map<Cause, String> problems,
    Optional<L1Status> follower,
    Optional<StakeStatus> stakes,
    OptionalLong settledHeight,
    Optional<Duration> stateAge,
    Optional<LightClient.WriterStatus> writer,
    Optional<BigInteger> payerBalance) {

  /** The kinds of problem. Later releases may add more. */
  public enum Cause {
    /** The node cannot read the inbox, refuses it, or cannot get its batches into blocks. */
    FOLLOWER_FAILING("deposits"),
    /**
     * The bridge refuses deposits, because no payer has confirmed the chain's first batch within 3
     * intervals.
     */
    BRIDGE_CLOSED("deposits"),
    /** A message is unconfirmed after the contract's window, so a bridge refuses deposits. */
    BRIDGE_OVERDUE("deposits"),
    /**
     * The light client has a state that this node's chain contradicts. This node's writer posts
     * nothing.
     */
    OTHER_CHAIN("settlement"),
    /**
     * The node cannot read or check the contracts' state, so other problems may go unseen. The
     * problems that it last found there stay listed.
     */
    CONTRACTS_UNREADABLE("settlement"),
    /** This node's payer cannot post states or confirm them. */
    WRITER_FAILING("settlement"),
    /**
     * The chain has grown, but the newest state is older than two heartbeats, or an hour without a
     * bridge. A stopped chain with a bridge is reported after an hour. A state always gets at least
     * 3 intervals.
     */
    LIGHT_CLIENT_STALE("settlement"),
    /**
     * No payer has made a withdrawal claimable within 10 minutes or the bridge's window, and at
     * least 3 intervals. On an EVM chain, any transaction counts as a possible withdrawal.
     */
    WITHDRAWALS_UNCONFIRMED("settlement"),
    /** The node cannot read the stake table, or refuses it. */
    STAKES_FAILING("stakes"),
    /** The application names a committee, which the extension {@code Members} overrides. */
    COMMITTEE_IGNORED("stakes"),
    /** The payer's balance does not cover a day at the current gas price. */
    PAYER_LOW("payer"),
    /**
     * The node signs no states, and after a forced rejoin nothing at all, because its chain may
     * lack settled blocks. It hides all other problems.
     */
    SIGNING_HELD("settlement"),
    /** The Ethereum key of this node or another member does not match its seat. */
    WRONG_KEY("settlement"),
    /**
     * A change of members waits, because too few members could sign the end of the epoch for L1.
     */
    CHANGE_HELD_BACK("stakes");

    private final String area;

    Cause(String area) {
      this.area = area;
    }

    /** Returns {@code deposits}, {@code settlement}, {@code stakes} or {@code payer}. */
    public String area() {
      return area;
    }
  }

  /** Copies the map. */
  public EthereumStatus {
    problems = Collections.unmodifiableMap(new TreeMap<>(problems));
  }

  /**
   * Returns this status as numbers, for {@code HotShotMeters.ofEthereum} or another metrics
   * library. Every status has the same names. Heights of the light client, its age and the balance
   * are NaN if they are empty here.
   *
   * @param now the time from which the age of the L1 position is computed
   */
  public Map<String, Double> metrics(Instant now) {
    return EthereumMetrics.of(this, now);
  }
}
