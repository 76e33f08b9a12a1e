package io.hotshot4j.runtime.internal.application;

import static io.hotshot4j.runtime.internal.pool.Pools.REMEMBERED;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.hotshot4j.api.PoolLimits;
import io.hotshot4j.api.app.Application;
import io.hotshot4j.api.app.DecidedBlock;
import io.hotshot4j.api.app.ProposedBlock;
import io.hotshot4j.api.app.Verdict;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Payload;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.runtime.internal.pool.PendingReceipts;
import io.hotshot4j.runtime.internal.pool.TransactionPool;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class PoolRecheckTest {
  private final Genesis genesis =
      Genesis.of(Committee.ofEqualStake(List.of(new PublicKey(Bytes.ofUtf8("only")))));
  private final TransactionPool pool =
      new TransactionPool(
          PoolLimits.defaults(),
          REMEMBERED,
          genesis,
          List.of(),
          _ -> 0,
          _ -> Optional.empty(),
          true,
          true,
          () -> 0);
  private final List<String> troubles = new ArrayList<>();
  private final List<String> asked = new ArrayList<>();
  private final Set<String> useless = new HashSet<>();
  private final Set<String> failing = new HashSet<>();
  private final Tasks tasks = new Tasks();
  private int changes;

  private final Application application =
      new Application() {
        @Override
        public Optional<String> objectionToPending(Transaction transaction) {
          String text = transaction.utf8();
          asked.add(text);
          if (failing.contains(text)) {
            throw new IllegalStateException("no answer");
          }
          return useless.contains(text) ? Optional.of("useless") : Optional.empty();
        }

        @Override
        public CompletionStage<Verdict> validate(ProposedBlock block) {
          throw new AssertionError();
        }

        @Override
        public CompletionStage<Void> onDecide(DecidedBlock block) {
          throw new AssertionError();
        }
      };
  private final PoolRecheck recheck =
      new PoolRecheck(
          new ApplicationCallDependencies(
              application,
              tasks,
              pool,
              new PendingReceipts(),
              troubles::add,
              () -> changes++,
              _ -> {}));

  /** In the pool, and a leader has had them. */
  private static List<Transaction> numbered(int from, int to) {
    return IntStream.range(from, to).mapToObj(i -> Transaction.ofUtf8("" + i)).toList();
  }

  private void passOver(int from, int to) {
    numbered(from, to).forEach(pool::submit);
    pool.onBuilt(numbered(from, to), Payload.EMPTY);
  }

  @Test
  void onlyWhatWasPassedOverIsAskedAbout() {
    numbered(1, 3).forEach(pool::submit);
    recheck.ask();
    tasks.run();
    assertEquals(List.of(), asked);
    useless.add("4");
    passOver(4, 6);
    recheck.ask();
    tasks.run();
    assertEquals(List.of("4", "5"), asked);
    assertEquals(3, pool.size());
    assertEquals(1, changes);
    assertEquals(List.of(), troubles);
  }

  /**
   * A double spend is of no use once the other one is decided, which is after it was passed over.
   */
  @Test
  void theAnswerMayBeAnotherOneLater() {
    passOver(1, 2);
    recheck.ask();
    tasks.run();
    assertEquals(1, pool.size());
    useless.add("1");
    recheck.ask();
    tasks.run();
    assertEquals(0, pool.size());
  }

  @Test
  void whatItFailsOnStaysAndKeepsNoneOfTheOthers() {
    useless.add("3");
    failing.addAll(List.of("1", "2"));
    passOver(1, 4);
    recheck.ask();
    tasks.run();
    assertEquals(2, pool.size());
    assertEquals(1, troubles.size(), "said once a round");
    recheck.ask();
    tasks.run();
    assertEquals(2, troubles.size());
  }

  @Test
  void othersGetTheirTurnInBetween() {
    int count = 2 * PoolRecheck.AT_A_TIME + 1;
    passOver(0, count);
    recheck.ask();
    assertEquals(1, tasks.size());
    tasks.runOne();
    assertEquals(PoolRecheck.AT_A_TIME, asked.size());
    recheck.ask(); // The state has changed meanwhile: another round comes after this one.
    recheck.ask();
    assertEquals(1, tasks.size());
    tasks.run();
    assertEquals(2 * count, asked.size());
  }
}
