package io.hotshot4j.runtime;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.hotshot4j.api.NodeOptions;
import io.hotshot4j.api.Timing;
import io.hotshot4j.api.app.Application;
import io.hotshot4j.api.app.DecidedBlock;
import io.hotshot4j.api.app.ProposedBlock;
import io.hotshot4j.api.app.Verdict;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.storage.MemoryStorage;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class FailingValidationTest {
  /** Throws on the block of view 1, as an application might on a payload that it cannot decode. */
  private static final class Brittle implements Application {
    @Override
    public CompletionStage<Verdict> validate(ProposedBlock block) {
      if (block.block().view().value() == 1) {
        throw new IllegalStateException("cannot decode the payload");
      }
      return CompletableFuture.completedStage(Verdict.accept(block.parentState()));
    }

    @Override
    public CompletionStage<Void> onDecide(DecidedBlock block) {
      return CompletableFuture.completedStage(null);
    }
  }

  @Test
  @Tag("slow")
  void theViewEndsWithoutWaitingForTheConfiguredTimeout() {
    Timing timing = Timing.defaults().withViewTimeout(Duration.ofHours(1));
    try (TestNetwork network = TestNetwork.of(4)) {
      network.with(NodeOptions.defaults().withTiming(timing));
      for (int i = 0; i < 4; i++) {
        network.nodes.put(
            i,
            network
                .builder(i)
                .application(new Brittle())
                .storage(network.marked(i, MemoryStorage.create()))
                .start());
      }
      var receipt = network.node(0).submitForReceipt(Transaction.ofUtf8("a")).toCompletableFuture();
      Await.until(() -> "a receipt, " + network.node(0).status(), receipt::isDone);
      assertEquals(1, receipt.join().height().orElseThrow().value());
    }
  }
}
