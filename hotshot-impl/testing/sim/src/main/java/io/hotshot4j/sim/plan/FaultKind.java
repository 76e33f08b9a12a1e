package io.hotshot4j.sim.plan;

/** The faults that can be injected. The seed determines which are enabled, and how intense. */
public enum FaultKind {
  // ---------------------------------------------------------------- network

  /** A message is lost (N-01). */
  LOSS,
  /** A link drops nearly all messages for a while (N-01). */
  BURST_LOSS,
  /** A message takes far longer than usual (N-02). */
  DELAY,
  /** A message is overtaken by later ones (N-03). */
  REORDER,
  /** A message arrives twice (N-04). */
  DUPLICATION,
  /** The network splits into two parts (N-05). */
  PARTITION,
  /** A node can send but not receive, or the reverse (N-06). */
  ONE_WAY_PARTITION,
  /** Single links are cut, so that A reaches B and B reaches C, but A does not reach C (N-06). */
  BROKEN_LINKS,
  /** All messages of one type to one node are lost for a while. */
  SELECTIVE_LOSS,
  /** All links of a node are slow for a while (N-08). */
  SLOW_NODE,
  /** A single link is slow for a while (N-08). */
  SLOW_LINK,
  /** Nodes' messages are held back, node by node, and released in a different order (N-18). */
  SWIZZLE_CLOG,

  // ---------------------------------------------------------------- nodes

  /** A node crashes between two effects and restarts (C-01, C-02). */
  CRASH,
  /** A crash loses writes that were not synced yet (C-03). */
  LOST_TAIL,
  /** A crash leaves the last write incomplete, which the checksum detects (C-04). */
  TORN_TAIL,
  /** A record is corrupted, and the node refuses to start (C-05). */
  CORRUPT_RECORD,
  /** A sync fails, which is fatal: the node stops at once (C-07). */
  FAILED_SYNC,
  /** The disk is full: the node stops, and restarts when there is free space (C-08). */
  DISK_FULL,
  /** A disk is slow, and its member may stand back. Some members always claim to be slow. */
  SLOW_DISK,
  /** A process is suspended for a while and then resumes (N-17). */
  PAUSE,
  /** A node is wrongly notified that a peer is offline or online. */
  WRONG_PRESENCE,
  /** The clocks of the nodes run at different speeds (N-16). */
  CLOCK_DRIFT,
  /** A wall clock jumps by up to an hour in either direction (N-16). */
  CLOCK_JUMP,

  // ---------------------------------------------------------------- disks that lie count as
  // Byzantine

  /** A disk acknowledges a sync without making the writes durable (C-07). */
  LYING_SYNC,
  /** A node restarts with an older copy of its disk (C-11). */
  ROLLBACK,
  /** A disk returns a different block from the one requested. */
  MISDIRECTED_READ,

  // ---------------------------------------------------------------- Byzantine members

  /** A Byzantine leader proposes two blocks in one view (B-01). */
  EQUIVOCATION,
  /** A Byzantine leader sends different payloads for one header (B-02). */
  PAYLOAD_EQUIVOCATION,
  /** A Byzantine leader sends a payload that does not match its commitment (B-02, B-33). */
  BAD_PAYLOAD,
  /** A Byzantine member sends a message to only some members (B-39). */
  SELECTIVE_SEND,
  /** A Byzantine member withholds its vote (B-06). */
  WITHHELD_VOTE,
  /** A Byzantine member forms a certificate and sends it late or to few members (B-07, B-08). */
  WITHHELD_CERTIFICATE,
  /** A Byzantine member sends an old certificate (B-13). */
  STALE_CERTIFICATE,
  /** A Byzantine member sends an invalid certificate (B-17, B-18, B-19, B-22). */
  FORGED_CERTIFICATE,
  /** A Byzantine member puts a bad signature into an otherwise valid message (B-11, B-30). */
  BAD_SIGNATURE,
  /** The network drops messages so that only the adversary can form a view's certificate. */
  AMBUSH,
  /** A Byzantine leader extends an older leaf than it should (B-09). */
  STALE_JUSTIFICATION,
  /** A Byzantine leader puts a wrong view or height into its leaf (B-16). */
  FALSE_LEAF_VIEW,
  /** A Byzantine leader proposes a block that the application rejects (B-33). */
  INVALID_BLOCK,
  /** A Byzantine leader proposes as late as it can without losing its view (B-42). */
  SLOW_LEADER,
  /** A Byzantine member proposes in a view that it does not lead (B-11). */
  USURPATION,
  /** A Byzantine member votes for two leaves of one view (B-03). */
  CONFLICTING_VOTE,
  /** A Byzantine member signs two timeouts of one view. */
  CONFLICTING_TIMEOUT,
  /** A Byzantine member sends forged votes of other members ahead of the real ones (B-30). */
  BOGUS_FIRST_VOTE,
  /** A Byzantine member sends messages for far future views, up to the maximum (B-14, B-15). */
  FLOOD,
  /** A Byzantine member replays earlier messages of other members (B-29). */
  REPLAY,
  /** A Byzantine member replays messages that the same keys signed in another network (B-25). */
  FOREIGN_REPLAY,
  /** A Byzantine member answers a request with wrong data (B-41). */
  POISONED_ANSWER,
  /** A Byzantine member never answers a request (B-40). */
  UNANSWERED_REQUEST,
  /** A Byzantine member requests blocks continuously (B-40). */
  REQUEST_STORM,

