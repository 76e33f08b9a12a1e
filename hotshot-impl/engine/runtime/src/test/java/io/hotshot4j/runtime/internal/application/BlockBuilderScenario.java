package io.hotshot4j.runtime.internal.application;

import static io.hotshot4j.runtime.internal.pool.Pools.REMEMBERED;
import static java.util.concurrent.CompletableFuture.completedStage;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.hotshot4j.api.PoolLimits;
import io.hotshot4j.api.app.Application;
import io.hotshot4j.api.app.BlockDraft;
import io.hotshot4j.api.app.BlockStamp;
import io.hotshot4j.api.app.BuildContext;
import io.hotshot4j.api.app.DecidedBlock;
import io.hotshot4j.api.app.ProposedBlock;
import io.hotshot4j.api.app.StateRef;
import io.hotshot4j.api.app.Verdict;
import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.BlockHeader;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CanonicalWriter;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Membership;
import io.hotshot4j.api.types.NextEpoch;
import io.hotshot4j.api.types.Payload;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.api.types.View;
import io.hotshot4j.core.Effect;
import io.hotshot4j.core.Input;
import io.hotshot4j.runtime.internal.lane.Scheduling;
import io.hotshot4j.runtime.internal.payload.PayloadAndShareCache;
import io.hotshot4j.runtime.internal.payload.PayloadAssignment;
import io.hotshot4j.runtime.internal.pool.PendingReceipts;
import io.hotshot4j.runtime.internal.pool.TransactionPool;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;
import java.util.function.Function;

/** A leader's block builder with a scripted application and clock. A build may take 1 s. */
abstract class BlockBuilderScenario {
  static final long START = 1_700_000_000_123L;
  static final Hash INITIAL = stateAt(-1);
  static final PublicKey SELF = new PublicKey(Bytes.ofUtf8("self"));
  static final Genesis GENESIS =
      Genesis.of(Committee.ofEqualStake(List.of(new PublicKey(Bytes.ofUtf8("other")), SELF)))
          .withMaxBlockBytes(100_000);

  static final int POOL_SIZE = 400;

  final PendingReceipts receipts = new PendingReceipts();
  final List<BlockHeader> answers = new ArrayList<>();
  final List<BlockHeader> validated = new ArrayList<>();
  final List<String> troubles = new ArrayList<>();
  final List<Hash> skipped = new ArrayList<>();
  final Tasks lane = new Tasks();
  final UnfinishedCallbacks reads = new UnfinishedCallbacks(lane);
  final EmptyBlocksAfterDaFailure attempts = new EmptyBlocksAfterDaFailure(Duration.ZERO, () -> 0);
  Optional<NextEpoch> end = Optional.empty();
  long now = START;
  long budgetNanos = 1_000_000_000L;
  View view = new View(1);
  Hash initial = INITIAL;

  Function<Block, CompletionStage<Verdict>> validate =
      block -> accept(stateAt(block.header().timestampMillis()));
  BiFunction<BuildContext, BlockStamp, CompletionStage<BlockDraft>> build =
      (context, _) ->
          completedStage(BlockDraft.of(Payload.of(context.pending()), context.parentState()));

  private final Application application =
      new Application() {
        @Override
        public CompletionStage<BlockDraft> build(BuildContext context, BlockStamp stamp) {
          return build.apply(context, stamp);
        }

        @Override
        public CompletionStage<Verdict> validate(ProposedBlock block) {
          validated.add(block.block().header());
          return validate.apply(block.block());
        }

        @Override
        public CompletionStage<Void> onDecide(DecidedBlock block) {
          throw new AssertionError("nothing is decided");
        }
      };
  final TransactionPool pool =
      new TransactionPool(
          new PoolLimits(POOL_SIZE, 1 << 20, 1 << 20),
          REMEMBERED,
          GENESIS,
          List.of(),
          _ -> 0,
          _ -> Optional.empty(),
          true,
          true,
          () -> (now - START) * 1_000_000);
  final BlockBuilder builder =
      new BlockBuilder(
          new ApplicationCallDependencies(
              application, lane, pool, receipts, troubles::add, () -> {}, skipped::add),
          (block, payload, parent) ->
              application.validate(new ProposedBlock(block, payload, parent)),
          clock(),
          new PayloadAndShareCache(application, PayloadAssignment.of(GENESIS, SELF), 1000),
          () -> new PeerClockEstimator(Membership.of(GENESIS), 1, View.GENESIS),
          epochs(),
          reads);

  ApplicationStatesByBlock.State parent() {
    return new ApplicationStatesByBlock.State(
        GENESIS.withInitialState(initial).block(), StateRef.of(initial));
  }

  BlockBuilder.Job job() {
    return builder.job(
        new Effect.Build(view, parent().block(), budgetNanos),
        built -> answers.add(((Input.Built) built.input()).header()));
  }

  void start(BlockBuilder.Job job) {
    job.start(
        parent(),
        () -> true,
        Optional.of(List.of()),
        Membership.of(GENESIS).rootCertificate(),
        attempts,
        () -> {});
    lane.run();
  }

  void assertAnswer(int transactions, long timestampMillis, Hash state) {
    assertEquals(List.of(transactions), counts(answers));
    assertEquals(timestampMillis, answers.getFirst().timestampMillis());
    assertEquals(state, answers.getFirst().stateCommitment());
  }

  static List<Integer> counts(List<BlockHeader> headers) {
    return headers.stream().map(BlockHeader::transactionCount).toList();
  }

  static Hash stateAt(long millis) {
    return new CanonicalWriter(8).i64(millis).sha256();
  }

  static CompletionStage<Verdict> accept(Hash state) {
    return completedStage(Verdict.accept(StateRef.of(state)));
  }

  /** The builder asks only for the members and for the end of the epoch. */
  private EpochEndEligibility epochs() {
    return (EpochEndEligibility)
        Proxy.newProxyInstance(
            EpochEndEligibility.class.getClassLoader(),
            new Class<?>[] {EpochEndEligibility.class},
            (_, method, _) -> method.getName().equals("after") ? Membership.of(GENESIS) : end);
  }

  /** The builder uses only the two clocks. */
  private Scheduling clock() {
    return (Scheduling)
        Proxy.newProxyInstance(
            Scheduling.class.getClassLoader(),
            new Class<?>[] {Scheduling.class},
            (_, method, _) ->
                method.getName().equals("wallMillis") ? now : (now - START) * 1_000_000);
  }
}
