package io.hotshot4j.runtimesim.app;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.app.DecidedBlock;
import io.hotshot4j.api.app.StateRef;
import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CommitCertificate;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.EpochHistory;
import io.hotshot4j.runtimesim.app.ApplicationSimulation.Result;
import io.hotshot4j.runtimesim.app.Counter.Defect;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Sound applications pass, and each defect is reported under its rule. */
class ApplicationSimulationTest {
  private static final int SEEDS = Integer.getInteger("rtsim.applications", 2);

  private static ApplicationSimulation<Counter> durable(Defect defect) {
    return counting(() -> new Counter(defect)).restarted(Counter::restarted);
  }

  private static ApplicationSimulation<Counter> withSnapshots(Defect defect) {
    return counting(() -> new Counter.WithSnapshots(defect));
  }

  private static ApplicationSimulation<Counter> counting(Supplier<Counter> application) {
    return ApplicationSimulation.of(application)
        .initialState(Counter.commitment(0))
        .state(counter -> counter.count);
  }

  private static String failure(ApplicationSimulation<?> simulation) {
    return String.valueOf(assertThrows(AssertionError.class, simulation::run).getMessage());
  }

  @Test
  @Tag("slow")
  void aDurableApplicationPassesUnderFaults() {
    for (Result result : durable(Defect.NONE).seeds(1, SEEDS).run()) {
      System.out.println(result);
      assertTrue(result.restarts() > 1 && result.lostMessages() > 0, result::toString);
    }
  }

  @Test
  @Tag("slow")
  void anApplicationWithCostsGetsFewerBlocks() {
    Result instant = durable(Defect.NONE).seed(1).run().getFirst();
    Result executing =
        durable(Defect.NONE).transactionCost(_ -> Duration.ofMillis(60)).seed(1).run().getFirst();
    Result committing =
        durable(Defect.NONE).commitTime(Duration.ofSeconds(1)).seed(1).run().getFirst();

    System.out.println(List.of(instant, executing, committing));
    assertNotEquals(
        executing.trace(),
        durable(Defect.NONE).transactionCost(_ -> Duration.ZERO).seed(1).run().getFirst().trace());
    assertTrue(
        committing.transactions() * instant.blocks()
            > 2 * instant.transactions() * committing.blocks());
    assertThrows(
        IllegalArgumentException.class,
        () -> durable(Defect.NONE).commitTime(Duration.ofMillis(-1)));
  }

  @Test
  @Tag("slow")
  void anApplicationMayChangeTheCommittee() {
    List<EpochHistory> histories = new ArrayList<>();
    Supplier<Counter> reversing =
        () ->
            new Counter(Defect.NONE) {
              @Override
              public void setEpochHistory(EpochHistory epochs) {
                histories.add(epochs);
              }

              @Override
              public Optional<Committee> committee(StateRef after) {
                var members =
                    new ArrayList<>(histories.getFirst().latest().genesis().committee().members());
                Collections.reverse(members);
                return Optional.of(Committee.of(members));
              }
            };

    counting(reversing).seed(1).run();

    assertEquals(new Epoch(2), histories.getLast().latest().epoch());
  }

  @Test
  @Tag("slow")
  void snapshotsAreRestoredAndASeedRepeats() {
    List<Result> results = withSnapshots(Defect.NONE).seeds(1, SEEDS).run();
    results.forEach(result -> assertTrue(result.restores() > 0, result::toString));
    assertEquals(List.of(results.get(1)), withSnapshots(Defect.NONE).seed(2).run());
    assertNotEquals(results.get(0).trace(), results.get(1).trace());
  }

  @ParameterizedTest
  @Tag("slow")
  @CsvSource({
    "VALIDATE_VARIES, A1, rejected the block: the price feed is stale",
    "BUILDS_ANOTHER_STATE, A3, built the block with state",
    "LOSES_STATE_AT_RESTART, A4, after onStart its state is 0",
    "APPLIES_TWICE_AT_RESTART, A4, after onDecide its state is",
    "CLAIMS_UNDECIDED_BLOCKS, A4, onStart returned more",
    "RESTORES_ONLY_THE_HEIGHT, A5, after restore its state is",
    "SNAPSHOT_IS_STALE, A5, snapshotCommitment returned",
    "CHECKS_NOTHING, A5, snapshotCommitment returned no commitment",
    "CHECKS_ANOTHER_STATE, A5, snapshotCommitment returned",
    "OBJECTS_FOR_A_WHILE, A6, not now",
    "OBJECTS_TO_ALL, PROGRESS, the first rejection reason: not now",
    "COMMITMENT_VARIES, PROGRESS, 70 s after the start",
    "APPLIES_A_LOCAL_VALUE, SAME_STATE, after onDecide its state is",
    "DECIDE_THROWS, NO_FAILURE, onDecide failed: java.lang.ArithmeticException: overflow"
  })
  void aDefectIsNamed(Defect defect, Rule rule, String detail) {
    String report = failure(rule == Rule.A5 ? withSnapshots(defect) : durable(defect));
    assertTrue(
        report.startsWith(rule + " was violated on node ") && report.contains(detail), report);
  }

