package io.hotshot4j.runtime.internal.apply;

import io.hotshot4j.api.app.Verdict;
import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.BlockHeader;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Payload;
import io.hotshot4j.runtime.internal.apply.Draft.Cause;
import io.hotshot4j.runtime.internal.apply.Draft.Failed;
import io.hotshot4j.support.internal.text.Problems;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.BiConsumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Runs the validations of drafts and proposals, and passes on what they show to this node's next
 * drafts: their cost, the transactions that fail, and whether the state changes. On the application
 * lane.
 */
final class Validations {
  final StateChanges changes = new StateChanges();
  private final StateReads reads;
  private final Drafts drafts;
  private final LongSupplier nanoTime;

  /** The latest validation, until it has completed. */
  private @Nullable Running running;

  private record Running(Payload payload, long beganNanos) {}

  Validations(StateReads reads, Drafts drafts, LongSupplier nanoTime) {
    this.reads = reads;
    this.drafts = drafts;
    this.nanoTime = nanoTime;
  }

  /** Like {@link StateReads#call}, for the validation of a block. */
  void call(
      Block block,
      Payload payload,
      States.State parent,
      Supplier<CompletionStage<Verdict>> validate,
      BiConsumer<@Nullable Verdict, @Nullable Throwable> next,
      Runnable discarded) {
    noteOverdue();
    running = new Running(payload, nanoTime.getAsLong());
    reads.timed(
        validate,
        nanoTime,
        (verdict, failure, nanos) -> {
          running = running != null && running.payload().equals(payload) ? null : running;
          // A quick failure says nothing about the cost of the transactions after it.
          if (verdict instanceof Verdict.Accepted || drafts.size.isFarTooSlow(nanos)) {
            onTaken(block.header().transactionCount(), payload, nanos);
          }
          onVerdict(block.header(), parent, verdict);
          next.accept(verdict, failure);
        },
        discarded);
  }

  /** Counts the time of a validation that is still running, because it may never complete. */
  void noteOverdue() {
    Running call = running;
    if (call != null && drafts.size.isFarTooSlow(nanoTime.getAsLong() - call.beganNanos())) {
      running = null;
      Payload payload = call.payload();
      onTaken(payload.transactions().size(), payload, nanoTime.getAsLong() - call.beganNanos());
    }
  }

  private void onTaken(int transactions, Payload payload, long nanos) {
    if (drafts.size.isFarTooSlow(nanos)) {
      drafts.suspect(payload.transactions());
    }
    drafts.size.validations.add(transactions, nanos);
  }

  void onVerdict(BlockHeader header, States.State parent, @Nullable Verdict verdict) {
    if (verdict instanceof Verdict.Accepted accepted) {
      changes.onAccepted(header, parent.reference().commitment(), accepted.state().commitment());
      drafts.outage.onAccepted(header.transactionCount() > 0);
    }
  }

  /**
   * Returns how a validation has failed, if it has. A header with the parent's commitment may have
   * any resulting state, because a leader can correct it.
   */
  static Optional<Failed> failure(
      BlockHeader header, Hash parentState, @Nullable Verdict verdict, @Nullable Throwable thrown) {
    Hash claimed = header.stateCommitment();
    if (verdict instanceof Verdict.Accepted accepted) {
      return claimed.equals(parentState) || claimed.equals(accepted.state().commitment())
          ? Optional.empty()
          : Optional.of(
              new Failed(Cause.REJECTED, "validate", "computes another state than build"));
    }
    return Optional.of(
        verdict instanceof Verdict.Rejected rejected
            ? new Failed(Cause.REJECTED, "validate", "rejects the block: " + rejected.reason())
            : new Failed(Cause.THROWN, "validate", "failed: " + Problems.describe(thrown)));
  }
}
