package io.hotshot4j.chaos.process;

import io.hotshot4j.harness.Eventually;
import io.hotshot4j.harness.NodeApi;
import io.hotshot4j.harness.ProcessNetwork;
import io.hotshot4j.harness.Program;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Sequencers that are not members and have no state. Each joins, fetches all blocks, submits
 * transactions, sees them decided, is killed, and is followed by another one.
 */
final class Observers {
  private static final int TRANSACTIONS = 20;
  private static final int LONGEST_STAY_MILLIS = 10_000;

  private final Trial trial;
  private final AtomicInteger visits = new AtomicInteger();

  Observers(Trial trial) {
    this.trial = trial;
  }

  /** Keeps this many observers coming, until the trial's clients finish. */
  void start(int count, long seed) {
    for (int i = 1; i <= count; i++) {
      Random random = new Random(seed + i);
      trial.clients.repeat("observer-" + i, 0, () -> !trial.clients.isFinishing() && visit(random));
    }
  }

  private boolean visit(Random random) {
    String name = "observer-" + visits.incrementAndGet();
    long height = trial.height();
    ProcessNetwork.Node observer = trial.processes.other(name, Path.of("memory"));
    NodeApi api = observer.api();
    try (Program program = observer.program()) {
      program.start();
      program.await(
          name + " has all blocks up to height " + height, () -> api.height().orElse(-1) >= height);
      List<Submission> accepted = new ArrayList<>();
      for (int i = 1; i <= TRANSACTIONS; i++) {
        Submission next = new Submission(trial.history, name + "-" + i, 0, 0);
        program.await(name + " accepts a transaction", () -> next.submit(api));
        accepted.add(next);
      }
      accepted.forEach(
          each -> program.await(name + " decides what it accepted", () -> each.isDecided(api)));
      long end = System.nanoTime() + random.nextInt(LONGEST_STAY_MILLIS) * 1_000_000L;
      Eventually.until(
          name + " leaves", () -> trial.clients.isFinishing() || System.nanoTime() > end);
    }
    return false;
  }
}
