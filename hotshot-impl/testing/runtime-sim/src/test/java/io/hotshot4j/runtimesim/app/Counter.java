package io.hotshot4j.runtimesim.app;

import io.hotshot4j.api.app.Application;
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
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Payload;
import io.hotshot4j.api.types.Transaction;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Counts blocks and transactions, durably, with at most one defect. */
class Counter implements Application {
  enum Defect {
    NONE,
    VALIDATE_VARIES,
    VALIDATES_ON_THE_DECIDED_STATE,
    BUILDS_ANOTHER_STATE,
    LOSES_STATE_AT_RESTART,
    APPLIES_TWICE_AT_RESTART,
    CLAIMS_UNDECIDED_BLOCKS,
    RESTORES_ONLY_THE_HEIGHT,
    SNAPSHOT_IS_STALE,
    CHECKS_NOTHING,
    CHECKS_ANOTHER_STATE,
    OBJECTS_FOR_A_WHILE,
    OBJECTS_TO_ALL,
    APPLIES_A_LOCAL_VALUE,
    COMMITMENT_VARIES,
    DECIDE_THROWS
  }

  final Defect defect;
  long count;
  long height;
  private int validations;
  private int builds;

  Counter(Defect defect) {
    this.defect = defect;
  }

  static Hash commitment(long count) {
    return new CanonicalWriter(8).i64(count).sha256();
  }

  Counter restarted() {
    Counter next = this instanceof WithSnapshots ? new WithSnapshots(defect) : new Counter(defect);
    next.count = defect == Defect.LOSES_STATE_AT_RESTART ? 0 : count;
    next.height = defect == Defect.APPLIES_TWICE_AT_RESTART ? height - 1 : height;
    return next;
  }

  private long after(StateRef parent, Payload payload) {
    long before =
        parent.reference() instanceof Long known && defect != Defect.VALIDATES_ON_THE_DECIDED_STATE
            ? known
            : count;
    return before + 1 + payload.transactions().size();
  }

  @Override
  public BlockHeight onStart(BlockHeight lastDecided) {
    return new BlockHeight(defect == Defect.CLAIMS_UNDECIDED_BLOCKS ? 2 * height : height);
  }

  @Override
  public Hash commit(Payload payload) {
    return defect == Defect.COMMITMENT_VARIES ? commitment(hashCode()) : payload.merkleRoot();
  }

  @Override
  public Optional<String> objectionTo(Transaction transaction) {
    return defect == Defect.OBJECTS_TO_ALL || defect == Defect.OBJECTS_FOR_A_WHILE && height < 5
        ? Optional.of("not now")
        : Optional.empty();
  }

  @Override
  public CompletionStage<BlockDraft> build(BuildContext context) {
    builds++;
    Payload payload = Payload.of(context.pending());
    long after = defect == Defect.BUILDS_ANOTHER_STATE ? -1 : after(context.parentState(), payload);
    return CompletableFuture.completedStage(
        new BlockDraft(payload, commitment(after), Bytes.EMPTY));
  }

  @Override
  public CompletionStage<Verdict> validate(ProposedBlock block) {
    long after = after(block.parentState(), block.payload());
    return CompletableFuture.completedStage(
        defect == Defect.VALIDATE_VARIES && ++validations % 15 == 0
            ? Verdict.reject("the price feed is stale")
            : Verdict.accept(new StateRef(commitment(after), after)));
  }

  @Override
  public CompletionStage<Void> onDecide(DecidedBlock block) {
    if (defect == Defect.DECIDE_THROWS && height == 6) {
      throw new ArithmeticException("overflow");
    }
    if (block.height().value() > height) {
      count +=
          1 + block.transactions().size() + (defect == Defect.APPLIES_A_LOCAL_VALUE ? builds : 0);
      height = block.height().value();
    }
    return CompletableFuture.completedStage(null);
  }

  /** The same with snapshots. */
  static class WithSnapshots extends Counter implements SnapshotApplication {
    WithSnapshots(Defect defect) {
      super(defect);
    }

    @Override
    public CompletionStage<Bytes> snapshot(DecidedBlock at) {
      long saved = defect == Defect.SNAPSHOT_IS_STALE ? count - 1 : count;
      return CompletableFuture.supplyAsync(() -> Bytes.ofUtf8(Long.toString(saved)));
    }

    @Override
    public Optional<Hash> snapshotCommitment(Block at, Bytes snapshot) {
      long offered = Long.parseLong(snapshot.utf8());
      return defect == Defect.CHECKS_NOTHING
          ? Optional.empty()
          : Optional.of(commitment(defect == Defect.CHECKS_ANOTHER_STATE ? offered + 1 : offered));
    }

    @Override
    public CompletionStage<Hash> restore(Block at, Bytes snapshot) {
      long offered = Long.parseLong(snapshot.utf8());
      if (commitment(offered).equals(at.header().stateCommitment())) {
        count = defect == Defect.RESTORES_ONLY_THE_HEIGHT ? count : offered;
        height = at.height().value();
      }
      return CompletableFuture.completedStage(commitment(offered));
    }
  }
}
