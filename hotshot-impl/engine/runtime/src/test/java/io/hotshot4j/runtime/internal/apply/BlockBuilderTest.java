package io.hotshot4j.runtime.internal.apply;

import static java.util.concurrent.CompletableFuture.completedStage;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertLinesMatch;
import static org.junit.jupiter.api.Assertions.assertTrue;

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
import io.hotshot4j.api.types.Proposer;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.api.types.View;
import io.hotshot4j.core.Effect;
import io.hotshot4j.core.Input;
import io.hotshot4j.runtime.internal.custody.PayloadAndShareCache;
import io.hotshot4j.runtime.internal.custody.PayloadAssignment;
import io.hotshot4j.runtime.internal.lane.Scheduling;
import io.hotshot4j.runtime.internal.pool.PendingReceipts;
import io.hotshot4j.runtime.internal.pool.TransactionPool;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class BlockBuilderTest {
  private static final long START = 1_700_000_000_123L;
  private static final Hash INITIAL = stateAt(-1);
  private static final PublicKey SELF = new PublicKey(Bytes.ofUtf8("self"));
  private static final Genesis GENESIS =
      Genesis.of(Committee.ofEqualStake(List.of(new PublicKey(Bytes.ofUtf8("other")), SELF)))
          .withMaxBlockBytes(100_000);

  /** Ten transactions of this length fill a block. */
  private static final int TENTH = 9_900;

  private final List<BlockHeader> answers = new ArrayList<>();
  private final List<BlockHeader> validated = new ArrayList<>();
  private final List<String> troubles = new ArrayList<>();
  private final List<Hash> skipped = new ArrayList<>();
  private final Tasks lane = new Tasks();
  private final UnfinishedCallbacks reads = new UnfinishedCallbacks(lane);
  private final EmptyBlocksAfterDaFailure attempts =
      new EmptyBlocksAfterDaFailure(Duration.ZERO, () -> 0);
  private Optional<NextEpoch> end = Optional.empty();
  private long now = START;
  private Hash initial = INITIAL;

  private Function<Block, CompletionStage<Verdict>> validate =
      block -> accept(stateAt(block.header().timestampMillis()));
  private BiFunction<BuildContext, BlockStamp, CompletionStage<BlockDraft>> build =
      (context, stamp) ->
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
  private final TransactionPool pool =
      new TransactionPool(
          PoolLimits.defaults(),
          GENESIS,
          List.of(),
          any -> 0,
          any -> Optional.empty(),
          true,
          true,
          () -> (now - START) * 1_000_000);
  private final BlockBuilder builder =
      new BlockBuilder(
          new ApplicationCallDependencies(
              application,
              lane,
              pool,
              new PendingReceipts(),
              troubles::add,
              () -> {},
              skipped::add,
              () -> false),
          (block, payload, parent) ->
              application.validate(new ProposedBlock(block, payload, parent)),
          GENESIS,
          clock(),
          new PayloadAndShareCache(application, PayloadAssignment.of(GENESIS, SELF), 1000),
          () -> new PeerClockEstimator(Membership.of(GENESIS), 1, View.GENESIS),
          epochs(),
          reads);

  BlockBuilderTest() {
    pool.submit(Transaction.ofUtf8("pending"));
  }

  @Test
  void theHeaderHasTheTimestampThatASlowBuildWasGiven() {
    List<BlockStamp> stamps = new ArrayList<>();
    build =
        (context, stamp) -> {
          stamps.add(stamp);
          now += 500;
          Hash state = stateAt(stamp.timestampMillis());
          return completedStage(new BlockDraft(Payload.of(context.pending()), state, Bytes.EMPTY));
        };
    start(job());
    assertEquals(
        List.of(BlockStamp.of(START, new Proposer(1, SELF))),
        stamps.stream()
            .map(it -> BlockStamp.of(it.timestampMillis(), it.proposer(), it.end()))
            .toList());
    assertAnswer(1, START, stateAt(START));
    assertEquals(List.of(0), counts(validated), "only the empty block is validated in advance");
  }

  @Test
  void aDraftWithTheParentsCommitmentGetsTheOneThatValidationReturns() {
    start(job());
    assertAnswer(1, START, stateAt(START));
  }

  @Test
  void aFailedBuildGivesAnEmptyBlockWithTheRightState() {
    build =
        (context, stamp) -> {
          now += 500;
          throw new IllegalStateException("no block");
        };
    start(job());
    assertAnswer(0, START, stateAt(START));
    assertEquals(1, troubles.size());
  }

  @Test
  void anOversizedDraftGivesAnEmptyBlockWithTheRightState() {
    Bytes tooLong = Bytes.wrap(new byte[BlockHeader.MAX_APPLICATION_BYTES + 1]);
    build = (context, stamp) -> completedStage(new BlockDraft(Payload.EMPTY, INITIAL, tooLong));
    start(job());
    assertAnswer(0, START, stateAt(START));
    assertEquals(1, troubles.size());
  }

  /** Fills the pool, and returns the sizes of the offers to an application that adds to them. */
  private List<Integer> offersToAdding(ToIntFunction<List<Transaction>> addedBytes, long millis) {
    pool.withdraw(Transaction.ofUtf8("pending").hash());
    IntStream.range(0, 20).forEach(i -> pool.submit(filler(i, TENTH)));
    List<Integer> offers = new ArrayList<>();
    validate = block -> accept(stateAt(7));
    build =
        (context, stamp) -> {
          now += millis;
          offers.add(context.pending().size());
          List<Transaction> all = new ArrayList<>(context.pending());
          all.add(filler(-1, addedBytes.applyAsInt(context.pending())));
          return completedStage(new BlockDraft(Payload.of(all), stateAt(7), Bytes.EMPTY));
        };
    return offers;
  }

  private static Transaction filler(int number, int length) {
    return Transaction.ofUtf8(String.valueOf(number).concat(" ".repeat(length)));
  }

  @Test
  void aDraftThatIsTooLargeIsBuiltAgainWithoutTheExcessUntilTheOfferIsCompleteAgain() {
    List<Integer> offers = offersToAdding(any -> TENTH, 0);
    for (int i = 0; i <= 16; i++) {
      start(job());
    }
    assertEquals(List.of(10, 9, 9), offers.subList(0, 3));
    assertEquals(List.of(9, 10, 9), offers.subList(16, offers.size()));
    assertEquals(Set.of(10), Set.copyOf(counts(answers)));
    assertLinesMatch(List.of("the draft for view 1 .* 9 transactions instead of 10.*"), troubles);
  }

  @Test
  void aSlowApplicationIsOfferedFewerTransactionsInLaterViews() {
    List<Integer> offers = offersToAdding(offer -> offer.size() * TENTH, 600);
    IntStream.range(0, 2).forEach(any -> start(job()));
    assertEquals(List.of(10, 5), offers);
    assertEquals(List.of(0, 6), counts(answers));
  }

  @Test
  void theOfferDoublesWhileDraftsAreSmall() {
    List<Integer> offers =
        offersToAdding(offer -> answers.isEmpty() && offer.size() > 2 ? 10 * TENTH : 0, 0);
    IntStream.range(0, 4).forEach(any -> start(job()));
    assertEquals(List.of(10, 5, 2, 4, 8, 8), offers);
  }

  @Test
  void aTransactionThatDoesNotFitAloneIsSkippedAndNamed() {
    Transaction first = filler(0, TENTH);
    List<Integer> offers = offersToAdding(offer -> offer.contains(first) ? 10 * TENTH : 0, 0);
    start(job());
    start(job());
    assertEquals(List.of(10, 5, 2, 1, 9, 0, 1, 10), offers, "its trial follows the first block");
    assertEquals(List.of(first.hash()), skipped);
    assertEquals(List.of(10, 11), counts(answers));
    assertTrue(troubles.get(1).contains("skipping transaction " + first.hash()), troubles.get(1));
    assertTrue(pool.contains(first.hash()));
  }

  @Test
  void aRunOfSuchTransactionsCostsOneDraftAndOneTrialEach() {
    List<Transaction> run = IntStream.range(0, 4).mapToObj(i -> filler(i, TENTH)).toList();
    List<Integer> offers =
        offersToAdding(offer -> offer.stream().anyMatch(run::contains) ? 10 * TENTH : 0, 0);
    start(job());
    assertEquals(List.of(10, 5, 2, 1, 9, 4, 2, 1, 0, 1, 1, 1), offers.subList(0, 12));
    assertEquals(List.of(0, 1, 0, 1, 0, 1, 0, 1), offers.subList(12, offers.size()));
  }

  /** Returns the sizes of the offers to an application that throws on some of 20 transactions. */
  private List<Integer> offersToThrowing(Predicate<List<Transaction>> throwsOn) {
    pool.withdraw(Transaction.ofUtf8("pending").hash());
    IntStream.range(0, 20).forEach(i -> pool.submit(filler(i, 0)));
    List<Integer> offers = new ArrayList<>();
    build =
        (context, stamp) -> {
          offers.add(context.pending().size());
          if (throwsOn.test(context.pending())) {
            throw new IllegalArgumentException("malformed");
          }
          Hash state = stateAt(stamp.timestampMillis());
          return completedStage(new BlockDraft(Payload.of(context.pending()), state, Bytes.EMPTY));
        };
    return offers;
  }

  @Test
  void oneBlockPassesAllTransactionsThatThrow() {
    List<Transaction> bad = List.of(filler(3, 0), filler(4, 0), filler(17, 0));
    offersToThrowing(offer -> offer.stream().anyMatch(bad::contains));

    start(job());

    assertEquals(List.of(17), counts(answers));
    assertEquals(bad.stream().map(Transaction::hash).toList(), skipped);
    assertEquals(17, pool.proposable());
    assertEquals(Optional.empty(), builder.drafts.outage.reason(true));
  }

  @Test
  void aTrialThatWaitsForTheApplicationDoesNotReduceTheNextOffer() {
    offersToThrowing(
        offer -> {
          now += !answers.isEmpty() && offer.equals(List.of(filler(3, 0))) ? 350 : 0;
          return answers.isEmpty() && offer.contains(filler(3, 0));
        });

    start(job());
    start(job());

    assertEquals(List.of(19, 20), counts(answers));
  }

  @Test
  void aDraftThatEndsAfterTheProposalStillLimitsTheNextOffer() {
    List<Integer> offers = offersToThrowing(offer -> false);
    var timely = build;
    var resumed = new CompletableFuture<Void>();
    build = (context, stamp) -> timely.apply(context, stamp).thenCombine(resumed, (it, any) -> it);
    BlockBuilder.Job job = job();
    start(job);
    build = timely;
    now += 1_000;
    job.onLate();
    lane.run();
    now += 19_000;
    resumed.complete(null);
    lane.run();

    start(job());

    assertEquals(List.of(20, 1), offers.stream().filter(count -> count > 0).toList());
  }

  @Test
  void aTransactionThatFailsOnlyBesideAnotherIsNotSkipped() {
    offersToThrowing(offer -> offer.containsAll(List.of(filler(3, 0), filler(9, 0))));

    start(job());

    assertEquals(List.of(19), counts(answers));
    assertEquals(List.of(), skipped);
    assertEquals(20, pool.proposable());
  }

  @Test
  void aSkippedTransactionIsTriedAloneAtGrowingIntervalsUntilItSucceeds() {
    List<Long> trials = new ArrayList<>();
    Transaction bad = filler(5, 0);
    offersToThrowing(
        offer -> {
          if (offer.equals(List.of(bad))) {
            trials.add((now - START) / 1_000);
          }
          return offer.contains(bad) && now - START < 10_000;
        });

    for (int second = 0; second <= 16; second++, now += 1_000) {
      start(job());
    }

    assertEquals(List.of(0L, 1L, 3L, 7L, 15L), trials);
    assertEquals(List.of(19, 20), counts(answers.subList(15, 17)));
    assertEquals(List.of(bad.hash()), skipped);
  }

  @Test
  void anOutageSkipsNothingAndEndsWithTheFirstDraftThatSucceeds() {
    List<Integer> offers = offersToThrowing(offer -> answers.isEmpty());

    start(job());
    assertTrue(builder.drafts.outage.reason(false).orElseThrow().contains("build failed"));
    assertEquals(20, pool.proposable());
    start(job());

    assertEquals(List.of(20, 1, 19, 1, 0, 20), offers);
    assertEquals(List.of(), skipped);
    assertEquals(Optional.empty(), builder.drafts.outage.reason(true));
  }

  @Test
  void anOwnPoolIsOfferedNoMoreThanTheWindowAndKeepsBlocksComing() {
    pool.withdraw(Transaction.ofUtf8("pending").hash());
    pool.window().onSent(new View(1), 8 * TENTH);
    pool.window().onViewEntered(new View(2), false);
    List<Transaction> own = IntStream.range(0, 3).mapToObj(i -> filler(i, 3 * TENTH)).toList();
    build =
        (context, stamp) -> {
          assertEquals(GENESIS.maxBlockBytes(), context.maxPayloadBytes());
          Payload payload = Payload.of(stamp.withoutUndecided(own));
          return completedStage(BlockDraft.of(payload, context.parentState()));
        };

    start(job());

    assertEquals(List.of(1), counts(answers));
    assertTrue(pool.hasHeldBack());
  }

  @Test
  void theEmptyBlockIsReadyWhileBuildStillOccupiesTheLane() {
    BlockBuilder.Job job = job();
    build =
        (context, stamp) -> {
          if (!context.pending().isEmpty()) {
            now += 500;
            job.onLate();
            assertAnswer(0, START, stateAt(START));
          }
          return new CompletableFuture<>();
        };
    start(job);
    assertEquals(1, answers.size());
  }

  @Test
  void aStateThatChangesOnlyLaterKeepsTheTimestampThatWasValidated() {
    learnThatEmptyBlocksChangeTheState(stateAt(1));
    validate = block -> accept(block.header().timestampMillis() > START ? stateAt(2) : INITIAL);
    build = (context, stamp) -> new CompletableFuture<>();
    BlockBuilder.Job job = job();
    start(job);
    now += 500;
    job.onLate();
    assertAnswer(0, START, INITIAL);
  }

  @Test
  void aLateLeaderWaitsForTheLaneRatherThanProposeAWrongState() {
    learnThatEmptyBlocksChangeTheState(INITIAL);
    build = (context, stamp) -> new CompletableFuture<>();
    BlockBuilder.Job job = job();
    job.onLate();
    assertEquals(List.of(), answers);
    now += 500;
    start(job);
    assertAnswer(0, START + 500, stateAt(START + 500));
  }

  @Test
  void anApplicationWithoutStateIsNeverAskedInAdvance() {
    initial = Hash.ZERO;
    start(job());
    assertAnswer(1, START, Hash.ZERO);
    answers.clear();
    job().onLate();
    assertAnswer(0, START, Hash.ZERO);
    assertEquals(List.of(), validated);
  }

  @Test
  void aStateThatStartsAtZeroIsCorrectedOnceItHasChanged() {
    initial = Hash.ZERO;
    start(job());
    builder.onVerdict(answers.remove(0), parent(), Verdict.accept(StateRef.of(stateAt(START))));
    start(job());
    assertAnswer(1, START, stateAt(START));
  }

  @Test
  void aConstantStateIsValidatedInAdvanceOnlyOnce() {
    validate = block -> accept(INITIAL);
    start(job());
    start(job());
    assertEquals(List.of(0, 1), counts(validated));
    assertEquals(List.of(1, 1), counts(answers));
  }

  @Test
  void slowValidationDoesNotKeepTransactionsOutOfABlockThatMayBeRight() {
    validate = block -> new CompletableFuture<>();
    BlockBuilder.Job job = job();
    start(job);
    job.onLate();
    assertAnswer(1, START, INITIAL);
  }

  @Test
  void aRestoreWaitsForValidationInAdvanceAndDiscardsItsResult() {
    CompletableFuture<Verdict> verdict = new CompletableFuture<>();
    validate = block -> verdict;
    start(job());
    CompletableFuture<Void> ended = new CompletableFuture<>();
    reads.discard(ended);
    assertFalse(ended.isDone());
    verdict.complete(Verdict.accept(StateRef.of(stateAt(2))));
    lane.run();
    assertTrue(ended.isDone());
    assertAnswer(1, START, INITIAL);
  }

  @Test
  void aDraftThatIsRejectedInAdvanceIsNotProposed() {
    validate = block -> completedStage(Verdict.reject("no"));
    start(job());
    assertAnswer(0, START, INITIAL);
    assertEquals(List.of(), skipped);
    assertEquals(Optional.empty(), builder.drafts.outage.reason(false));
    assertTrue(builder.drafts.outage.reason(true).orElseThrow().contains("rejects the block: no"));
  }

  @Test
  void timeSpentOnTheEmptyBlockIsTakenFromTheTimeLeft() {
    List<Duration> left = new ArrayList<>();
    validate =
        block -> {
          now += 300;
          return accept(INITIAL);
        };
    build =
        (context, stamp) -> {
          left.add(context.timeLeft());
          return new CompletableFuture<>();
        };
    start(job());
    assertEquals(List.of(Duration.ofMillis(700)), left);
  }

  @Test
  void duringAPauseADraftWithTransactionsIsReplacedAndNothingOfItsHeaderIsKept() {
    pauseAndIgnoreTheLimit();
    start(job());
    assertAnswer(0, START, stateAt(START));
    assertEquals(GENESIS.header().application(), answers.get(0).application());
    assertEquals(1, troubles.size());
    assertEquals(1, pool.proposable());
  }

  /** Otherwise no empty block would ever end the pause, even with the DA committee back. */
  @Test
  void duringAPauseTheDraftStaysIfTheApplicationRejectsTheEmptyBlock() {
    initial = Hash.ZERO;
    pauseAndIgnoreTheLimit();
    validate = block -> completedStage(Verdict.reject("a block needs a transaction"));
    start(job());
    assertAnswer(1, START, stateAt(7));
  }

  @Test
  void duringAPauseTheEmptyBlockEndsTheEpochAlsoAfterAFailedBuild() {
    pauseAndIgnoreTheLimit();
    end = Optional.of(NextEpoch.of(2, GENESIS.committee()));
    start(job());
    build = (context, stamp) -> CompletableFuture.failedStage(new IllegalStateException("none"));
    start(job());
    assertEquals(List.of(0, 0), counts(answers));
    answers.forEach(header -> assertEquals(end, header.end()));
  }

  @Test
  void theEmptyBlockIsValidatedInAdvanceOnlyAfterABuildHasHeldTheLaneTooLong() {
    assertEquals(1, validationsOfBuilds(10, 999));
    assertEquals(0, validationsOfBuilds(1, 1_000));
    assertEquals(BlockBuilder.GUARDED_BUILDS, validationsOfBuilds(100, 0));
  }

  @Test
  void aLateOrFailedBuildAfterTimelyOnesStillGivesTheRightEmptyBlock() {
    validationsOfBuilds(2, 0);
    build = (context, stamp) -> new CompletableFuture<>();
    BlockBuilder.Job job = job();
    start(job);
    job.onLate();
    lane.run();
    assertAnswer(0, START, stateAt(START));
    answers.clear();
    build = (context, stamp) -> CompletableFuture.failedStage(new IllegalStateException("none"));
    start(job());
    assertAnswer(0, START, stateAt(START));
  }

  @Test
  void theEmptyBlockIsNotValidatedOnceARestoreHasBegun() {
    validationsOfBuilds(2, 0);
    build = (context, stamp) -> new CompletableFuture<>();
    BlockBuilder.Job job = job();
    start(job);
    reads.discard(new CompletableFuture<>());
    job.onLate();
    lane.run();
    assertAnswer(0, START, INITIAL);
  }

  private int validationsOfBuilds(int count, long millisEach) {
    build =
        (context, stamp) -> {
          now += millisEach;
          return completedStage(new BlockDraft(Payload.EMPTY, stateAt(7), Bytes.EMPTY));
        };
    validated.clear();
    for (int i = 0; i < count; i++) {
      start(job());
    }
    answers.clear();
    return validated.size();
  }

  private void pauseAndIgnoreTheLimit() {
    attempts.onSent(new View(1), 100);
    attempts.onViewEntered(new View(2), false);
    Payload own = Payload.of(List.of(Transaction.ofUtf8("own")));
    build =
        (context, stamp) -> completedStage(new BlockDraft(own, stateAt(7), Bytes.ofUtf8("index")));
  }

  private void learnThatEmptyBlocksChangeTheState(Hash declared) {
    BlockHeader header = GENESIS.header().withStateCommitment(declared);
    builder.onVerdict(header, parent(), Verdict.accept(StateRef.of(stateAt(1))));
  }

  private ApplicationStatesByBlock.State parent() {
    return new ApplicationStatesByBlock.State(
        GENESIS.withInitialState(initial).block(), StateRef.of(initial));
  }

  private BlockBuilder.Job job() {
    return builder.job(
        new Effect.Build(new View(1), parent().block(), 1_000_000_000),
        built -> answers.add(((Input.Built) built.input()).header()));
  }

  private void start(BlockBuilder.Job job) {
    job.start(
        parent(),
        () -> true,
        Optional.of(List.of()),
        Membership.of(GENESIS).rootCertificate(),
        attempts,
        () -> {});
    lane.run();
  }

  private void assertAnswer(int transactions, long timestampMillis, Hash state) {
    assertEquals(List.of(transactions), counts(answers));
    assertEquals(timestampMillis, answers.get(0).timestampMillis());
    assertEquals(state, answers.get(0).stateCommitment());
  }

  private static List<Integer> counts(List<BlockHeader> headers) {
    return headers.stream().map(BlockHeader::transactionCount).toList();
  }

  private static Hash stateAt(long millis) {
    return new CanonicalWriter(8).i64(millis).sha256();
  }

  private static CompletionStage<Verdict> accept(Hash state) {
    return completedStage(Verdict.accept(StateRef.of(state)));
  }

  /** The builder asks only for the members and for the end of the epoch. */
  private EpochEndEligibility epochs() {
    return (EpochEndEligibility)
        Proxy.newProxyInstance(
            EpochEndEligibility.class.getClassLoader(),
            new Class<?>[] {EpochEndEligibility.class},
            (proxy, method, arguments) ->
                method.getName().equals("after") ? Membership.of(GENESIS) : end);
  }

  /** The builder uses only the two clocks. */
  private Scheduling clock() {
    return (Scheduling)
        Proxy.newProxyInstance(
            Scheduling.class.getClassLoader(),
            new Class<?>[] {Scheduling.class},
            (proxy, method, arguments) ->
                method.getName().equals("wallMillis") ? now : (now - START) * 1_000_000);
  }
}
