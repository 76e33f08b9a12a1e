package io.hotshot4j.runtime.internal.application;

import static io.hotshot4j.runtime.internal.pool.Pools.blockAt;
import static java.util.concurrent.CompletableFuture.completedStage;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertLinesMatch;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.SubmitResult;
import io.hotshot4j.api.TransactionRefusedException;
import io.hotshot4j.api.app.BlockDraft;
import io.hotshot4j.api.app.BlockStamp;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Payload;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.api.types.View;
import io.hotshot4j.core.Effect;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The transactions that a leader offers, proposes and blames when drafts fail or are slow. */
class DraftRequesterTest extends BlockBuilderScenario {
  /** Ten transactions of this length fill a block. */
  private static final int TENTH = 9_900;

  /** The number of transactions in each call of {@code build}. */
  private final List<Integer> offers = new ArrayList<>();

  private final Map<Hash, Payload> drafted = new HashMap<>();
  private int submitted;

  private static Transaction filler(int number, int length) {
    return Transaction.ofUtf8(String.valueOf(number).concat(" ".repeat(length)));
  }

  private List<Transaction> submit(int count, int length) {
    var all = IntStream.range(0, count).mapToObj(i -> filler(submitted + i, length)).toList();
    submitted += count;
    all.forEach(each -> assertEquals(SubmitResult.ACCEPTED, pool.submit(each)));
    return all;
  }

  private void buildWith(BiFunction<List<Transaction>, BlockStamp, List<Transaction>> choose) {
    validate = _ -> accept(stateAt(7));
    build =
        (context, stamp) -> {
          offers.add(context.pending().size());
          Payload payload = Payload.of(choose.apply(context.pending(), stamp));
          drafted.put(payload.merkleRoot(), payload);
          return completedStage(new BlockDraft(payload, stateAt(7), Bytes.EMPTY));
        };
  }

  private void throwOn(Predicate<List<Transaction>> fails) {
    buildWith((offer, _) -> {
      if (fails.test(offer)) {
        throw new IllegalArgumentException("malformed");
      }
      return offer;
    });
  }

  private void throwOnAnyOf(List<Transaction> bad) {
    throwOn(offer -> !Collections.disjoint(offer, bad));
  }

  /** Makes the application add a transaction of its own to each offer that is not empty. */
  private void add(ToIntFunction<List<Transaction>> addedBytes, long millis) {
    buildWith((offer, _) -> {
      now += millis;
      List<Transaction> all = new ArrayList<>(offer);
      if (!offer.isEmpty()) {
        all.add(filler(-1, addedBytes.applyAsInt(offer)));
      }
      return all;
    });
  }

  /** Runs a turn whose block is decided, and returns its transactions from the pool. */
  private List<Transaction> turn() {
    offers.clear();
    start(job());
    Payload proposed = drafted.getOrDefault(answers.getLast().payloadCommitment(), Payload.EMPTY);
    List<Transaction> taken =
        proposed.transactions().stream().filter(it -> pool.contains(it.hash())).toList();
    pool.onDecided(blockAt(view.value()), proposed);
    view = new View(view.value() + 1);
    return taken;
  }

  /** Runs turns a second apart, and returns the decided transactions. */
  private List<Transaction> turns(int count) {
    List<Transaction> all = new ArrayList<>();
    for (int i = 0; i < count; i++, now += 1_000) {
      all.addAll(turn());
    }
    return all;
  }

  private void assertSkipped(List<Transaction> expected) {
    assertEquals(
        Set.copyOf(expected.stream().map(Transaction::hash).toList()), Set.copyOf(skipped));
    assertEquals(expected.size(), skipped.size());
  }

  private static Set<Transaction> without(List<Transaction> all, List<Transaction> some) {
    return Set.copyOf(all.stream().filter(each -> !some.contains(each)).toList());
  }

  @Test
  void aHealthyTurnHasOneDraftOfTheWholeBacklog() {
    throwOn(_ -> false);
    for (int count : List.of(1, 300, 2, 400)) {
      assertEquals(submit(count, 0), turn());
      assertEquals(List.of(count), offers);
    }
  }

  @Test
  void aDraftThatIsTooLargeIsBuiltAgainWithoutTheExcessAndBlamesNothing() {
    List<Transaction> all = submit(20, TENTH);
    add(_ -> TENTH, 0);

    assertEquals(all.subList(0, 9), turn());
    assertTrue(offers.size() <= 10, offers::toString);
    assertLinesMatch(List.of("the draft for view 1 .* one of 10 transactions"), troubles);
    assertEquals(Set.copyOf(all.subList(9, 20)), Set.copyOf(turns(2)));
    assertSkipped(List.of());

    throwOn(_ -> false);
    assertEquals(submit(10, TENTH), turn());
    assertEquals(List.of(10), offers);
  }

