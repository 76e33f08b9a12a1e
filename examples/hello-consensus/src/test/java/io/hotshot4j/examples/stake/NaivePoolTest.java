package io.hotshot4j.examples.stake;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.app.Application;
import io.hotshot4j.api.app.BlockDraft;
import io.hotshot4j.api.app.BuildContext;
import io.hotshot4j.api.app.DecidedBlock;
import io.hotshot4j.api.app.ProposedBlock;
import io.hotshot4j.api.app.StateRef;
import io.hotshot4j.api.app.Verdict;
import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Payload;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.api.types.View;
import io.hotshot4j.runtimesim.app.ApplicationSimulation;
import io.hotshot4j.testkit.ApplicationTck;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.platform.commons.support.ReflectionSupport;

/** The kit and the simulator catch a pool that forgets a transaction only when it is decided. */
class NaivePoolTest {
  private static final class Naive implements Application {
    private final Set<Transaction> pool = new LinkedHashSet<>();

    @Override
    public CompletionStage<BlockDraft> build(BuildContext context) {
      pool.addAll(context.pending());
      return CompletableFuture.completedStage(
          BlockDraft.of(Payload.of(context.fit(pool)), context.parentState()));
    }

    @Override
    public CompletionStage<Verdict> validate(ProposedBlock block) {
      return CompletableFuture.completedStage(Verdict.accept(block.parentState()));
    }

    @Override
    public CompletionStage<Void> onDecide(DecidedBlock block) {
      block.transactions().forEach(pool::remove);
      return CompletableFuture.completedStage(null);
    }
  }

  private static void assertCaught(Executable check) {
    String report = assertThrows(AssertionError.class, check).toString();
    assertTrue(report.contains("BlockStamp.withoutUndecided"), report);
  }

  @Test
  void byTheKit() throws NoSuchMethodException {
    ApplicationTck kit =
        new ApplicationTck() {
          @Override
          protected Application application() {
            return new Naive();
          }
        };
    var test = ApplicationTck.class.getDeclaredMethod("undecidedTransactionsAreNotRepeated");
    assertCaught(() -> ReflectionSupport.invokeMethod(test, kit));
  }

  @Test
  void byTheSimulator() {
    assertCaught(
        ApplicationSimulation.of(Naive::new).ownPool((naive, each) -> naive.pool.add(each))::run);
  }

  @Test
  void fitKeepsTheOrderAndSkipsOnlyWhatCanNeverFit() {
    Block parent = Genesis.of(Committee.ofEqualStake(List.of(PublicKey.parse("01")))).block();
    var context =
        new BuildContext(
            new View(1), parent, StateRef.of(Hash.ZERO), List.of(), 3, 24, Duration.ZERO);
    Function<String, List<String>> fit =
        all ->
            context.fit(Stream.of(all.split(" ")).map(Transaction::ofUtf8).toList()).stream()
                .map(Transaction::utf8)
                .toList();

    assertEquals(List.of("a", "b", "c"), fit.apply("a b c d"));
    assertEquals(List.of("a", "eleven-long"), fit.apply("a seventeen-letters eleven-long"));
    assertEquals(List.of("a"), fit.apply("a twelve-bytes b"));
  }
}