  // ---------------------------------------------------------------- of honest members again
  // Last, so that what a seed draws for the kinds above stays as it was.

  /** Each node wrongly sees one peer as offline, even after all other faults have ended. */
  STUCK_PRESENCE,
  /** A node restarts with an empty disk and rejoins (C-12). */
  WIPED_DISK,

  // ---------------------------------------------------------------- where payloads are dispersed

  /** A Byzantine leader withholds its payload from part of the DA committee (B-36). */
  WITHHELD_PAYLOAD,
  /** A Byzantine leader withholds the shares of some members (B-37). */
  WITHHELD_SHARE,
  /** A Byzantine leader sends a member an invalid share (B-37). */
  INVALID_SHARE,
  /** A Byzantine leader commits to shares that do not encode its payload (B-37). */
  VID_MISMATCH,
  /** A Byzantine member withholds its DA vote. */
  WITHHELD_DA_VOTE,
  /** A Byzantine member sends DA votes for two payloads in one view (B-04). */
  CONFLICTING_DA_VOTE,
  /** A Byzantine member sends an invalid DA certificate (B-38). */
  FORGED_DA_CERTIFICATE,
  /** A Byzantine member sends the DA certificate of another view (B-38). */
  DA_CERTIFICATE_REPLAY,

  // ---------------------------------------------------------------- where members change
  /**
   * An epoch ends, and the next has other members, stakes, order or protocol version. This kind and
   * the following ones occur only {@linkplain SimConfig#withChanges on request}.
   */
  EPOCH_END,
  /** No member of an epoch is a member of the next one. */
  TOTAL_REPLACEMENT,
  /** The next epoch has a higher protocol version. */
  PROTOCOL_UPGRADE,
  /** A former member shuts down permanently as soon as it may. */
  DEPARTURE,
  /** A Byzantine member uses certificates, votes or timeouts of the previous epoch. */
  OLD_EPOCH_REPLAY,
  /** A Byzantine leader proposes a block with content above an ending or a closing block. */
  CONTENT_ABOVE_END,
  /** A Byzantine leader proposes a closing block where the epoch is not ending. */
  FALSE_CLOSING_BLOCK,
  /** A Byzantine leader proposes an ending block of its own, whether or not a change is due. */
  RIVAL_ENDING_BLOCK,
  /** A Byzantine leader proposes an ending block with a committee that is not the named one. */
  FALSE_COMMITTEE,
  /** A Byzantine member knows the end of an epoch and sends it to one node at most. */
  WITHHELD_END,
  /** A Byzantine member sends an end whose block is not final. */
  FORGED_END,

  // ---------------------------------------------------------------- in protocol version 2

  /**
   * The genesis names version 2. This occurs only {@linkplain SimConfig#withProtocolVersion on
   * request}.
   */
  VERSION_2_GENESIS,
  /** An honest node decides a block by a commit certificate. This is counted, not injected. */
  COMMIT_DECISION,
  /** A replica starts with commit votes turned off. */
  COMMIT_VOTES_OFF,
  /** A Byzantine member withholds its commit vote. */
  WITHHELD_COMMIT_VOTE,
  /** A Byzantine member sends its commit vote to only some nodes. */
  SPLIT_COMMIT_VOTE,
  /** A Byzantine member sends commit votes for two leaves of one view. */
  CONFLICTING_COMMIT_VOTE,
  /** A Byzantine member forges a commit vote, or passes one kind of vote off as the other. */
  FORGED_COMMIT_VOTE,
  /** A Byzantine member forms a commit certificate and shows it to one node. */
  PRIVATE_COMMIT_PROOF,
  /** A Byzantine member passes one form of commit proof off as the other. */
  SWAPPED_PROOF_FORM,

  // ---------------------------------------------------------------- where limits rise
  /**
   * The genesis has small limits, and most ends raise them. This kind and the following ones occur
   * only {@linkplain SimConfig#withRaises on request}.
   */
  SMALL_LIMITS,
  /** A Byzantine leader proposes a block that is just within its epoch's limits, or just above. */
  BLOCK_AT_LIMIT,
  /** A Byzantine leader proposes a block that only the next epoch's limits allow. */
  EARLY_LIMITS,
  /** A Byzantine leader proposes an end with limits that are lower, too high or not named. */
  FALSE_LIMITS,
  /** A Byzantine leader proposes the end that is due, without its raise. */
  DROPPED_RAISE;

  /** Returns whether this fault requires a member that counts as Byzantine. */
  public boolean isByzantine() {
    if (isAboutLimits()) {
      return this != SMALL_LIMITS;
    }
    if (isAboutCommitVotes()) {
      return compareTo(WITHHELD_COMMIT_VOTE) >= 0;
    }
    return isAboutEpochs()
        ? compareTo(OLD_EPOCH_REPLAY) >= 0
        : compareTo(LYING_SYNC) >= 0 && this != STUCK_PRESENCE && this != WIPED_DISK;
  }

  /** Returns whether this kind occurs only in a run that changes members. */
  public boolean isAboutEpochs() {
    return compareTo(EPOCH_END) >= 0 && compareTo(VERSION_2_GENESIS) < 0;
  }

  /** Returns whether this kind occurs only in a run that reaches protocol version 2. */
  public boolean isAboutCommitVotes() {
    return compareTo(VERSION_2_GENESIS) >= 0 && !isAboutLimits();
  }

  /** Returns whether this kind occurs only in a run that raises the limits. */
  public boolean isAboutLimits() {
    return compareTo(SMALL_LIMITS) >= 0;
  }
}
