package io.hotshot4j.api;

import io.hotshot4j.api.app.DecidedBlock;
import io.hotshot4j.api.crypto.EquivocationProof;
import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.EpochHistory;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Proposer;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.api.types.Signature;
import io.hotshot4j.api.types.Transaction;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Flow;
import java.util.function.BiConsumer;

/** A running node. Thread-safe. */
public interface HotShotNode extends AutoCloseable {
  /**
   * Submits a transaction to the pool without blocking. The stage completes once the pool accepts
   * or rejects it, before it is decided. The stage fails if the node is not running, with a {@link
   * NodeRemovedException} if its key has been removed from the committee, with another {@link
   * NotAdmittedException} if it is an observer whose transactions the members do not take, a node
   * that is {@linkplain SigningHold barred from signing}, or a member that has no block of the last
   * 5 minutes and has not reached the others (in the first 30 s after a start, the stage waits for
   * them), or with a {@link TransactionRefusedException} if the application reports that it can
   * never be valid.
   *
   * <p>Honest nodes decide a submission at most once, and the pool ignores bytes that it holds or
   * remembers as decided. But a faulty leader can repeat a transaction, and so can a client that
   * submits old bytes again, so replay protection is the application's job.
   *
   * <p>The pool keeps an accepted transaction until it is decided, unless it comes to be
   * {@linkplain #isInDoubt in doubt}, or the application keeps failing on it and a {@linkplain
   * PoolLimits full pool} evicts it.
   */
  CompletionStage<SubmitResult> submit(Transaction transaction);

  /**
   * Submits transactions in order, and returns a stage for each, as {@link #submit} would. For many
   * transactions this is faster, because they are {@linkplain Transaction#hashAll hashed together}.
   */
  default List<CompletionStage<SubmitResult>> submitAll(List<Transaction> transactions) {
    return transactions.stream().map(this::submit).toList();
  }

  /**
   * Like {@link #submit}, for a transaction that the host accepted while this node was not running,
   * and that no node has had yet. A node that has been removed from the committee still accepts it
   * for 10 minutes after its last epoch has ended.
   */
  CompletionStage<SubmitResult> resubmit(Transaction transaction);

  /**
   * Like {@link #resubmit(Transaction)}, for a transaction that was submitted before, and must not
   * be decided twice. The stage fails with a {@link TransactionInDoubtException} if this node does
   * not remember all blocks above the checked height.
   *
   * @param checked a height up to which no block contains the transaction, such as a {@link
   *     #checkedHeight} after which it was still {@linkplain #isPending pending}
   */
  CompletionStage<SubmitResult> resubmit(Transaction transaction, BlockHeight checked);

  /**
   * Returns a height up to which no block contains a transaction that was submitted to this node
   * and is still pending. A host that stores pending transactions stores this height with them.
   */
  BlockHeight checkedHeight();

  /**
   * Submits a transaction without blocking and tracks it. The stage completes once the block that
   * contains it is final, durable and applied on this node. It completes immediately if the pool
   * does not accept the transaction or knows that it is already decided.
   *
   * <p>The stage fails in the same cases as {@link #submit}. It also fails if the application
   * rejects the pending transaction later, if a {@linkplain PoolLimits full pool} evicts it (both
   * with a {@link TransactionRefusedException}), or if the node stops first; other nodes may then
   * still decide it. A rejection can also mean that it was decided in a block whose payload this
   * node has yet to apply. The stage fails with a {@link TransactionInDoubtException} if the
   * transaction comes to be {@linkplain #isInDoubt in doubt}. If payloads are dispersed and
   * {@linkplain NodeOptions#retrieval retrieval} is off, the stage fails with an {@link
   * UnsupportedOperationException}.
   *
   * <p>At most 64 stages can wait for one transaction; further calls get {@link
   * SubmitResult#POOL_FULL}. Cancelling a stage frees its slot and leaves the transaction in the
   * pool. Dependent actions may run on the application thread and must not block.
   */
  CompletionStage<Receipt> submitForReceipt(Transaction transaction);

  /**
   * Removes a submitted transaction from this node's pool, and fails its receipts with a {@link
   * TransactionRefusedException}. It may still be decided, because other nodes can have copies.
   * Does nothing if it is not pending.
   */
  void withdraw(Transaction transaction);

  /** Returns whether a transaction is in this node's pool, which it leaves when it is decided. */
  boolean isPending(Hash transaction);

  /**
   * Returns whether this node has dropped a submitted transaction because it cannot tell whether it
   * is decided. That happens if the transaction had left the node, and the node then skips blocks
   * with a snapshot or gives up a dispersed payload. The node logs the hash, and remembers at least
   * a full pool of such transactions until it stops.
   */
  boolean isInDoubt(Hash transaction);

  /**
   * Returns the node's event stream, which is numbered and lossy (see {@link NodeEvent}). Each of
   * up to 64 subscribers is called on its own thread, one call at a time, and cannot delay the node
   * or other subscribers. {@code onComplete} is called on the thread that stops the node.
   */
  Flow.Publisher<NodeEvent> events();

  /** Returns the node's current status. */
  NodeStatus status();

  /**
   * Returns whether the node is fit to serve clients. It is ready if it is running, is not waiting
   * to learn when it may sign (rejoining), reaches a quorum, has learned how far the network is,
   * and its application agrees with the chain and is close to that height. A ready node is behind
   * once its application trails by more than 8 blocks and more than 3 s. Does not block, and need
   * not be called regularly.
   *
   * <p>It is {@linkplain NodeReadiness.Reason#STALLED stalled} while a callback of the application
   * has taken longer than half of the view timeout, or 10 s if that is more, and while a block has
   * been due for somewhat longer than that. An idle network is ready while it decides its idle
   * blocks. The application can {@linkplain io.hotshot4j.api.app.Application#unreadyReason add a
   * reason}.
   */
  NodeReadiness readiness();

