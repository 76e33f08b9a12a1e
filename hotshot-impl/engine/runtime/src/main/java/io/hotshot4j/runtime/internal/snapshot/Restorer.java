package io.hotshot4j.runtime.internal.snapshot;

import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.core.verify.PayloadCheck;
import io.hotshot4j.runtime.internal.lane.Lane;
import io.hotshot4j.runtime.internal.record.SnapshotWithBlockRecord;
import io.hotshot4j.support.internal.text.FailureText;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Restores the application's state from a snapshot, calling the application on {@code lane}. */
public record Restorer(
    SnapshotManager snapshots, PayloadCheck payloads, Lane lane, Consumer<String> warn) {

  /** The result of a restore. */
  public enum Outcome {
    RESTORED,
    /** The snapshot does not belong to its block, so no attempt can succeed. */
    FALSE,
    /** The application failed to restore the snapshot, which may nevertheless be valid. */
    FAILED;

    public boolean isRestored() {
      return this == RESTORED;
    }
  }

  /** Restores a snapshot of a final block. Any thread; the application is called on its lane. */
  public CompletableFuture<Outcome> restore(SnapshotWithBlockRecord record) {
    Block block = record.block();
    Supplier<CompletionStage<Hash>> call;
    try {
      if (!payloads.matches(block.header(), record.payload())) {
        return CompletableFuture.completedFuture(
            refused(block, "its payload does not match its block", Outcome.FALSE));
      }
      call = snapshots.restoration(record);
    } catch (DecodeException e) {
      return CompletableFuture.completedFuture(
          refused(block, String.valueOf(e.getMessage()), outcomeOf(record, e)));
    }
    return CompletableFuture.supplyAsync(call, lane::execute)
        .thenCompose(stage -> stage)
        .thenApply(commitment -> Objects.requireNonNull(commitment, "restore returned null"))
        .handle((commitment, failure) -> {
          if (failure != null) {
            return refused(
                block,
                "the application cannot restore it: " + FailureText.describe(failure.getCause()),
                outcomeOf(record, failure.getCause()));
          }
          return commitment.equals(block.header().stateCommitment())
              ? Outcome.RESTORED
              : refused(
                  block, "its state does not match its block's state commitment", Outcome.FALSE);
        });
  }

  /**
   * Classifies a failed restore. A decoding error proves a snapshot that is one byte array invalid,
   * but not a streamed one, which was verified before it was stored.
   */
  private static Outcome outcomeOf(SnapshotWithBlockRecord record, @Nullable Throwable failure) {
    return failure instanceof DecodeException && record.chunks().isEmpty()
        ? Outcome.FALSE
        : Outcome.FAILED;
  }

  private Outcome refused(Block block, String why, Outcome outcome) {
    warn.accept(
        "Rejected the snapshot at height "
            + block.height()
            + ": "
            + why
            + ". The node looks for another one; if this lasts, check that the other members are"
            + " ready");
    return outcome;
  }
}
