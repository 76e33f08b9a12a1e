package io.hotshot4j.api.app;

import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.BlockLimits;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.EpochHistory;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Payload;
import io.hotshot4j.api.types.ProposerSchedule;
import io.hotshot4j.api.types.Transaction;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.NullUnmarked;

/**
 * Builds, validates and applies the blocks of a chain. Two methods are required: {@link #validate}
 * checks a proposed block, and {@link #onDecide} applies a final one. The others are optional:
 *
 * <ul>
 *   <li>Building blocks: {@link #build(BuildContext, BlockStamp) build}, {@link #commit}.
 *   <li>Admitting transactions: {@link #objectionTo}, {@link #objectionToPending}, {@link
 *       #quotaKey}, {@link #screening}.
 *   <li>Durable state: {@link #onStart}, {@link #stateCommitmentAtStart}, {@link #durableHeight},
 *       {@link #oldestNeededBlock}. See also {@link DurableApplication}.
 *   <li>Epochs: {@link #setProposerSchedule}, {@link #setEpochHistory}, {@link #committee}, {@link
 *       #limits}.
 *   <li>Slow blocks: {@link #validateForVote}, {@link #validationSpread}.
 *   <li>Health: {@link #unreadyReason}.
 * </ul>
 *
 * <p>The package documentation defines threading and rules A1 to A7.
 *
 * <h2 id="failures">Failures</h2>
 *
 * <p>A call fails if it throws an exception or a {@link StackOverflowError}, returns null, or its
 * stage fails. So does a call that builds, validates or checks transactions if it throws a {@link
 * LinkageError}, an {@link AssertionError}, or an {@link OutOfMemoryError} that leaves the heap
 * with room. Any other {@link Error} may stop the node.
 *
 * <ul>
 *   <li><b>A draft (a block being built) fails</b> if {@code build} or {@code commit} fails, if it
 *       is too large or too late, if this node's {@code validate} rejects it or fails on it, or if
 *       the members disagree on it. The leader then calls {@code build} with parts of its
 *       transactions, in this view and later ones, and proposes the last draft that has succeeded.
 *       The node controls only the transactions in {@link BuildContext#pending} and those that
 *       {@link BlockStamp#withoutUndecided} returns.
 *   <li><b>A transaction that fails alone</b>, or that {@code build} {@linkplain
 *       BlockStamp#reportFailure reports}, is set aside and tried again at growing intervals. If it
 *       fails again after others have succeeded, the log names it as skipped, and a full pool may
 *       evict it.
 *   <li><b>If all transactions fail</b>, none is skipped. The node is not ready, at once if a draft
 *       without transactions fails too, and otherwise after 30 s.
 *   <li><b>If {@code validate} fails on a proposal</b>, the node reports that and does not vote.
 *   <li><b>If a check of one transaction fails</b>, the node goes on: {@code objectionTo} and
 *       {@code quotaKey} keep it out of the pool, and {@code objectionToPending} leaves it in.
 *   <li><b>If {@code onDecide}, {@code onStart} or {@code oldestNeededBlock} fails</b>, the node
 *       stops, because it cannot know the application's state.
 * </ul>
 *
 * <h2>Wrappers</h2>
 *
 * <p>An application that wraps another must forward the optional methods too, including {@code
 * setProposerSchedule}, {@code build(context, stamp)} and {@code unreadyReason}. Only one that
 * rebuilds state of its own from the blocks must not forward {@code durableHeight}.
 */
public interface Application {
  /**
   * Provides the schedule that names the proposer of any block. Keep it if your state depends on
   * proposers, and call {@link ProposerSchedule#proposer} wherever you are given a block. Called
   * once, before every other method, on the thread that starts the node.
   */
  default void setProposerSchedule(ProposerSchedule proposers) {}

  /**
   * Provides the committees of all epochs that the node knows. Keep it if your state depends on the
   * members. Look up only the epoch of a block that you are given, because the history may be ahead
   * of the application. Called once, right after {@link #setProposerSchedule}.
   */
  default void setEpochHistory(EpochHistory epochs) {}

