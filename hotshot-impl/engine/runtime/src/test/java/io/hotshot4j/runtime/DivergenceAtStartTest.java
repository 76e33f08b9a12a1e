package io.hotshot4j.runtime;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.DivergenceException;
import io.hotshot4j.api.HotShotException;
import io.hotshot4j.api.HotShotNode;
import io.hotshot4j.api.NodeState;
import io.hotshot4j.api.app.Application;
import io.hotshot4j.api.app.DecidedBlock;
import io.hotshot4j.api.app.DurableApplication;
import io.hotshot4j.api.app.DurableState;
import io.hotshot4j.api.app.ProposedBlock;
import io.hotshot4j.api.app.Verdict;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Payload;
import io.hotshot4j.storage.MemoryStorage;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A member starts on a stored chain of 6 blocks, with applications in various states. */
class DivergenceAtStartTest {
  private static final int LENGTH = 6;

  private final TestNetwork network = TestNetwork.of(4);
  private final List<Tally.State> states = new ArrayList<>(List.of(Tally.State.EMPTY));
  private final History history =
      new History(network.genesis, network.keys, 3, LENGTH, "true", this::next);

  private Hash next(Payload payload) {
    states.add(states.getLast().after(payload));
    return states.getLast().commitment();
  }

  private static class Reporting extends Tally {
    @Override
    public Optional<Hash> stateCommitmentAtStart() {
      return Optional.of(state.commitment());
    }
  }

  @AfterEach
  void close() {
    network.close();
  }

  private void start(Tally application) throws IOException {
    start(application, application);
  }

  private void start(Application application, Tally tally) throws IOException {
    MemoryStorage storage = MemoryStorage.create();
    history.writeTo(storage, 0, LENGTH);
    try (HotShotNode node = network.builder(0).application(application).storage(storage).start()) {
      assertEquals(NodeState.RUNNING, node.status().state());
    }
    assertEquals(states.get(LENGTH), tally.state);
  }

  private <T extends Tally> T at(int height, T application) {
    application.height = height;
    application.state = states.get(height);
    return application;
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 3, LENGTH})
  void aMatchingCommitmentIsAccepted(int height) throws IOException {
    start(at(height, new Reporting()));
  }

  @ParameterizedTest
  @ValueSource(ints = {3, LENGTH})
  void aWrongDatabaseIsRefused(int height) {
    Tally wrong = at(height, new Reporting());
    wrong.state = new Tally.State(wrong.state.digest(), 1000);

    DivergenceException refusal = assertThrows(DivergenceException.class, () -> start(wrong));

    Hash expected = states.get(height).commitment();
    assertEquals(new BlockHeight(height), refusal.height());
    assertEquals(expected, refusal.expected());
    assertEquals(Optional.of(wrong.state.commitment()), refusal.actual());
    String message = String.valueOf(refusal.getMessage());
    for (Object part :
        List.of("height " + height, expected, wrong.state.commitment(), "#repair-one")) {
      assertTrue(message.contains(part.toString()), message);
    }
    assertEquals(height, wrong.height);
  }

  /** Keeps the default {@code onStart} and {@code stateCommitmentAtStart}. */
  static class Database implements DurableApplication {
    final Tally tally;
    final AtomicInteger reporter = new AtomicInteger();

    Database(Tally tally) {
      this.tally = tally;
    }

    @Override
    public Optional<DurableState> durableState() {
      reporter.incrementAndGet();
      return Optional.of(new DurableState(new BlockHeight(tally.height), tally.state.commitment()));
    }

    @Override
    public CompletionStage<Verdict> validate(ProposedBlock block) {
      return tally.validate(block);
    }

    @Override
    public CompletionStage<Void> onDecide(DecidedBlock block) {
      return tally.onDecide(block);
    }
  }

  @Test
  void aDatabaseIsAskedForItsStateOnce() throws IOException {
    var database = new Database(at(3, new Tally()));
    start(database, database.tally);
    assertEquals(1, database.reporter.get());
  }

  @Test
  void theStateThatADatabaseReportsIsChecked() {
    Tally wrong = at(LENGTH, new Tally());
    wrong.state = states.get(1);
    assertThrows(DivergenceException.class, () -> start(new Database(wrong), wrong));
  }

  @Test
  void aDatabaseThatOverridesOnStartMayChangeItsStateThere() throws IOException {
    Database rewinding =
        new Database(at(5, new Tally())) {
          @Override
          public BlockHeight onStart(BlockHeight lastDecided) {
            return at(2, tally).onStart(lastDecided);
          }
        };
    start(rewinding, rewinding.tally);
    assertEquals(2, rewinding.reporter.get());
  }

  @Test
  void aFailureToReportIsNamed() {
    Tally failing =
        new Tally() {
          @Override
          public Optional<Hash> stateCommitmentAtStart() {
            throw new IllegalStateException("the database is locked");
          }
        };
    String message =
        String.valueOf(assertThrows(HotShotException.class, () -> start(failing)).getMessage());
    assertTrue(
        message.contains("the commitment of its state") && message.contains("locked"), message);
  }

  @Test
  void theStateMayIncludeTheBlockThatIsRepeatedAfterACrash() throws IOException {
    start(
        at(
            4,
            new Reporting() {
              @Override
              public BlockHeight onStart(BlockHeight lastDecided) {
                return new BlockHeight(3);
              }
            }));
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 4, LENGTH})
  void anApplicationMaySkipReplayedBlocksThatItHas(int height) throws IOException {
    start(
        at(
            height,
            new Tally() {
              @Override
              public BlockHeight onStart(BlockHeight lastDecided) {
                return BlockHeight.GENESIS;
              }
            }));
  }

  @Test
  void replayStopsBeforeABlockThatIsExecutedDifferently() {
    Tally tally = new Miscounting(4);
    DivergenceException refusal = assertThrows(DivergenceException.class, () -> start(tally));
    assertEquals(new BlockHeight(4), refusal.height());
    assertEquals(states.get(3), tally.state);
  }

  @Test
  void aReportedCommitmentMakesTheFirstReplayedBlockCount() {
    Tally tally =
        new Miscounting(1) {
          @Override
          public Optional<Hash> stateCommitmentAtStart() {
            return Optional.of(state.commitment());
          }
        };
    DivergenceException refusal = assertThrows(DivergenceException.class, () -> start(tally));
    assertEquals(new BlockHeight(1), refusal.height());
    assertEquals(0, tally.height);
  }

  @Test
  void aFailedValidationIsNoDivergenceAndOtherBlocksAreExecutedOnce() throws IOException {
    List<Long> withoutState = new ArrayList<>();
    start(
        new Reporting() {
          @Override
          public CompletionStage<Verdict> validate(ProposedBlock block) {
            return block.block().height().value() == 3
                ? CompletableFuture.failedStage(new IOException("the database is busy"))
                : CompletableFuture.supplyAsync(() -> block).thenCompose(super::validate);
          }

          @Override
          public CompletionStage<Void> onDecide(DecidedBlock block) {
            if (block.state().isEmpty()) {
              withoutState.add(block.height().value());
            }
            return super.onDecide(block);
          }
        });
    assertEquals(List.of(3L), withoutState);
  }
}
