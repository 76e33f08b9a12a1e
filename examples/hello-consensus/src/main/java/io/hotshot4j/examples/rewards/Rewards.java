package io.hotshot4j.examples.rewards;

import io.hotshot4j.api.app.Application;
import io.hotshot4j.api.app.BlockDraft;
import io.hotshot4j.api.app.BlockStamp;
import io.hotshot4j.api.app.BuildContext;
import io.hotshot4j.api.app.DecidedBlock;
import io.hotshot4j.api.app.ProposedBlock;
import io.hotshot4j.api.app.StateRef;
import io.hotshot4j.api.app.Verdict;
import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CanonicalWriter;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Payload;
import io.hotshot4j.api.types.Proposer;
import io.hotshot4j.api.types.ProposerSchedule;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/** Pays the first proposer in each second one coin. It orders transactions but ignores them. */
public final class Rewards implements Application {
  /** The state commitment to pass to {@code Genesis.withInitialState}. */
  public static final Hash INITIAL_STATE = State.INITIAL.commitment();

  private @Nullable ProposerSchedule proposers;
  private volatile State decided = State.INITIAL;

  /** The last second that was paid for, and the coins by public key. */
  private record State(long second, Map<String, Long> coins) {
    static final State INITIAL = new State(0, Map.of());

    /** Applying a block twice changes nothing, because its second has been paid for. */
    State after(long timestampMillis, Proposer proposer) {
      if (timestampMillis / 1_000 <= second) {
        return this;
      }
      Map<String, Long> paid = new TreeMap<>(coins);
      paid.merge(proposer.key().toString(), 1L, Long::sum);
      return new State(timestampMillis / 1_000, paid);
    }

    Hash commitment() {
      CanonicalWriter writer = new CanonicalWriter(128).i64(second);
      coins.forEach((key, count) -> writer.bytes(Bytes.ofUtf8(key)).i64(count));
      return writer.sha256();
    }
  }

  /** Returns the coins of each member that has any, by public key. */
  public Map<String, Long> coins() {
    return Map.copyOf(decided.coins());
  }

  @Override
  public void setProposerSchedule(ProposerSchedule schedule) {
    proposers = schedule;
  }

  @Override
  public CompletionStage<BlockDraft> build(BuildContext context, BlockStamp stamp) {
    State next = state(context.parentState()).after(stamp.timestampMillis(), stamp.proposer());
    return CompletableFuture.completedStage(
        new BlockDraft(Payload.of(context.pending()), next.commitment(), Bytes.EMPTY));
  }

  @Override
  public CompletionStage<Verdict> validate(ProposedBlock block) {
    State next = execute(state(block.parentState()), block.block());
    return CompletableFuture.completedStage(Verdict.accept(new StateRef(next.commitment(), next)));
  }

  private State execute(State before, Block block) {
    Proposer proposer = Objects.requireNonNull(proposers).proposer(block);
    return before.after(block.header().timestampMillis(), proposer);
  }

  @Override
  public CompletionStage<Void> onDecide(DecidedBlock block) {
    decided = execute(decided, block.block());
    return CompletableFuture.completedStage(null);
  }

  private State state(StateRef state) {
    return state.reference() instanceof State known ? known : decided;
  }
}
