package io.hotshot4j.runtime.internal.application;

import static io.hotshot4j.runtime.internal.pool.Pools.REMEMBERED;
import static io.hotshot4j.runtime.internal.pool.Pools.blockAt;
import static io.hotshot4j.runtime.internal.pool.Pools.forwardOf;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.PoolLimits;
import io.hotshot4j.api.app.Application;
import io.hotshot4j.api.app.DecidedBlock;
import io.hotshot4j.api.app.ProposedBlock;
import io.hotshot4j.api.app.Screening;
import io.hotshot4j.api.app.Verdict;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Payload;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.api.types.View;
import io.hotshot4j.core.internal.SlowLinkTransitTime;
import io.hotshot4j.runtime.internal.pool.ForwardScreeningQueue;
import io.hotshot4j.runtime.internal.pool.PendingReceipts;
import io.hotshot4j.runtime.internal.pool.TransactionPool;
import io.hotshot4j.transport.PeerId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The pool and the lanes of an application with a {@link Screening}. */
class ScreeningTest {
  private static final PeerId ONE = new PublicKey(Bytes.ofUtf8("one")).toPeerId();
  private static final PeerId TWO = new PublicKey(Bytes.ofUtf8("two")).toPeerId();

  private final AtomicLong nanos = new AtomicLong();
  private final TransactionPool pool =
      new TransactionPool(
          PoolLimits.defaults(),
          REMEMBERED,
          Genesis.of(Committee.ofEqualStake(List.of(new PublicKey(Bytes.ofUtf8("only"))))),
          List.of(ONE, TWO),
          _ -> 0,
          _ -> Optional.empty(),
          true,
          true,
          () -> nanos.addAndGet(10 * SlowLinkTransitTime.MAX_NANOS)); // Nothing stays in transit.
  private final Tasks lane = new Tasks();
  private final Tasks worker = new Tasks();
  private final Set<String> refused = new HashSet<>();
  private final List<String> done = new ArrayList<>();
  private final Set<String> raised = new HashSet<>();
  private int prioritiesAsked;
  private final Screened application = new Screened();
  private final ForwardScreeningQueue queue =
      pool.screenForwards(application, worker::execute, () -> {});

  private final class Screened implements Application, Screening {
    @Override
    public Optional<Screening> screening() {
      return Optional.of(this);
    }

    @Override
    public List<Transaction> admitted(List<Transaction> all) {
      return all.stream().filter(this::admits).toList();
    }

    private boolean admits(Transaction forwarded) {
      if (forwarded.utf8().equals("fail")) {
        throw new IllegalStateException("as asked");
      }
      failIfAsked(forwarded, "admitted");
      return !refused.contains(forwarded.utf8());
    }

    @Override
    public long priority(Transaction pending) {
      if (pending.utf8().equals("deep")) {
        throw new StackOverflowError();
      }
      failIfAsked(pending, "priority");
      prioritiesAsked++;
      if (raised.contains(pending.utf8())) {
        return 100;
      }
      return pending.utf8().startsWith("!") ? Long.MAX_VALUE : pending.bytes().length();
    }

    @Override
    public List<Runnable> prepare(Payload payload) {
      payload.transactions().forEach(each -> failIfAsked(each, "prepare"));
      return payload.transactions().stream()
          .<Runnable>map(each -> () -> done.add(each.utf8() + " " + admits(each)))
          .toList();
    }

    @Override
    public CompletionStage<Verdict> validate(ProposedBlock block) {
      throw new AssertionError();
    }

    @Override
    public CompletionStage<Void> onDecide(DecidedBlock block) {
      throw new AssertionError();
    }
  }

  private static void failIfAsked(Transaction transaction, String method) {
    switch (transaction.utf8().replace(method + " throws ", "?")) {
      case "?memory" -> throw new OutOfMemoryError();
      case "?linkage" -> throw new LinkageError();
      case "?assertion" -> throw new AssertionError();
      default -> {}
    }
  }

