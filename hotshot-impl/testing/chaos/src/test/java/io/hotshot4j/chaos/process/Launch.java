package io.hotshot4j.chaos.process;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.hotshot4j.harness.Hosts;
import io.hotshot4j.harness.ProcessNetwork;
import io.hotshot4j.harness.ScenarioException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.junit.jupiter.api.Assumptions;

/** A trial for the length of a test class; shows what was done when something is wrong. */
final class Launch {
  /** Processors that others use, too, add much to the few seconds that a pause may last. */
  static final Duration LONGEST_PAUSE = Duration.ofSeconds(30);

  private final long seed = chooseSeed();
  private final List<Row> rows = new ArrayList<>();
  private Optional<Trial> trial = Optional.empty();
  private Optional<Attacks> attacks = Optional.empty();
  private boolean failed;

  static long chooseSeed() {
    return Long.getLong("chaos.seed", System.nanoTime() & 0xffffff);
  }

  /** Creates a network with quick timing and no load, without starting it. */
  static ProcessNetwork quickNetwork(Path directory, int size, String... cdnOptions) {
    return new ProcessNetwork(
        directory, size, Hosts.LOOPBACK, Trial.TIMEOUT, ProcessNetwork.quick(cdnOptions));
  }

  void start(Path directory, int size, boolean withProxies) {
    Setup setup = new Setup(directory, seed, 50, true, LONGEST_PAUSE, new Figures(_ -> {}));
    trial = Optional.of(new Trial(setup, size, Hosts.LOOPBACK, true));
    if (withProxies) {
      trial().useProxies();
    }
    attacks = Optional.of(new Attacks(trial(), 0, rows::add));
  }

  Trial trial() {
    return trial.orElseThrow();
  }

  long seed() {
    return seed;
  }

  /**
   * Does something to the network and compares everything. After a failure nothing more is done:
   * the network is in no state that says anything.
   */
  void step(Consumer<Attacks> step) {
    Assumptions.assumeFalse(failed, "an earlier step failed");
    failed = true;
    try {
      step.accept(attacks.orElseThrow());
      attacks.orElseThrow().check();
      assertEquals(
          List.of(), rows.stream().flatMap(row -> row.faults().stream()).toList(), table());
    } catch (ScenarioException e) {
      throw new AssertionError(e.getMessage() + "\n" + table(), e);
    }
    failed = false;
  }

  /** The same for attacks on connections. */
  void links(Consumer<LinkAttacks> step) {
    step(attacks -> step.accept(new LinkAttacks(attacks)));
  }

  /** The same for an attack on one member. */
  void member(MemberAttack attack, int node, Duration time) {
    step(attacks -> new MemberAttacks(attacks).run(attack, node, time));
  }

  void close() {
    if (Boolean.getBoolean("chaos.table")) {
      System.out.println(table());
    }
    trial.ifPresent(Trial::close);
  }

  String table() {
    List<String> lines = new ArrayList<>(List.of("seed " + seed, Row.heading()));
    rows.forEach(row -> lines.add(row.line()));
    trial.ifPresent(t -> lines.add(t.history.summary()));
    return String.join("\n", lines);
  }
}
