package io.hotshot4j.api;

/**
 * Whether a node is fit to serve clients at one point in time and, if it is not, why.
 *
 * <p>A node knows the network's progress once it has heard from members that hold a third of the
 * stake or form a quorum with it. The height comes from certificates, so a lying member cannot make
 * others unready. The node is catching up once it trails by more than 8 blocks and 3 s, until it is
 * within 4 blocks or 1 s. It is also catching up if it has lacked the highest certified block and
 * decided nothing for 60 s.
 *
 * <p>The limit for a stall is half the view timeout, and at least 10 s. It applies to a callback
 * that blocks, or whose stage is incomplete while no later one completes. For a streamed restore,
 * it counts from the last chunk.
 *
 * <p>If nothing is decided despite a block period, a transaction, a requested block or an epoch
 * change for which the members are ready, or the DA committee has no quorum, the limit grows by 3 s
 * and two block periods per tolerated fault, and by three times the propose delay and the last
 * build and validation. While the network is idle or an epoch change waits, the limit grows by
 * another 3 view timeouts, and one per tolerated fault. An idle observer takes the view timeout to
 * be 1 h until more views have failed than faults are tolerated. Skipped transactions, a shrinking
 * backlog and an idle application that rejects empty blocks do not count as a stall.
 */
public interface NodeReadiness {

  /** The reason for the answer. Later releases may add reasons for not being ready. */
  enum Reason {
    /** The node is ready. */
    READY,
    /** The node is stopping, has stopped or has failed. */
    NOT_RUNNING,
    /**
     * The member has no record of what it has signed (its safety record) and may not sign yet; see
     * {@link NodeStatus#rejoining}.
     */
    REJOINING,
    /** The reachable members do not hold a quorum of the stake. */
    NOT_CONNECTED,
    /** The node has just started or reconnected, and does not know how far the network is. */
    PROGRESS_UNKNOWN,
    /**
     * The application is too far behind the network, or the members have pruned the blocks that the
     * node needs next.
     */
    CATCHING_UP,
    /** The application disagrees with the last certified block that it validated. */
    STATE_UNCONFIRMED,
    /** The network has moved to a protocol version that needs a newer release. */
    VERSION_UNKNOWN,

    /**
     * The state machine's state differs from the network's, and the node has stopped. {@link
     * HotShotNode#readiness} reports {@link #NOT_RUNNING} in this case.
     */
    DIVERGED,

    /**
     * A callback of the application is overdue, fails even for a block without transactions, or has
     * failed on all new transactions for 30 s; a block is overdue; or the storage has {@linkplain
     * io.hotshot4j.api.storage.ConsensusStorage#lostFiles lost its files}.
     */
    STALLED,

    /**
     * The application {@linkplain io.hotshot4j.api.app.Application#unreadyReason reports} that it
     * is not ready.
     */
    APPLICATION_NOT_READY,
    /**
     * A {@link SigningHold} keeps the node from signing, as its chain may lack blocks that have
     * already been posted to L1.
     */
    HELD,

    /**
     * The member has lost its storage or continues from a peer's snapshot, and is retrieving the
     * blocks, payloads or shares that it must keep. It votes meanwhile.
     */
    RETRIEVING,

    /**
     * The node's key has been removed from the committee, so it accepts no transactions. It is
     * otherwise ready, and still follows the chain.
     */
    REMOVED
  }

  /** Returns why the node is or is not ready, in machine-readable form. */
  Reason reason();

  /** Returns a description for operators. Its wording may change between releases. */
  String detail();

  /** Returns whether the node is ready. */
  default boolean isReady() {
    return reason() == Reason.READY;
  }

  /** Returns an answer with this reason and description. */
  static NodeReadiness of(Reason reason, String detail) {
    return new DefaultNodeReadiness(reason, detail);
  }

  /**
   * Returns the readiness derived from a status alone: the node is ready if it is running, is not
   * waiting to learn when it may sign (rejoining), and is connected. This ignores lag, so prefer
   * {@link HotShotNode#readiness}.
   */
  static NodeReadiness ignoringLag(NodeStatus status) {
    return DefaultNodeReadiness.ignoringLag(status);
  }
}
