package io.hotshot4j.api;

import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.api.types.View;
import java.util.Optional;

/**
 * The status of a node at one point in time.
 *
 * @param state the lifecycle state
 * @param role the current role
 * @param view the current view
 * @param leader the leader of that view
 * @param highQcView the view of the highest known quorum certificate
 * @param decidedView the view of the last decided block
 * @param decidedHeight the height of the last decided block
 * @param decidedLeaf the commitment of the last decided leaf
 * @param appliedHeight the height of the last block that the application has applied
 * @param peersPresent the number of peers that the transport reports as reachable
 * @param poolTransactions the number of transactions in the pool
 * @param poolBytes their total size in bytes
 * @param consecutiveTimeouts the number of views that timed out since the last decide
 * @param viewsTimedOut the number of views in which this node timed out since it started
 * @param framesRejected the number of inbound frames that were malformed, invalid or over a limit
 * @param lastRejection a description of the last rejected frame
 * @param rejoining the progress of a member that lacks the record of what it has signed; empty once
 *     it may sign again
 * @param connected whether the reachable members, including this node, hold a quorum of the stake;
 *     this does not imply that blocks are being decided
 * @param connectionProblem why the transport cannot reach the network, if known: for example, a
 *     server is unreachable or another process uses the same key
 * @param certifiedHeight the height of the highest known certified block, decided or not; a lower
 *     bound for the network's progress
 * @param waitingTransactions the number of pool transactions waiting to be decided, excluding those
 *     that the application left out of a block that ended up empty
 * @param gaveUp whether this member has already timed out in the current view
 */
public record NodeStatus(
    NodeState state,
    Role role,
    View view,
    PublicKey leader,
    View highQcView,
    View decidedView,
    BlockHeight decidedHeight,
    Hash decidedLeaf,
    BlockHeight appliedHeight,
    int peersPresent,
    int poolTransactions,
    long poolBytes,
    int consecutiveTimeouts,
    long viewsTimedOut,
    long framesRejected,
    Optional<String> lastRejection,
    Optional<Rejoining> rejoining,
    boolean connected,
    Optional<String> connectionProblem,
    BlockHeight certifiedHeight,
    int waitingTransactions,
    boolean gaveUp) {}
