package io.hotshot4j.api.app;

import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.BlockHeader;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.CommitProof;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Payload;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.NullUnmarked;

/**
 * An application that validates and applies blocks from their headers, and receives payloads later,
 * if at all. A network with a data availability (DA) committee requires this interface, because its
 * nodes vote for and decide blocks without holding their payloads. State commitments must therefore
 * not depend on payloads.
 *
 * <p>If every member stores every payload, it behaves like any other application.
 *
 * <p>Threading: {@link #effective} and {@link #needsPayload} are called concurrently. The other
 * methods declared here are called on the application thread, one at a time, with one exception: if
 * every member stores every payload, {@link #onPayload} runs on the thread that completes the stage
 * of {@link #onDecideHeader}.
 *
 * <p>{@code submitForReceipt} needs the option that retrieves missing payloads from peers. A node
 * without that option still fetches and delivers the payloads that are decided while its
 * transactions are pending. If leaders keep ignoring a transaction, the node searches older
 * payloads, as far back as a running node remembers, and drops the transaction if it finds it. It
 * cannot search pruned or skipped blocks.
 *
 * <p>A pool remembers only the transactions in payloads that its node has received, so a leader
 * that lacks a payload may repeat a transaction of it that a client has submitted again. A node
 * that cannot get a payload drops the pending transactions that it may contain as {@linkplain
 * io.hotshot4j.api.HotShotNode#isInDoubt in doubt}.
 *
 * <p>Before protocol version 3, no snapshot is taken and no block is pruned. After a restore,
 * {@link #onPayload} may deliver the payload of the snapshot's block, and of earlier ones that were
 * applied.
 *
 * <p>A change of members also replaces a DA committee that has lost its quorum, if the members
 * still have theirs. Only headers and blocks with {@link #needsPayload} are decided then, which may
 * take a few minutes. {@code build} gets a {@code maxTransactions} of 0. If it returns transactions
 * or fails, the leader proposes an empty block without application data, provided that {@link
 * #validateHeader} accepts it. That block completes a pending change, but cannot carry a new one.
 */
public interface DispersedApplication extends Application {
  /**
   * Validates a block from its header, as a deterministic function of the block and its parent's
   * state (application rule A1). Failures are handled as in {@link Application#validate}.
   *
   * @param block the leaf and header; the payload length and transaction count are within the
   *     genesis limits, but nothing else is known about the payload
   * @param parentState the state after the parent block
   */
  CompletionStage<Verdict> validateHeader(Block block, StateRef parentState);

  /**
   * Returns whether a member must validate a block's payload before it votes; the default is false.
   * From protocol version 3 on, the node then fetches the payload and calls {@link
   * #validateForVote}. Every member does that, so such blocks should be small and rare. A block
   * that is already certified still goes to {@link #validateHeader}, which must return the same
   * state. This must be a fast, pure function: it is called on any thread, with headers that nobody
   * has validated. An exception counts as true. The first call is for the genesis block. Override
   * {@link #validate} too. An application that wraps another must forward this call and {@code
   * validateForVote}.
   */
  default boolean needsPayload(BlockHeader header) {
    return false;
  }

  /**
   * Applies a decided block whose payload may be missing. The block must take effect exactly once,
   * even across restarts (application rule A4). Ordering and failures are as in {@link
   * Application#onDecide}: if this method throws or the stage fails, the node stops.
   *
   * @param block the leaf and header
   * @param proof a proof of finality, as in {@link DecidedBlock#proof}
   */
  @NullUnmarked
  CompletionStage<Void> onDecideHeader(Block block, CommitProof proof);

  /**
   * Returns the part of a payload that takes effect; by default, all of it. Most payloads are not
   * validated before they are decided, so a faulty leader can have one decided that {@code build}
   * would never produce. To ignore such a payload, return the empty payload: its transactions then
   * stay in the pools for a later block. A payload that {@code build} produces must be returned
   * whole.
   *
   * <p>This must be a pure function that gives the same result on every node. It is called
   * concurrently. If it throws, the node stops.
   */
  default Payload effective(Payload payload) {
    return payload;
  }

  /**
   * Delivers the verified payload of a decided block. Called after {@link #onDecideHeader} for that
   * height, or after a snapshot at that height was restored, one call at a time, with heights in
   * any order. A height may be repeated after a restart, and is omitted if this node does not
   * retrieve its payload. If this method throws or the stage fails, the node stops.
   *
   * @param height the height of the block
   * @param payload the {@linkplain #effective effective} payload, identical on every node; empty if
   *     the data that the leader committed to is not a valid payload
   */
  @NullUnmarked
  CompletionStage<Void> onPayload(BlockHeight height, Payload payload);

  /**
   * Returns the heights of applied blocks whose payloads are still missing. Called at startup and
   * again once those payloads have arrived, so the application gets them even across restarts.
   *
   * @param most the maximum number of heights that the node can use at a time
   * @return the heights in the order in which to fetch their payloads; empty by default
   */
  default List<BlockHeight> missingPayloads(int most) {
    return List.of();
  }

  @Override
  default CompletionStage<Verdict> validate(ProposedBlock block) {
    BlockHeader header = block.block().header();
    if (!header.vidCommitment().equals(Hash.ZERO) && needsPayload(header)) {
      return CompletableFuture.failedStage(
          new IllegalStateException(
              "an application that asks for a payload must override validate to check it"));
    }
    return validateHeader(block.block(), block.parentState());
  }

  @Override
  @NullUnmarked
  default CompletionStage<Void> onDecide(DecidedBlock block) {
    return onDecideHeader(block.block(), block.proof())
        .thenCompose(_ -> onPayload(block.height(), effective(block.payload())));
  }
}
