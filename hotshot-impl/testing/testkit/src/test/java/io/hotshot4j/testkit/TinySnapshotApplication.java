package io.hotshot4j.testkit;

import io.hotshot4j.api.app.BlockDraft;
import io.hotshot4j.api.app.BuildContext;
import io.hotshot4j.api.app.DecidedBlock;
import io.hotshot4j.api.app.ProposedBlock;
import io.hotshot4j.api.app.SnapshotApplication;
import io.hotshot4j.api.app.StateRef;
import io.hotshot4j.api.app.Verdict;
import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CanonicalWriter;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Payload;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Counts transactions and their bytes, durably, with at most one defect. */
final class TinySnapshotApplication implements SnapshotApplication {
  private static final int FORMAT = 0x746f7431;

  record Totals(long count, long bytes) {
    static final Totals ZERO = new Totals(0, 0);

    Totals after(Payload payload) {
      return plus(new Totals(payload.transactions().size(), payload.encoded().length()));
    }

    Totals plus(Totals other) {
      return new Totals(count + other.count, bytes + other.bytes);
    }
  }

  private final SnapshotDefect defect;
  private Totals totals = Totals.ZERO;
  private Totals stored = Totals.ZERO;
  private Bytes restored = Bytes.EMPTY;
  private long height;

  TinySnapshotApplication(SnapshotDefect defect) {
    this.defect = defect;
  }

  Totals totals() {
    return totals;
  }

  TinySnapshotApplication restarted() {
    TinySnapshotApplication next = new TinySnapshotApplication(defect);
    next.totals = stored;
    next.stored = stored;
    next.height = height;
    return next;
  }

  private Hash commitment(Totals state) {
    long bytes = defect == SnapshotDefect.COMMITS_TO_PART_OF_THE_STATE ? 0 : state.bytes();
    return new CanonicalWriter(16).i64(state.count()).i64(bytes).sha256();
  }

  @Override
  public BlockHeight onStart(BlockHeight lastDecided) {
    return new BlockHeight(height);
  }

  @Override
  public CompletionStage<BlockDraft> build(BuildContext context) {
    Payload payload = Payload.of(context.pending());
    return CompletableFuture.completedStage(
        new BlockDraft(payload, commitment(totals.after(payload)), Bytes.EMPTY));
  }

  @Override
  public CompletionStage<Verdict> validate(ProposedBlock block) {
    return CompletableFuture.completedStage(
        Verdict.accept(StateRef.of(commitment(totals.after(block.payload())))));
  }

  @Override
  public CompletionStage<Void> onDecide(DecidedBlock block) {
    if (block.height().value() > height) {
      totals = totals.after(block.payload());
      stored = totals;
      height = block.height().value();
    }
    return CompletableFuture.completedStage(null);
  }

  @Override
  public CompletionStage<Bytes> snapshot(DecidedBlock at) {
    return CompletableFuture.completedStage(
        defect == SnapshotDefect.HANDS_OUT_THE_RESTORED_SNAPSHOT && !restored.isEmpty()
            ? restored
            : new CanonicalWriter(20)
                .i32(FORMAT)
                .i64(totals.count())
                .i64(totals.bytes())
                .toBytes());
  }

  @Override
  public Optional<Hash> snapshotCommitment(Block at, Bytes snapshot) throws DecodeException {
    ByteBuffer bytes = snapshot.asReadOnlyBuffer();
    if (bytes.remaining() != 20 || bytes.getInt() != FORMAT) {
      throw new DecodeException("no snapshot");
    }
    return Optional.of(
        switch (defect) {
          case CHECKS_ITS_CURRENT_STATE -> commitment(totals);
          case CHECKS_WITH_THE_HEADER -> at.header().stateCommitment();
          default -> commitment(new Totals(bytes.getLong(), bytes.getLong()));
        });
  }

  @Override
  public CompletionStage<Hash> restore(Block at, Bytes snapshot) {
    ByteBuffer bytes = snapshot.asReadOnlyBuffer();
    if (bytes.remaining() != 20 || bytes.getInt() != FORMAT) {
      if (defect == SnapshotDefect.RESETS_ON_UNREADABLE_BYTES
          || defect == SnapshotDefect.RESETS_ON_AN_EMPTY_SNAPSHOT && snapshot.isEmpty()) {
        totals = Totals.ZERO;
      }
      return CompletableFuture.failedStage(new DecodeException("no snapshot"));
    }
    Totals old = totals;
    Totals offered = new Totals(bytes.getLong(), bytes.getLong());
    Hash expected = at.header().stateCommitment();
    if (commitment(offered).equals(expected) || defect == SnapshotDefect.TAKES_ANY_STATE) {
      totals = defect == SnapshotDefect.ADDS_TO_THE_OLD_STATE ? old.plus(offered) : offered;
      stored = defect == SnapshotDefect.STORES_ONLY_THE_HEIGHT ? stored : totals;
      height = defect == SnapshotDefect.KEEPS_ITS_OLD_HEIGHT ? height : at.height().value();
      restored = snapshot;
    } else if (defect == SnapshotDefect.MOVES_ITS_HEIGHT_ON_REFUSAL) {
      height = at.height().value();
    }
    return CompletableFuture.completedStage(
        switch (defect) {
          case ANSWERS_WITH_THE_HEADER -> expected;
          case ANSWERS_THE_OLD_COMMITMENT -> commitment(old);
          default -> commitment(offered);
        });
  }
}
