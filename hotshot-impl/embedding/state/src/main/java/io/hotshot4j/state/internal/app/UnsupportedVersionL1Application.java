package io.hotshot4j.state.internal.app;

import io.hotshot4j.api.app.BlockDraft;
import io.hotshot4j.api.app.BlockStamp;
import io.hotshot4j.api.app.BuildContext;
import io.hotshot4j.api.app.DecidedBlock;
import io.hotshot4j.api.app.ProposedBlock;
import io.hotshot4j.api.app.SnapshotChunks;
import io.hotshot4j.api.app.SnapshotVerifier;
import io.hotshot4j.api.app.StreamingSnapshotApplication;
import io.hotshot4j.api.app.Verdict;
import io.hotshot4j.api.app.VoteContext;
import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.state.internal.exec.UnsupportedVersionFailure;
import io.hotshot4j.support.internal.chain.ForwardingApplication;
import io.hotshot4j.support.internal.thread.FutureFailures;
import io.hotshot4j.support.internal.warmup.WarmUpAwareLog;
import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/**
 * Keeps a node that signs for L1 running after the network has switched to a version that the node
 * lacks, because L1 contracts may need its signature on the end of its epoch. The node then skips
 * the decided blocks and votes for none. The blocks stay in the log, and a restart with the new
 * version executes them.
 */
public final class UnsupportedVersionL1Application extends ForwardingApplication
    implements StreamingSnapshotApplication {
  private static final WarmUpAwareLog LOG =
      new WarmUpAwareLog(UnsupportedVersionL1Application.class);

  private final StateApplication<?> state;

  /** Wraps the application that was created for one start of the node's engine. */
  public UnsupportedVersionL1Application(StateApplication<?> state) {
    super(state);
    this.state = state;
    state.outdated().ifPresent(UnsupportedVersionL1Application::report);
  }

  private static void report(UnsupportedVersionFailure why) {
    LOG.get().error("{}. Until then it only follows the chain and signs for L1", why.getMessage());
  }

  @Override
  public Optional<String> unreadyReason() {
    return state.outdated().map(Throwable::getMessage).or(state::unreadyReason);
  }

  @Override
  public CompletionStage<BlockDraft> build(BuildContext context, BlockStamp stamp) {
    return unlessOutdated(() -> state.build(context, stamp));
  }

  @Override
  public CompletionStage<Verdict> validate(ProposedBlock block) {
    return unlessOutdated(() -> state.validate(block));
  }

  @Override
  public CompletionStage<Verdict> validateForVote(ProposedBlock block, VoteContext vote) {
    return unlessOutdated(() -> state.validateForVote(block, vote));
  }

  private <T> CompletionStage<T> unlessOutdated(Supplier<CompletionStage<T>> call) {
    return state.outdated().map(CompletableFuture::<T>failedStage).orElseGet(call);
  }

  @Override
  public CompletionStage<Void> onDecide(DecidedBlock block) {
    if (state.outdated().isPresent()) {
      return CompletableFuture.completedStage(null);
    }
    return state
        .onDecide(block)
        .exceptionallyCompose(failure -> {
          if (FutureFailures.cause(failure) instanceof UnsupportedVersionFailure why) {
            report(why);
            return CompletableFuture.completedStage(null);
          }
          return CompletableFuture.failedStage(failure);
        });
  }

  @Override
  public SnapshotChunks openSnapshot(DecidedBlock at) throws IOException {
    if (state.outdated().isPresent()) {
      throw new IOException("this node is outdated, and executes no blocks");
    }
    return state.openSnapshot(at);
  }

  @Override
  public long snapshotBytes() {
    return state.snapshotBytes();
  }

  @Override
  public SnapshotVerifier snapshotVerifier(Hash stateCommitment) {
    return state.snapshotVerifier(stateCommitment);
  }

  @Override
  public CompletionStage<Void> restore(Block at, SnapshotChunks chunks) {
    return state.restore(at, chunks);
  }
}
