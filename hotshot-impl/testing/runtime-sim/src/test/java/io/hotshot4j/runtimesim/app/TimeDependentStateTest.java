package io.hotshot4j.runtimesim.app;

import static java.util.concurrent.CompletableFuture.completedStage;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.app.BlockDraft;
import io.hotshot4j.api.app.BlockStamp;
import io.hotshot4j.api.app.BuildContext;
import io.hotshot4j.api.app.DecidedBlock;
import io.hotshot4j.api.app.ProposedBlock;
import io.hotshot4j.api.app.SnapshotApplication;
import io.hotshot4j.api.app.StateRef;
import io.hotshot4j.api.app.Verdict;
import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Payload;
import io.hotshot4j.api.types.Proposer;
import io.hotshot4j.api.types.ProposerSchedule;
import io.hotshot4j.runtimesim.app.ApplicationSimulation.Result;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Simulates an application whose state depends on each block's timestamp and proposer. */
class TimeDependentStateTest {
  enum Build {
    OWN,
    DEFAULT,
    GUESSING
  }

  private static final class Stamps implements SnapshotApplication {
    private final Build build;
    private @Nullable ProposerSchedule proposers;
    private long digest;
    private long height;

    Stamps(Build build) {
      this.build = build;
    }

    private static long after(long before, long millis, Proposer proposer) {
      return 31 * (31 * before + millis) + proposer.index();
    }

    private long after(long before, Block block) {
      Proposer proposer = Objects.requireNonNull(proposers).proposer(block);
      return after(before, block.header().timestampMillis(), proposer);
    }

    private long of(StateRef state) {
      return state.reference() instanceof Long known ? known : digest;
    }

    @Override
    public void setProposerSchedule(ProposerSchedule schedule) {
      proposers = schedule;
    }

    @Override
    public BlockHeight onStart(BlockHeight lastDecided) {
      return new BlockHeight(height);
    }

    @Override
    public CompletionStage<BlockDraft> build(BuildContext context, BlockStamp stamp) {
      if (build == Build.DEFAULT) {
        return build(context);
      }
      long millis =
          build == Build.OWN
              ? stamp.timestampMillis()
              : context.parent().header().timestampMillis();
      Hash state = Counter.commitment(after(of(context.parentState()), millis, stamp.proposer()));
      return completedStage(new BlockDraft(Payload.of(context.pending()), state, Bytes.EMPTY));
    }

    @Override
    public CompletionStage<Verdict> validate(ProposedBlock block) {
      long next = after(of(block.parentState()), block.block());
      return completedStage(Verdict.accept(new StateRef(Counter.commitment(next), next)));
    }

    @Override
    public CompletionStage<Void> onDecide(DecidedBlock block) {
      if (block.height().value() > height) {
        digest = after(digest, block.block());
        height = block.height().value();
      }
      return completedStage(null);
    }

    @Override
    public CompletionStage<Bytes> snapshot(DecidedBlock at) {
      return completedStage(Bytes.ofUtf8(Long.toString(digest)));
    }

    @Override
    public Optional<Hash> snapshotCommitment(Block at, Bytes snapshot) {
      return Optional.of(Counter.commitment(Long.parseLong(snapshot.utf8())));
    }

    @Override
    public CompletionStage<Hash> restore(Block at, Bytes snapshot) {
      long offered = Long.parseLong(snapshot.utf8());
      if (Counter.commitment(offered).equals(at.header().stateCommitment())) {
        digest = offered;
        height = at.height().value();
      }
      return completedStage(Counter.commitment(offered));
    }
  }

  private static ApplicationSimulation<Stamps> simulation(Build build) {
    return ApplicationSimulation.of(() -> new Stamps(build))
        .initialState(Counter.commitment(0))
        .state(application -> application.digest)
        .seed(1);
  }

  @ParameterizedTest
  @EnumSource(names = {"OWN", "DEFAULT"})
  void survivesCrashesAndRestores(Build build) {
    for (Result result : simulation(build).run()) {
      assertTrue(result.restarts() > 0 && result.restores() > 0, result::toString);
    }
  }

  @Test
  void guessingTheTimestampIsFound() {
    AssertionError failure = assertThrows(AssertionError.class, simulation(Build.GUESSING)::run);
    assertTrue(
        String.valueOf(failure.getMessage()).contains("built the block with state"),
        failure::toString);
  }
}