  /** The rule depends on who validates first: the leader or another node. */
  @Test
  void ignoringTheParentStateIsFound() {
    String report = failure(durable(Defect.VALIDATES_ON_THE_DECIDED_STATE));
    assertTrue(
        report.startsWith(Rule.A1.toString()) || report.startsWith(Rule.A3.toString()), report);
  }

  @Test
  @Tag("slow")
  void version2DecidesAndRestoresByCommitCertificates() {
    List<CommitCertificate> seen = new ArrayList<>();
    class Watching extends Counter.WithSnapshots {
      Watching() {
        super(Defect.NONE);
      }

      @Override
      public CompletionStage<Bytes> snapshot(DecidedBlock at) {
        at.proof().commitCertificate().ifPresent(seen::add);
        return super.snapshot(at);
      }
    }
    for (Result result : counting(Watching::new).protocolVersion(2).seeds(1, SEEDS / 2).run()) {
      assertTrue(result.restores() > 0, result::toString);
    }
    assertNotEquals(List.of(), seen);
  }

  @Test
  @Tag("slow")
  void aCheckThatRefusesAGenuineSnapshotIsFound() {
    class Refusing extends Counter.WithSnapshots {
      Refusing() {
        super(Defect.NONE);
      }

      @Override
      public CompletionStage<Void> checkSnapshot(Block at, Bytes snapshot) {
        return CompletableFuture.failedStage(new IllegalStateException("refused"));
      }
    }
    String report = failure(counting(Refusing::new).seeds(1, SEEDS));
    assertTrue(report.contains("checkSnapshot failed"), report);
  }

  @Test
  @Tag("slow")
  void aDurableApplicationWithSnapshotsPasses() {
    withSnapshots(Defect.NONE).restarted(Counter::restarted).seeds(3, SEEDS / 2).run();
  }

  @Test
  @Tag("slow")
  void anApplicationMayAskForItsLastBlockAgain() {
    class Cautious extends Counter {
      Cautious() {
        super(Defect.NONE);
      }

      @Override
      public BlockHeight onStart(BlockHeight lastDecided) {
        return new BlockHeight(Math.max(0, height - 1));
      }
    }
    counting(Cautious::new).restarted(same -> same).seeds(4, SEEDS / 2).run();
  }

  @Test
  void lostStateIsFoundByVerdictsAlone() {
    String report =
        failure(
            ApplicationSimulation.of(() -> new Counter(Defect.LOSES_STATE_AT_RESTART))
                .restarted(Counter::restarted));
    assertTrue(report.contains("Add .state(...)"), report);
  }

  @Test
  void theReportSaysHowToReplay() {
    String report = failure(durable(Defect.LOSES_STATE_AT_RESTART).seed(77));
    assertTrue(report.contains("-D" + ApplicationSimulation.SEED_PROPERTY + "=77;"), report);
    System.setProperty(ApplicationSimulation.SEED_PROPERTY, "77");
    try {
      assertEquals(report, failure(durable(Defect.LOSES_STATE_AT_RESTART)));
    } finally {
      System.clearProperty(ApplicationSimulation.SEED_PROPERTY);
    }
  }

  /** Numbers are left out, because they change with every change to the timing of a node. */
  @Test
  void theGuideShowsARealReport() throws IOException {
    String report = failure(durable(Defect.LOSES_STATE_AT_RESTART));
    String guide =
        Files.readString(Path.of("../../../doc/embedding/testing.md")).replace("\r\n", "\n");
    assertTrue(shape(guide).contains("```text\n" + shape(report) + "\n```"), report);
  }

  private static String shape(String text) {
    return text.replaceAll("(?m)(^ +\\d+ ms .*\n)+", "events\n").replaceAll("\\b\\d+", "N");
  }

  @Test
  @Tag("slow")
  void applicationsAreClosedAlsoAfterAFailure() {
    List<Counter> open = new ArrayList<>();
    class Closing extends Counter implements AutoCloseable {
      Closing(Defect defect) {
        super(defect);
        open.add(this);
      }

      @Override
      public void close() {
        assertTrue(open.remove(this), "closed twice");
      }
    }
    counting(() -> new Closing(Defect.NONE)).nodes(5).seed(1).run();
    failure(counting(() -> new Closing(Defect.DECIDE_THROWS)));
    assertEquals(List.of(), open);
  }

  @Test
  void settingsThatTestNothingAreRefused() {
    assertThrows(IllegalArgumentException.class, () -> durable(Defect.NONE).nodes(3));
    assertThrows(IllegalArgumentException.class, () -> durable(Defect.NONE).protocolVersion(5));
    assertThrows(IllegalArgumentException.class, () -> durable(Defect.NONE).seeds(1, 0));
  }
}
