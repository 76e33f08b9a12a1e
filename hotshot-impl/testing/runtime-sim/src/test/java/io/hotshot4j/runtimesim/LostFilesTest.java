package io.hotshot4j.runtimesim;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.hotshot4j.api.storage.Durability;
import io.hotshot4j.api.storage.ForwardingStorage;
import io.hotshot4j.api.storage.WriteBatch;
import io.hotshot4j.api.types.Availability;
import io.hotshot4j.api.types.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A member whose storage has lost its files signs nothing, and keeps running. */
class LostFilesTest {
  private static final long SEED = 3;

  private Optional<String> loss = Optional.empty();

  @ParameterizedTest(name = "{0} transactions later")
  @ValueSource(ints = {0, 150}) // The larger number would fill the backlog of writes.
  @Tag("slow")
  void signsNothingAndKeepsRunning(int later) {
    System.out.println("seed " + SEED);
    try (QuietNetwork network = new QuietNetwork(SEED, 4, 4, Availability.ALL, 1)) {
      network.machine(0).storageWrapper =
          storage ->
              new ForwardingStorage(storage) {
                @Override
                public CompletionStage<Void> append(WriteBatch batch, Durability durability) {
                  return loss.isPresent()
                      ? new CompletableFuture<>()
                      : super.append(batch, durability);
                }

                @Override
                public Optional<String> lostFiles() {
                  return loss;
                }
              };
      network.start(0, 1, 2, 3);
      network.decide(0);
      network.run(Duration.ofSeconds(1));

      loss = Optional.of("the files are gone");
      List<Statement> signed = new ArrayList<>();
      network.machine(0).onSigned = signed::add;
      assertFalse(network.node(0).readiness().isReady());
      assertEquals(loss.get(), network.node(0).readiness().detail());
      for (int i = 0; i < later; i++) {
        network.decide(1);
      }
      network.kill(1, 2, 3);
      network.run(Duration.ofMinutes(2));
      assertEquals(List.of(), signed);
      assertNull(network.machine(0).failure);
    }
  }
}