  private static Payload payload(String... texts) {
    return Payload.of(Stream.of(texts).map(Transaction::ofUtf8).toList());
  }

  private List<String> select(int count) {
    return pool.select(new View(1), blockAt(0), count, 1 << 22).stream()
        .map(Transaction::utf8)
        .toList();
  }

  @Test
  void forwardsAreScreenedOnTheirLane() {
    refused.add("b");
    queue.add(ONE, forwardOf(payload("a", "b", "fail", "c").transactions()));
    assertEquals(0, pool.size());
    worker.run();
    assertEquals(List.of("a", "c"), select(9));
  }

  @Test
  void aPeerWithALongQueueLosesOnlyItsOwnForwards() {
    queue.add(ONE, forwardOf(payload("x".repeat(256 << 10)).transactions()));
    queue.add(ONE, forwardOf(payload("dropped").transactions()));
    queue.add(TWO, forwardOf(payload("other").transactions()));
    worker.run();
    queue.add(ONE, forwardOf(payload("later").transactions()));
    worker.run();
    assertEquals(List.of("other", "later"), select(9).subList(1, 3));
  }

  @Test
  void peersTakeTurns() {
    Stream.of("a", "b", "c")
        .forEach(each -> queue.add(ONE, forwardOf(payload(each).transactions())));
    queue.add(TWO, forwardOf(payload("other").transactions()));
    worker.run();
    assertEquals(List.of("a", "other", "b", "c"), select(9));
  }

  @Test
  void aCopyIsDroppedOnceItHasBeenSkippedOften() {
    var context =
        new ApplicationCallDependencies(
            application, lane, pool, new PendingReceipts(), done::add, () -> {}, _ -> {});
    PoolRecheck recheck = new PoolRecheck(context);
    pool.submit(Transaction.ofUtf8("own"));
    pool.addForwarded(ONE, forwardOf(payload("copy").transactions()));
    for (int turn = 1; turn <= 8; turn++) {
      pool.onBuilt(payload("own", "copy").transactions(), Payload.EMPTY);
      recheck.ask();
      lane.run();
      assertEquals(turn < 8 ? List.of("own", "copy") : List.of("own"), select(9));
    }
  }

  @Test
  void aSenderHasFewTransactionsOfTheHighestPriority() {
    pool.addForwarded(
        ONE,
        forwardOf(IntStream.range(0, 300).mapToObj(i -> Transaction.ofUtf8("!" + i)).toList()));
    pool.submit(Transaction.ofUtf8("own"));
    pool.prioritize(application, 280, 1 << 20);
    assertEquals(256, select(280).indexOf("own"));
  }

  @Test
  void aTransactionOnWhichPriorityOverflowsTheStackComesLast() {
    payload("deep", "a").transactions().forEach(pool::submit);

    pool.prioritize(application, 1, 1 << 20);

    assertEquals(List.of("a", "deep"), select(9));
  }

  @ParameterizedTest
  @ValueSource(strings = {"memory", "linkage", "assertion"})
  void anErrorAffectsOnlyItsTransaction(String error) {
    String last = "priority throws " + error;
    queue.add(ONE, forwardOf(payload(last, "admitted throws " + error, "a").transactions()));
    worker.run();

    pool.prioritize(application, 1, 1 << 20);

    assertEquals(List.of("a", last), select(9));
    var runner = new PreValidationTaskRunner(application, lane, worker::execute);
    assertThrows(
        RuntimeException.class,
        () -> runner.prepare(payload("prepare throws " + error), () -> false));
  }

  @Test
  void onlyAnOwnTransactionIsWithdrawn() {
    pool.submit(Transaction.ofUtf8("own"));
    pool.addForwarded(ONE, forwardOf(payload("copy").transactions()));
    assertTrue(pool.withdraw(Transaction.ofUtf8("own").hash()));
    assertFalse(pool.withdraw(Transaction.ofUtf8("copy").hash()));
    assertEquals(List.of("copy"), select(9));
  }

