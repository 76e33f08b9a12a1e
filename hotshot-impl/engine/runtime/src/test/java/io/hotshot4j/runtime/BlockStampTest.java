package io.hotshot4j.runtime;

import static java.util.concurrent.CompletableFuture.completedStage;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.hotshot4j.api.HotShotNode;
import io.hotshot4j.api.app.BlockDraft;
import io.hotshot4j.api.app.BlockStamp;
import io.hotshot4j.api.app.BuildContext;
import io.hotshot4j.api.app.StateRef;
import io.hotshot4j.api.app.Verdict;
import io.hotshot4j.api.types.Availability;
import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CanonicalWriter;
import io.hotshot4j.api.types.CommitProof;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Payload;
import io.hotshot4j.api.types.Proposer;
import io.hotshot4j.api.types.ProposerSchedule;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.api.types.View;
import io.hotshot4j.storage.MemoryStorage;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Networks whose state depends on the timestamp and proposer of every block. */
class BlockStampTest {
  private static final Hash INITIAL = new CanonicalWriter(8).i64(1).sha256();
  private static final int TRANSACTIONS = 12;

  enum Build {
    OWN,
    DEFAULT,
    FAILING
  }

  private final Map<View, BlockStamp> built = new ConcurrentHashMap<>();
  private final List<String> mistakes = new CopyOnWriteArrayList<>();

  private final class Stamped extends DispersedLedger {
    private final Build build;
    private final Proposer self;
    private final List<Block> decided = new CopyOnWriteArrayList<>();
    private @Nullable ProposerSchedule proposers;

    Stamped(Build build, Proposer self) {
      this.build = build;
      this.self = self;
    }

    @Override
    public void setProposerSchedule(ProposerSchedule schedule) {
      proposers = schedule;
    }

    BlockStamp stampOf(Block block) {
      Proposer proposer = Objects.requireNonNull(proposers).proposer(block);
      return BlockStamp.of(block.header().timestampMillis(), proposer);
    }

    @Override
    public CompletionStage<BlockDraft> build(BuildContext context, BlockStamp stamp) {
      built.put(context.view(), stamp);
      if (!stamp.proposer().equals(self)) {
        mistakes.add(self + " builds as " + stamp.proposer());
      }
      Hash state = after(context.parentState().commitment(), stamp);
      return switch (build) {
        case OWN ->
            completedStage(new BlockDraft(Payload.of(context.pending()), state, Bytes.EMPTY));
        case DEFAULT -> super.build(context, stamp);
        case FAILING -> CompletableFuture.failedStage(new IllegalStateException("no block"));
      };
    }

    @Override
    public CompletionStage<Verdict> validateHeader(Block block, StateRef parentState) {
      Hash state = after(parentState.commitment(), stampOf(block));
      return completedStage(Verdict.accept(StateRef.of(state)));
    }

    @Override
    public CompletionStage<Void> onDecideHeader(Block block, CommitProof proof) {
      decided.add(block);
      return super.onDecideHeader(block, proof);
    }
  }

  /** Blocks of 3 transactions count as full, so leaders also build ahead. */
  @ParameterizedTest
  @Tag("slow")
  @CsvSource({"OWN,false", "DEFAULT,false", "FAILING,false", "OWN,true", "DEFAULT,true"})
  void everyCallSeesTheSameStamp(Build build, boolean dispersed) {
    Availability availability = dispersed ? Availability.committee(2) : Availability.ALL;
    try (TestNetwork network =
        TestNetwork.of(
            4,
            genesis ->
                genesis
                    .withInitialState(INITIAL)
                    .withMaxTransactions(3)
                    .withAvailability(availability))) {
      Genesis genesis = network.genesis;
      List<Stamped> applications = new ArrayList<>();
      for (int i = 0; i < 4; i++) {
        applications.add(new Stamped(build, new Proposer(i, genesis.committee().member(i).key())));
        network.dispersedLedgers.put(i, applications.get(i));
        network.startDispersed(i, MemoryStorage.create());
      }
      HotShotNode node = network.node(0);
      for (int i = 0; i < TRANSACTIONS; i++) {
        node.submit(Transaction.ofUtf8("transaction " + i));
      }
      Stamped first = applications.getFirst();
      Await.until(
          () -> "decided blocks " + network,
          () ->
              build == Build.FAILING
                  ? first.height >= 4
                  : first.transactions().size() == TRANSACTIONS);

      assertFalse(first.decided.isEmpty());
      Hash state = INITIAL;
      for (Block block : first.decided) {
        BlockStamp stamp = first.stampOf(block);
        state = after(state, stamp);
        assertEquals(state, block.header().stateCommitment());
        assertEquals(stamp.proposer(), node.proposer(block));
        assertEquals(stamp.proposer(), Objects.requireNonNull(built.get(block.view())).proposer());
      }
      assertEquals(List.of(), mistakes);
      assertThrows(IllegalArgumentException.class, () -> node.proposer(genesis.block()));
    }
  }

  private static Hash after(Hash before, BlockStamp stamp) {
    return new CanonicalWriter(96)
        .hash(before)
        .i64(stamp.timestampMillis())
        .i32(stamp.proposer().index())
        .bytes(stamp.proposer().key().encoded())
        .sha256();
  }
}