  /**
   * Returns whether this member is fetching older blocks that it must retain but skipped by
   * starting from a peer's snapshot, so that {@link #decided} is about to return older blocks.
   * Fetching begins before the application restores the snapshot. The result is false while the
   * member has been disconnected for more than five seconds. Missing blocks may still arrive after
   * it has become false, even those that the member has given up on. Does not block.
   */
  boolean isFetchingHistory();

  /** Returns the unfinished joint recovery in which this node takes part, if any. */
  Optional<RecoveryPlan> recovery();

  /** Returns the other members of the current epoch that the transport reports as absent. */
  Set<PublicKey> unreachableMembers();

  /**
   * Returns the decided block at a height, or empty if it is undecided or pruned. If payloads are
   * dispersed, the result is also empty unless this node has the payload. The node then retrieves
   * it, unless retrieval is off. From protocol version 3 on, a block has the empty payload once its
   * erasure-coded shares have proven that no payload matches its header.
   *
   * @throws java.io.UncheckedIOException if the storage cannot read the block
   */
  Optional<DecidedBlock> decided(BlockHeight height);

  /**
   * Returns the member that proposed a block of this network, such as a {@linkplain #decided
   * decided} one.
   *
   * @throws IllegalArgumentException for the genesis block, which has no proposer, or for a block
   *     of an epoch that this node has not reached
   */
  Proposer proposer(Block block);

  /**
   * Returns this member's erasure-coded share of a decided block's dispersed payload. A member that
   * stores the full payload computes its share from it. An empty payload has no shares.
   *
   * @throws java.io.UncheckedIOException if the storage cannot read the block
   */
  Optional<PayloadShare> share(BlockHeight height);

  /** Returns the node's current epoch, and the change of members or version that is due, if any. */
  EpochStatus epochStatus();

  /**
   * Returns why this node's epoch and applied state may be older than the network's, as a clause
   * for operators. It is empty if the node has caught up with a quorum of the latest members that
   * it knows. A member that has been restored from a backup counts as caught up only once it has
   * rejoined, that is, may sign again. Unlike {@link #readiness}, this ignores whether blocks are
   * being decided.
   *
   * <p>Does not block. The node may have to ask the members first, so call it again for their
   * answers.
   */
  Optional<String> staleReason();

  /**
   * Returns the committees and last blocks of all epochs that this node knows. The result stays
   * current.
   */
  EpochHistory epochs();

  /**
   * Makes an idle network decide another block soon, as a pending transaction would. Use it if the
   * application has something to put into a block, such as transactions of its own pool. Does not
   * block, and has no effect on an observer. To keep blocks coming until this member has led, call
   * it after each decided block, but only while the next block could take something. Otherwise the
   * network decides empty blocks at full speed.
   */
  void requestBlock();

  /**
   * Takes a snapshot now, whatever the {@linkplain NodeOptions#snapshotEvery interval}, and even if
   * the network has halted. Does not block. The stage completes on the application thread with the
   * snapshot's height, once peers can fetch it. Calls share a pending request. The stage fails if
   * the snapshot does, if the node stops, and if the node lacks support for snapshots or has a DA
   * committee.
   */
  CompletionStage<BlockHeight> takeSnapshot();

  /**
   * Returns the first equivocation proof that this node has found for each member and epoch since
   * its start, oldest first. A {@link NodeEvent.Equivocation} event follows each proof. Unlike that
   * event, a proof is never dropped.
   */
  List<EquivocationProof> equivocations();

  /**
   * Opens a channel for the application's own messages, until the node stops. Earlier messages are
   * lost.
   *
   * <p>Each member may send at the given rate, and so may all observers that are allowed to submit
   * transactions, together. A message counts as 256 bytes more than its length. Messages are
   * dropped above that rate, and while 4,096 of a sender wait for the receiver.
   *
   * @param number 0 to 255
   * @param bytesPerSecond 1 KiB to 1 GiB, and the same on all nodes. Consensus uses the same links,
   *     so stay well below their capacity
   * @param receiver gets the sender and the message. A relay can claim any sender, so {@linkplain
   *     #sign sign} what must be authentic. It has its own thread, and exceptions are reported
   * @throws IllegalStateException if the channel is open already
   */
  MessageChannel openChannel(int number, int bytesPerSecond, BiConsumer<PublicKey, Bytes> receiver);

  /**
   * Signs {@link io.hotshot4j.api.types.Statement#application data of the application} with this
   * node's key, without blocking. The signer gets one such request at a time, on a separate thread,
   * and only while no consensus statement is waiting. The stage fails if the signer does, if 1,024
   * requests are waiting, or if the node stops.
   */
  CompletionStage<Signature> sign(String purpose, Bytes data);

  /**
   * Reports the durations of this node's steps, such as building and validating, and the members'
   * votes to a listener until the node stops. Without a listener or a JFR recording, nothing is
   * timed.
   */
  void addStepListener(StepListener listener);

  /** Returns a stage that completes normally when the node has stopped, even after a failure. */
  CompletionStage<Termination> termination();

  /**
   * Stops the node. Idempotent and callable from any thread. Returns once the last callback has
   * returned and the node's threads have ended; waits at most 1 s for actions that depend on {@link
   * #termination}. If called from a callback, it returns immediately and the node then stops.
   *
   * <p>A callback that blocks is interrupted and abandoned after at most 5 s, and the node ignores
   * its result. Other code that blocks the shutdown, such as a storage's {@code close} or a
   * subscriber's {@code onComplete}, is abandoned after 10 s. The log shows the stack in each case.
   */
  @Override
  void close();
}