  /**
   * Returns the committee that should run the network after a block, or empty, the default, for no
   * change. It must be a deterministic function of the state (application rule A7). While the
   * result differs from the current committee in keys, stakes or order, a change is due. The engine
   * ends the epoch once the old and new members are ready, with a block whose header has an
   * {@linkplain io.hotshot4j.api.types.BlockHeader#end end}.
   *
   * <p>Called on the application thread: after each applied block and at startup, with a state
   * whose reference is null, and with the parent state of blocks that are built or validated. If it
   * throws or names an impossible committee, the node reports that and nothing changes.
   *
   * @param after the state after a block
   */
  default Optional<Committee> committee(StateRef after) {
    return Optional.empty();
  }

  /**
   * Returns the limits that blocks should have after a block, or empty, the default, for no change.
   * It must be a deterministic function of the state (application rule A7), and is called wherever
   * {@link #committee} is. While the result is above the current limits, a raise is due. The engine
   * ends the epoch with it once every member of the next committee is ready, however long that
   * takes. A change of the committee does not wait for that, so keep naming the limits until they
   * are {@linkplain io.hotshot4j.api.types.Membership#limits in force}.
   *
   * <p>If the limits are {@linkplain io.hotshot4j.api.types.Membership#objectionToLimits
   * impossible}, the node reports that and keeps the current ones. If the call throws, the node
   * reports that and nothing changes.
   *
   * @param after the state after a block
   */
  default Optional<BlockLimits> limits(StateRef after) {
    return Optional.empty();
  }

  /**
   * Returns the height at which the application resumes; all higher blocks are then passed to
   * {@link #onDecide}, so that each takes effect exactly once (application rule A4). This call
   * precedes every call about a block, except that a snapshot may be restored first. It is repeated
   * if the stored snapshot turns out to be damaged and another one is restored.
   *
   * @param lastDecided the highest decided height in the node's storage
   * @return the highest height whose effects the application has kept, at most {@code lastDecided}
   */
  default BlockHeight onStart(BlockHeight lastDecided) {
    return BlockHeight.GENESIS;
  }

  /**
   * Returns the commitment to the state that the application holds, or empty, the default, if it
   * cannot tell. Called once at startup on the application thread, after {@link #onStart} and any
   * snapshot restore, and before the first block. Derive it from the stored state itself: a copy of
   * the value in a block header would hide damage.
   *
   * <p>The node refuses to start with a {@link io.hotshot4j.api.DivergenceException} unless it
   * equals the state commitment of the block at which the application resumes, or of the next
   * block, which a crash may have left applied already (application rule A4). At height 0 that is
   * the genesis's initial state, if the genesis declares one.
   */
  default Optional<Hash> stateCommitmentAtStart() {
    return Optional.empty();
  }

  /**
   * Returns why this node should not serve clients at present, or empty, the default, if the
   * application knows of no reason. Name the cause and the remedy. The text appears in {@link
   * io.hotshot4j.api.HotShotNode#readiness}, and has no effect on consensus.
   *
   * <p>Called twice a second once the node has started, on a thread of its own and concurrently
   * with the other methods. If it throws, the node is not ready. While it blocks, its last answer
   * stands until the call is overdue.
   */
  default Optional<String> unreadyReason() {
    return Optional.empty();
  }

  /**
   * Returns the height that {@link #onStart} would return after a power failure now, or empty, the
   * default, if the state does not survive a restart. Without snapshots, the node prunes no block
   * at or above it.
   *
   * <p>Called only if the node prunes and has no snapshot interval. The first call precedes {@link
   * #onStart}, on the thread that starts the node, and tells only whether the result is empty.
   * Later calls run on the application thread between two blocks, when the retention has passed the
   * last result, and take at most 1% of that thread's time. If one fails, the node keeps its
   * blocks.
   */
  default Optional<BlockHeight> durableHeight() {
    return Optional.empty();
  }