  @Test
  void aSlowApplicationWhoseDraftsAreTooLargeGetsSmallerOffersInLaterViews() {
    List<Transaction> all = submit(20, TENTH);
    add(offer -> offer.size() * TENTH, 600);

    turn();
    assertTrue(offers.size() <= 2, offers::toString);
    assertFalse(turn().isEmpty());
    assertTrue(offers.getFirst() <= 5, offers::toString);
    turns(all.size());
    assertEquals(0, pool.size());
    assertSkipped(List.of());
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 4})
  void transactionsThatDoNotFitAloneAreSkippedAndNamed(int count) {
    List<Transaction> all = submit(20, TENTH);
    List<Transaction> large = all.subList(0, count);
    add(offer -> Collections.disjoint(offer, large) ? 0 : 10 * TENTH, 0);

    assertFalse(turn().isEmpty());
    assertTrue(offers.size() <= 6 + 4 * count, offers::toString);
    turns(8);

    assertSkipped(large);
    assertEquals(count, pool.size());
    String line = "skipping transaction " + large.getFirst().hash();
    assertTrue(troubles.stream().anyMatch(it -> it.contains(line)), troubles::toString);
  }

  @Test
  void oneBlockPassesAllTransactionsThatThrow() {
    List<Transaction> all = submit(20, 0);
    List<Transaction> bad = List.of(all.get(3), all.get(4), all.get(17));
    throwOnAnyOf(bad);

    assertEquals(without(all, bad), Set.copyOf(turn()));
    assertTrue(offers.size() <= 25, offers::toString);
    assertEquals(List.of(), turns(2));
    assertSkipped(bad);
    assertEquals(0, pool.proposable());
    assertEquals(Optional.empty(), builder.drafts.outage.reason(true));
  }

  @Test
  void aSlowTrialDoesNotReduceTheNextOffer() {
    Transaction bad = submit(20, 0).get(3);
    throwOnAnyOf(List.of(bad));
    turns(1);
    throwOn(offer -> {
      now += offer.equals(List.of(bad)) ? 350 : 0;
      return offer.contains(bad);
    });
    turn();
    assertTrue(offers.contains(1), offers::toString);

    assertEquals(submit(100, 0), turn());
  }

  @Test
  void aDraftThatEndsAfterTheProposalStillLimitsTheNextOffer() {
    submit(20, 0);
    throwOn(_ -> false);
    var timely = build;
    var resumed = new CompletableFuture<Void>();
    build = (context, stamp) -> timely.apply(context, stamp).thenCombine(resumed, (it, _) -> it);
    BlockBuilder.Job job = job();
    start(job);
    build = timely;
    now += 1_000;
    job.onLate();
    lane.run();
    now += 19_000;
    resumed.complete(null);
    lane.run();

    turn();

    assertEquals(1, offers.getFirst());
  }

  @Test
  void aTransactionThatFailsOnlyBesideAnotherIsNotSkipped() {
    List<Transaction> all = submit(20, 0);
    throwOn(offer -> offer.containsAll(List.of(all.get(3), all.get(9))));

    assertEquals(19, turn().size());
    assertEquals(1, turns(2).size());
    assertSkipped(List.of());
  }

  @Test
  void aSkippedTransactionIsTriedAtGrowingIntervalsUntilItSucceeds() {
    Transaction bad = submit(20, 0).get(5);
    List<Long> trials = new ArrayList<>();
    throwOn(offer -> {
      if (offer.contains(bad) && now > START) {
        trials.add((now - START) / 1_000);
      }
      return offer.contains(bad) && now - START < 10_000;
    });

    for (int second = 0; second <= 20; second++) {
      assertTrue(turns(1).size() >= (second == 0 ? 19 : 1));
      submit(1, 0);
    }

    assertEquals(List.of(1L, 2L, 4L, 8L, 16L), trials.stream().distinct().toList());
    assertFalse(pool.contains(bad.hash()));
    assertSkipped(List.of(bad));
  }

  @Test
  void anOutageSkipsNothingAndEndsWithTheFirstDraftThatSucceeds() {
    List<Transaction> all = submit(20, 0);
    throwOn(_ -> true);
    turns(3);
    assertTrue(offers.size() <= 2, offers::toString);
    assertTrue(builder.drafts.outage.reason(false).orElseThrow().contains("build failed"));
    assertEquals(20, pool.proposable());

    throwOn(_ -> false);

    assertEquals(all, turn());
    assertEquals(List.of(20), offers);
    assertSkipped(List.of());
    assertEquals(Optional.empty(), builder.drafts.outage.reason(true));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aReportedTransactionNeedsNoSearch(boolean failsAfterwards) {
    List<Transaction> all = submit(100, 0);
    Transaction bad = all.get(37);
    buildWith((offer, stamp) -> {
      if (offer.contains(bad)) {
        var failure = new IllegalArgumentException("out of gas");
        stamp.reportFailure(bad, failure);
        if (failsAfterwards) {
          throw failure;
        }
      }
      return offer.stream().filter(each -> !each.equals(bad)).toList();
    });

    assertEquals(without(all, List.of(bad)), Set.copyOf(turn()));
    assertTrue(offers.size() <= (failsAfterwards ? 3 : 1), offers::toString);
    turns(2);
    assertSkipped(List.of(bad));
    assertTrue(troubles.getLast().contains("out of gas"), troubles::toString);
  }

  @Test
  void aReportOfATransactionThatWasNotOfferedIsIgnored() {
    buildWith((offer, stamp) -> {
      stamp.reportFailure(filler(5, 0), new IllegalArgumentException("unknown"));
      return offer;
    });

    assertEquals(submit(5, 0), turn());
    assertEquals(List.of(), troubles);
    assertTrue(pool.suspects().isEmpty());
  }

  @Test
  void theTargetTimeGrowsWithValidationUpToAThirdOfTheDeadline() {
    List<Long> targets = new ArrayList<>();
    build =
        (_, stamp) -> {
          targets.add(stamp.targetTime().toMillis());
          return completedStage(new BlockDraft(Payload.EMPTY, stateAt(7), Bytes.EMPTY));
        };
    initial = Hash.ZERO;
    for (long millis : List.of(0, 300, 4_000)) {
      builder.drafts.size.validations.add(10, millis * 1_000_000);
      start(builder.job(new Effect.Build(view, parent().block(), 15_000_000_000L), _ -> {}));
    }

    assertEquals(List.of(400L, 1_000L, 5_000L), targets);
  }

  @Test
  void anOverrunLimitsOffersUntilTheBacklogHasEnded() {
    builder.drafts.size.onOverrun();
    buildWith((offer, _) -> {
      now += 5L * offer.size();
      return offer;
    });
    submit(200, 0);
    assertEquals(64, turn().size());
    assertEquals(64, turn().size());
    turns(2);
    for (int i = 0; i < 2; i++) {
      assertEquals(submit(1, 0), turn());
    }

    submit(150, 0);
    assertEquals(150, turn().size());
  }

  @Test
  void aDraftAfterASlowFailureGetsOnlyWhatIsLeftOfTheLimit() {
    List<Transaction> own = IntStream.range(0, 300).mapToObj(i -> filler(i, 0)).toList();
    List<Integer> sizes = new ArrayList<>();
    buildWith((_, stamp) -> {
      List<Transaction> offer = stamp.withoutUndecided(own);
      sizes.add(offer.size());
      if (offer.contains(own.getFirst())) {
        now += 400;
        throw new IllegalArgumentException("malformed");
      }
      return offer;
    });
    builder.drafts.size.onOverrun();

    turn();

    assertEquals(List.of(64, 22), sizes);
  }

  @Test
  void aBacklogWithSeveralSlowFailuresYieldsTransactionsInTheFirstTurn() {
    budgetNanos = 15_000_000_000L;
    List<Transaction> all = submit(64, 0);
    List<Transaction> bad = List.of(all.get(5), all.get(40), all.get(50));
    throwOn(offer -> {
      now += 10L * offer.size();
      return !Collections.disjoint(offer, bad);
    });

    assertEquals(all.subList(56, 64), turn());
    assertEquals(List.of(64, 32, 16, 8), offers);
  }

  @Test
  void aSearchHasTimeForSeveralCallsOfAFixedCost() {
    budgetNanos = 15_000_000_000L;
    List<Transaction> all = submit(8, 0);
    builder.drafts.size.validations.add(1, 400_000_000L);
    throwOn(offer -> {
      now += 400;
      return offer.contains(all.get(3));
    });

    assertEquals(without(all, all.subList(3, 4)), Set.copyOf(turns(2)));
  }

  @Test
  void aFullPoolEvictsABlamedTransactionAndFailsItsReceipt() {
    Transaction bad = Transaction.ofUtf8("bad");
    var receipt = receipts.submit(pool, bad).toCompletableFuture();
    throwOnAnyOf(List.of(bad));
    submit(5, 0);
    turns(3);
    submit(POOL_SIZE - 1, 0);
    assertFalse(receipt.isDone());

    submit(1, 0);

    assertFalse(pool.contains(bad.hash()));
    var failure = assertThrows(CompletionException.class, () -> receipt.getNow(null));
    assertInstanceOf(TransactionRefusedException.class, failure.getCause());
    assertEquals(SubmitResult.POOL_FULL, pool.submit(Transaction.ofUtf8("one too many")));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aFullPoolEvictsNothingInAnOutageAndStaysBounded(boolean sparesEmptyBlocks) {
    List<Transaction> all = submit(POOL_SIZE, 0);
    throwOn(offer -> !offer.isEmpty() || !sparesEmptyBlocks);

    for (int i = 0; i < POOL_SIZE; i++) {
      turns(1);
      pool.submit(Transaction.ofUtf8("new " + i));
    }

    assertSkipped(List.of());
    assertTrue(all.stream().allMatch(each -> pool.contains(each.hash())));
    assertTrue(pool.size() <= POOL_SIZE * 5 / 4 + 1, pool.size() + " transactions");
    throwOn(_ -> false);
    turns(3);
    assertEquals(0, pool.size());
  }

  @Test
  void aPoolFullOfBadTransactionsTakesGoodOnesWithoutOtherTraffic() {
    throwOnAnyOf(submit(POOL_SIZE, 0));
    turns(5);

    assertEquals(submit(1, 0), turns(3));
    assertEquals(submit(50, 0), turns(3));
  }

  @Test
  void aBlamedTransactionThatIsSubmittedAgainCanBeEvicted() {
    Transaction bad = submit(5, 0).getFirst();
    throwOnAnyOf(List.of(bad));
    turns(3);
    pool.withdraw(bad.hash());
    pool.submit(bad);

    submit(POOL_SIZE, 0);

    assertFalse(pool.contains(bad.hash()));
  }

  @Test
  void whenOneSkippedTransactionSucceedsTheOthersFollowInOneDraft() {
    List<Transaction> early = submit(20, 0).subList(0, 10);
    throwOnAnyOf(early);
    turns(40);
    assertSkipped(early);
    throwOn(_ -> false);

    for (int i = 0; i < 60 && pool.size() == early.size(); i++) {
      turns(1);
    }

    assertEquals(0, pool.size());
    assertTrue(offers.size() <= 2, offers::toString);
  }

  @Test
  void theSuspectsOfAnOutageFollowWithoutASearch() {
    throwOn(offer -> !offer.isEmpty());
    for (int i = 0; i < 5; i++) {
      submit(20, 0);
      turns(1);
    }
    throwOn(_ -> false);

    submit(1, 0);

    for (int i = 0; i < 2; i++) {
      turn();
      assertTrue(offers.size() <= 3, offers::toString);
    }
    assertEquals(0, pool.size());
  }

  @Test
  void slowFailuresTakeAtMostHalfOfTheTime() {
    List<Transaction> bad = submit(30, 0);
    throwOn(offer -> {
      boolean fails = !Collections.disjoint(offer, bad);
      now += fails ? 300 : 0;
      return fails;
    });
    turns(3);
    long began = now;

    for (int i = 0; i < 200; i++, now += 100) {
      submit(1, 0);
      turn();
    }

    assertTrue(now - began < 2 * 200 * 100, now - began + " ms");
    assertTrue(pool.size() <= bad.size() + 1, pool.size() + " transactions");
  }

  @Test
  void aMemberIsReadyAgainOnceNoNewTransactionHasFailedFor30Seconds() {
    throwOn(offer -> !offer.isEmpty());
    for (int second = 0; second <= 30; second++) {
      assertEquals(Optional.empty(), builder.drafts.outage.reason(false));
      submit(1, 0);
      turns(1);
    }
    assertTrue(builder.drafts.outage.reason(false).orElseThrow().contains("all new transactions"));

    turns(31);

    assertEquals(Optional.empty(), builder.drafts.outage.reason(false));
  }

  @Test
  void anOwnPoolIsOfferedNoMoreThanTheWindowAndKeepsBlocksComing() {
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
}