  @Test
  void aBacklogIsOfferedByPriorityAndThePassedOverComeLast() {
    payload("postponed", "a", "b", "cc", "ddd").transactions().forEach(pool::submit);
    pool.onBuilt(payload("postponed").transactions(), Payload.EMPTY);
    pool.prioritize(application, 3, 1 << 20);
    assertEquals(List.of("ddd", "cc", "a", "b", "postponed"), select(9));
    pool.prioritize(application, 3, 1 << 20);
    assertEquals(List.of("postponed"), select(1));
  }

  /** Ranks the pool, and removes and returns the transactions of one block. */
  private List<String> takeBlock(int count) {
    pool.prioritize(application, count, 1 << 22);
    List<String> block = select(count);
    block.forEach(each -> pool.withdraw(Transaction.ofUtf8(each).hash()));
    return block;
  }

  private List<String> submitNumbers(int count) {
    List<String> all = IntStream.range(0, count).mapToObj(String::valueOf).toList();
    all.forEach(each -> pool.submit(Transaction.ofUtf8(each)));
    return all;
  }

  @Test
  void drainingABacklogAsksForFewPrioritiesPerTransaction() {
    List<String> expected = new ArrayList<>(submitNumbers(20_000));
    expected.sort(Comparator.comparingInt(String::length).reversed());
    List<String> drained = new ArrayList<>();

    while (pool.size() > 200) {
      drained.addAll(takeBlock(200));
    }
    drained.addAll(takeBlock(200));

    assertEquals(expected, drained);
    assertTrue(prioritiesAsked < 7 * 20_000, "asked " + prioritiesAsked + " times");
  }

  @Test
  void anArrivalOvertakesABacklogAtOnceAndAChangedPriorityWithinARound() {
    submitNumbers(4_000);
    takeBlock(1);
    raised.add("3999");
    pool.submit(Transaction.ofUtf8("urgent"));

    List<String> blocks = Stream.generate(() -> takeBlock(1).getFirst()).limit(5).toList();

    assertEquals(List.of("urgent", "1001", "1002", "3999", "1003"), blocks);
  }

  @Test
  void aSenderGetsTheHighestPriorityAgainOnceItsTransactionsHaveLeft() {
    IntStream.range(0, 300).forEach(i -> pool.submit(Transaction.ofUtf8("!" + i)));
    pool.submit(Transaction.ofUtf8("ordinary"));
    takeBlock(256);

    assertEquals(List.of("!256"), takeBlock(1));
  }

  @Test
  void aNewTransactionIsForwardedBeforeThoseThatLeadersKeepSkipping() {
    payload("x".repeat(70_000), "y".repeat(70_000)).transactions().forEach(pool::submit);
    pool.onNextProposer(new View(1), true);
    for (int i = 0; i < 8; i++) {
      assertEquals(1, pool.takeForwards().transactions().size());
      pool.repeatForwards();
    }
    pool.takeForwards().transactions();
    payload("first", "second").transactions().forEach(pool::submit);
    pool.repeatForwards();
    assertEquals(payload("first", "second").transactions(), pool.takeForwards().transactions());
  }

  @Test
  void validationsFollowTheirPreparationsInOrder() {
    PreValidationTaskRunner preparationRunner =
        new PreValidationTaskRunner(application, lane, worker::execute);
    preparationRunner.prepare(payload("fail", "a"), () -> false).thenRun(() -> done.add("first"));
    preparationRunner.prepare(payload("over"), () -> true).thenRun(() -> done.add("second"));
    preparationRunner.prepare(payload(), () -> false).thenRun(() -> done.add("at once"));
    lane.run();
    assertEquals(List.of("at once"), done);
    worker.run();
    assertEquals(List.of("at once", "a true"), done);
    lane.run();
    assertEquals(List.of("at once", "a true", "first", "second"), done);
  }
}