  /**
   * Returns the lowest height that the application may still read from the node's log, or empty,
   * the default, if it needs no block once {@link #onDecide} has completed. The node prunes no
   * block at or above it, whatever {@link io.hotshot4j.api.NodeOptions#retainedBlocks} allows. If
   * it is at or below the stored snapshot, an application without state gets all blocks at a start,
   * as long as the log has them, instead of that snapshot.
   *
   * <p>Called before the log is pruned, and at a start, possibly before {@link #onStart}. It runs
   * concurrently with the other methods, and must not block, because consensus waits for it.
   */
  default Optional<BlockHeight> oldestNeededBlock() {
    return Optional.empty();
  }

  /**
   * Returns the commitment to a payload. This must be a pure function that gives the same result on
   * every member. It is called concurrently. Payloads that differ in their transactions or in their
   * order must have different commitments. It must accept any transactions.
   */
  default Hash commit(Payload payload) {
    return payload.merkleRoot();
  }

  /**
   * Returns the key of the pool quota that a submitted transaction counts against, such as a sender
   * or namespace. Transactions with the same key may occupy at most 3 times the pool's remaining
   * capacity, so one sender cannot fill the pool. Key 0, the default, has no quota and is subject
   * only to the overall pool limits.
   *
   * <p>This must be a fast, pure function. It receives unvalidated transactions and runs on the
   * submitting thread; exceptions propagate to the submitter.
   */
  default long quotaKey(Transaction transaction) {
    return 0;
  }

  /**
   * Returns the reason why a transaction can never be valid, or empty to admit it to the pool.
   * Called for submitted transactions and, without {@link #screening}, for forwarded ones. A
   * submitter receives the reason in a {@link io.hotshot4j.api.TransactionRefusedException}. The
   * default admits every transaction.
   *
   * <p>Reject only transactions that stay invalid whatever is decided next (application rule A6:
   * rejections are permanent), such as those with a malformed encoding, a bad signature or a used
   * nonce. Admit a transaction with insufficient funds or a future nonce: it may become valid, and
   * waits in the pool until then.
   *
   * <p>Called after {@link #onStart}, by several threads and concurrently with {@link #onDecide},
   * so access to the state must be thread-safe. It must be fast, since it delays submissions and
   * messages. If it throws, the transaction is not admitted and the submitter gets the exception.
   */
  default Optional<String> objectionTo(Transaction transaction) {
    return Optional.empty();
  }

  /**
   * Returns the reason why a pending transaction that a leader left out of its block can never be
   * valid, or empty to keep it. A rejected transaction is removed from the pool permanently, and
   * clients waiting for a receipt get the reason. Otherwise it is checked again after each decided
   * block. The default calls {@link #objectionTo}; override it to skip checks that cannot change,
   * such as signatures.
   *
   * <p>Called on the application thread. Use the state after the last decided block, never that of
   * an undecided block.
   */
  default Optional<String> objectionToPending(Transaction transaction) {
    return objectionTo(transaction);
  }

  /**
   * Returns the checks that the node should run on separate threads, or empty, the default, if
   * {@link #objectionTo} and {@link #validate} are enough. Called while the node starts, on the
   * thread that starts it.
   */
  default Optional<Screening> screening() {
    return Optional.empty();
  }

  /**
   * Builds a block whose state depends on its timestamp or proposer, or whose transactions come
   * from the application's {@linkplain BlockStamp#withoutUndecided own pool}. The node calls only
   * this method; the default calls {@link #build(BuildContext)}, which describes the contract.
   *
   * @param stamp the timestamp, the proposer, and what the node knows of the ancestors
   */
  default CompletionStage<BlockDraft> build(BuildContext context, BlockStamp stamp) {
    return build(context);
  }

