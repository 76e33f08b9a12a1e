package io.hotshot4j.api.app;

import io.hotshot4j.api.types.NextEpoch;
import io.hotshot4j.api.types.Payload;
import io.hotshot4j.api.types.Proposer;
import io.hotshot4j.api.types.QuorumCertificate;
import io.hotshot4j.api.types.Transaction;
import java.time.Duration;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * What the node knows about a block that is being built. {@code validate} and {@code onDecide} see
 * the same timestamp, proposer, end of the epoch (if any) and leaders that missed their views on
 * every node.
 */
public interface BlockStamp {
  /**
   * Returns the {@linkplain io.hotshot4j.api.types.BlockHeader#timestampMillis timestamp} that the
   * block's header will contain. It is never earlier than the parent's, but may be equal to it.
   */
  long timestampMillis();

  /** Returns the member that proposes the block, which is this node. */
  Proposer proposer();

  /**
   * Returns the next epoch's committee and protocol version if the block will end its epoch. The
   * block's header will have the same {@linkplain io.hotshot4j.api.types.BlockHeader#end end}.
   */
  default Optional<NextEpoch> end() {
    return Optional.empty();
  }

  /**
   * Returns the {@linkplain io.hotshot4j.api.types.Membership#missedLeaders leaders that missed
   * their views} since the parent.
   */
  default List<Proposer> missedLeaders() {
    return List.of();
  }

  /**
   * Returns the highest certificate that this node has for an ancestor in the block's epoch, which
   * is the parent or its parent. Nodes may hold certificates with different signers, so state may
   * depend on it only if {@code build} copies it into the block, and {@code validate} checks it
   * with {@link io.hotshot4j.api.types.EpochHistory#objectionTo(QuorumCertificate,
   * io.hotshot4j.api.types.Leaf)}. Consecutive blocks may get certificates for the same view.
   */
  default Optional<QuorumCertificate> certificate() {
    return Optional.empty();
  }

  /**
   * Returns the payloads of the ancestors that {@link Application#onDecide} has not finished
   * applying, oldest first. The result is empty if the node lacks one of them, because payloads are
   * dispersed or the application is far behind. With dispersal, it does not cover an applied block
   * whose payload will not come, because retrieval is off or no peer supplies it.
   */
  default Optional<List<Payload>> undecided() {
    return Optional.of(List.of());
  }

  /**
   * Returns the candidates that are in no {@linkplain #undecided undecided} ancestor, in their
   * order, or none if that is unknown. An application with its own pool must propose only those.
   * {@link BuildContext#pending} is filtered already.
   *
   * <p>The node's implementation applies the limits of the engine's pool too, so pass the
   * candidates in order of preference. It leaves out those that are <a
   * href="Application.html#failures">skipped</a> because the application fails on them, and returns
   * only as many as the network's links can handle in a view, and fewer after a draft has failed or
   * has come close to its deadline. If it cuts the list, the node keeps blocks coming until it
   * leads again.
   */
  default List<Transaction> withoutUndecided(Collection<Transaction> candidates) {
    Set<Transaction> fresh = new LinkedHashSet<>(candidates);
    undecided()
        .ifPresentOrElse(
            all -> all.forEach(payload -> payload.transactions().forEach(fresh::remove)),
            fresh::clear);
    return List.copyOf(fresh);
  }

  /**
   * Returns how long {@code build} should take at most, measured from the call. It is shorter than
   * the {@linkplain BuildContext#timeLeft deadline}, because the other members may leave the view
   * before that. A builder that stops at this time should still take one transaction. The time is
   * at least 400 ms with the default timing, and grows with the time that blocks take to validate.
   */
  default Duration targetTime() {
    return Duration.ofMillis(400);
  }

  /**
   * Tells the node that {@code build} has failed on a transaction, so that the node need not search
   * for it. Call this before the stage completes, and then either leave the transaction out or
   * fail. The node treats it like a transaction whose <a href="Application.html#failures">draft has
   * failed alone</a>. It ignores one that came neither from {@link BuildContext#pending} nor from
   * {@link #withoutUndecided}.
   */
  default void reportFailure(Transaction transaction, Throwable cause) {}

  /** Returns a stamp with these values, for example to call {@code build} in a test. */
  static BlockStamp of(long timestampMillis, Proposer proposer) {
    return of(timestampMillis, proposer, Optional.empty());
  }

  /** Returns a stamp for a block that may end its epoch. */
  static BlockStamp of(long timestampMillis, Proposer proposer, Optional<NextEpoch> end) {
    record Stamp(long timestampMillis, Proposer proposer, Optional<NextEpoch> end)
        implements BlockStamp {}
    return new Stamp(timestampMillis, proposer, end);
  }
}
