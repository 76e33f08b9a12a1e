package io.hotshot4j.runtime;

import static io.hotshot4j.api.SubmitResult.ACCEPTED;
import static io.hotshot4j.api.SubmitResult.DUPLICATE;
import static io.hotshot4j.api.SubmitResult.POOL_FULL;
import static io.hotshot4j.api.SubmitResult.TOO_LARGE;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.hotshot4j.api.HotShotNode;
import io.hotshot4j.api.PoolLimits;
import io.hotshot4j.api.SubmitResult;
import io.hotshot4j.api.types.Transaction;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** A batch is answered as its transactions would be one by one. */
class SubmitAllTest {
  private static final class Picky extends Ledger {
    @Override
    public Optional<String> objectionTo(Transaction transaction) {
      return Optional.of("it is bad").filter(_ -> transaction.utf8().equals("bad"));
    }
  }

  @Test
  void eachTransactionGetsItsOwnAnswer() {
    // One member of four decides nothing, so its pool stays full.
    try (TestNetwork network =
        TestNetwork.of(4).with(TestNetwork.OPTIONS.withPool(new PoolLimits(2, 1_000, 10)))) {
      HotShotNode node = network.start(0, new Picky());

      assertEquals(
          List.of(ACCEPTED, DUPLICATE, "it is bad", TOO_LARGE, ACCEPTED, POOL_FULL),
          submit(node, Stream.of("a", "a", "bad", "longer than ten", "b", "c")));
      assertEquals(2, node.status().poolTransactions());
    }
  }

  @Test
  void aBatchIsDecidedInItsOrder() {
    List<String> texts = IntStream.range(0, 1_000).mapToObj(i -> "number " + i).toList();
    try (TestNetwork network = TestNetwork.of(1).startAll()) {
      submit(network.node(0), texts.stream());

      network.awaitTransactions(texts.size());
      assertEquals(texts, List.copyOf(network.ledger(0).transactions));
    }
  }

  @Test
  void aNullSubmitsNothingAndAClosedNodeFailsEveryStage() {
    try (TestNetwork network = TestNetwork.of(4)) {
      HotShotNode node = network.start(0);
      List<Transaction> broken = Arrays.asList(Transaction.ofUtf8("a"), null);

      assertThrows(NullPointerException.class, () -> node.submitAll(broken));
      assertEquals(0, node.status().poolTransactions());

      node.close();
      String refusal = "The node is " + node.status().state() + ", not RUNNING";
      assertEquals(List.of(refusal, refusal), submit(node, Stream.of("a", "b")));
    }
  }

  private static List<Object> submit(HotShotNode node, Stream<String> texts) {
    return node.submitAll(texts.map(Transaction::ofUtf8).toList()).stream()
        .map(SubmitAllTest::outcome)
        .toList();
  }

  private static Object outcome(CompletionStage<SubmitResult> answer) {
    return answer
        .<Object>handle((result, failure) -> failure == null ? result : failure.getMessage())
        .toCompletableFuture()
        .join();
  }
}