  /**
   * Builds a block; called only on the leader, and several times in a view after a <a
   * href="#failures">failure</a>. The default takes all pending transactions and leaves the state
   * commitment to {@link #validate}, as {@link BlockDraft#of} describes. An empty block that
   * replaces a draft gets its commitment in the same way. If the application rejects it, the view
   * is skipped.
   *
   * <p>The node passes in all pending transactions that fit, unless a draft has failed or has come
   * close to its deadline. The draft must stay within {@link BuildContext#maxTransactions} and
   * {@link BuildContext#maxPayloadBytes}, which the pending transactions alone may reach. Leave out
   * pending transactions that {@link #objectionTo} or {@link #objectionToPending} rejects, because
   * they are invalid in every later block, and a built block must pass validation (application
   * rules A6 and A3).
   *
   * <p>Transactions that it leaves out move to the back of the queue and are offered again until
   * they are {@linkplain #objectionToPending rejected}. If they resulted in an empty block, they do
   * not trigger another block until other transactions have been decided.
   *
   * <p>The empty block that replaces a failed or late draft is validated only once it is needed. A
   * build that blocks the application thread past its deadline therefore delays the view, and can
   * make it fail. For the 64 builds after such a delay, and for its very first build, the leader
   * validates the empty block beforehand.
   */
  default CompletionStage<BlockDraft> build(BuildContext context) {
    return CompletableFuture.completedStage(
        BlockDraft.of(Payload.of(context.pending()), context.parentState()));
  }

  /**
   * Validates a proposed block, as a deterministic function of the block and its parent's state
   * (application rule A1). If this <a href="#failures">fails</a> and the block is certified all the
   * same, the node retries after 1, 2, 4 ... 32 s, unless the block is decided in the meantime.
   *
   * <p>Also called, on members and observers, right before {@link #onDecide} for a decided block
   * that this node has not accepted; if that call fails or its stage takes over 10 s, the block is
   * applied unchecked. If the application rejects a certified block or computes another commitment
   * for it, the node stops with a {@link io.hotshot4j.api.DivergenceException}.
   *
   * <p>Return the state that results from the block, and leave it to the node to compare its
   * commitment with the header's. A leader may call this method before it proposes a block, to
   * {@linkplain BlockDraft#of find that commitment}, or for a while after a validation has failed.
   * The verdict must therefore not depend on the block's hash or on the state commitment in its
   * header. Reject a malformed block instead of failing.
   */
  CompletionStage<Verdict> validate(ProposedBlock block);

  /**
   * Validates a proposal that has no certificate yet, so that this member can vote for it. The
   * default calls {@link #validate}.
   *
   * <p>Override it to abandon a block that takes far longer than an honest leader's, by failing the
   * stage. That only withholds this member's vote: if the block is certified all the same, it is
   * passed to {@link #validate}, which must run to the end. Allow more time after {@linkplain
   * VoteContext#failedViews failed views}, so that slow honest blocks are decided. A verdict must
   * be the one that {@link #validate} gives (application rule A1: validation is deterministic). If
   * payloads are dispersed, it is called only for those that the application {@linkplain
   * DispersedApplication#needsPayload asks for}.
   */
  default CompletionStage<Verdict> validateForVote(ProposedBlock block, VoteContext vote) {
    return validate(block);
  }

  /**
   * Returns how long a view waits at most for members that validate more slowly than this one, up
   * to an hour. It doubles with each failed view, and is at least a quarter of this member's own
   * validation. With empty, the default, the wait is up to 4 times this member's own validation,
   * which a faulty leader can exploit with a slow block. Set it if {@link #validateForVote}
   * abandons slow blocks anyway.
   *
   * <p>Called at the start of each epoch, on any thread. It must not block.
   */
  default Optional<Duration> validationSpread() {
    return Optional.empty();
  }

  /**
   * Applies a decided block, which must take effect exactly once, even across restarts (application
   * rule A4). Blocks arrive in height order without gaps, each after the previous stage has
   * completed. The resulting state must be the one that {@link #validate} computes, even if this
   * node has not validated the block. A member delays its vote while more than 4 blocks wait for
   * this method, so that a slow application gets fewer, larger blocks. It does not wait for a call
   * that has taken a quarter of the view timeout.
   */
  @NullUnmarked
  CompletionStage<Void> onDecide(DecidedBlock block);
}
