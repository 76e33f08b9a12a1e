package io.hotshot4j.api;

import io.hotshot4j.api.app.DecidedBlock;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Transaction;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Flow;

/** A running node. Thread-safe. */
public interface HotShotNode extends AutoCloseable {
  /**
   * Offers a transaction to the pool; never blocks. The stage completes when the node has answered,
   * which is before the transaction is decided. It fails if the node is not running, and with a
   * {@link TransactionRefusedException} if the application says that the transaction can never be
   * valid.
   */
  CompletionStage<SubmitResult> submit(Transaction transaction);

  /**
   * Submits a transaction and follows it; never blocks. The stage completes once the block that
   * holds it is final, durable and applied on this node. It completes at once if the pool does not
   * take the transaction or has seen it decided.
   *
   * <p>It fails as that of {@link #submit} does, also later: if the application objects to the
   * waiting transaction, or if the node ends first. After the end other nodes may still decide it.
   * A refusal may also mean that it was decided in a block that this node has skipped by a
   * snapshot, or whose payload it is still applying late. Where payloads are dispersed, a node
   * without {@linkplain NodeOptions#retrieval retrieval} gives no receipts, and fails with an
   * {@link UnsupportedOperationException}.
   *
   * <p>At most 64 stages wait for one transaction; further calls get {@link
   * SubmitResult#POOL_FULL}. Cancelling a stage frees its place and leaves the transaction in the
   * pool. What is chained to the stage may run on the application's thread and must not block.
   */
  default CompletionStage<Receipt> submitForReceipt(Transaction transaction) {
    return CompletableFuture.failedStage(
        new UnsupportedOperationException(getClass().getName() + " gives no receipts"));
  }

  /** Whether a transaction waits in the pool of this node. Once decided it does not any more. */
  default boolean isPending(Hash transaction) {
    return false;
  }

  /**
   * What happens, as it happens: numbered and lossy, see {@link NodeEvent}. Each subscriber is
   * called on a thread of its own, one call at a time, and holds up nobody else; {@code onComplete}
   * comes from the thread that ends the node. There may be 64 subscribers.
   */
  Flow.Publisher<NodeEvent> events();

  /** The node at this moment. */
  NodeStatus status();

  /**
   * The decided block at a height, if it is decided and still kept; where payloads are dispersed,
   * if its payload is.
   *
   * @throws java.io.UncheckedIOException if the storage cannot read it
   */
  Optional<DecidedBlock> decided(BlockHeight height);

  /**
   * This member's own share of the payload of a decided block, where payloads are dispersed: what
   * it stores or, on a member that stores payloads whole, made of that. None of an empty payload.
   *
   * @throws java.io.UncheckedIOException if the storage cannot read it
   */
  default Optional<PayloadShare> share(BlockHeight height) {
    return Optional.empty();
  }

  /** Completes when the node has ended, normally or not; it never fails. */
  CompletionStage<Termination> termination();

  /**
   * Ends the node: idempotent, from any thread. Returns after the last callback has and the threads
   * of the node have ended; what is chained to {@link #termination} is awaited for a second at
   * most. Called from a callback it returns at once, and the node ends right after.
   */
  @Override
  void close();
}
