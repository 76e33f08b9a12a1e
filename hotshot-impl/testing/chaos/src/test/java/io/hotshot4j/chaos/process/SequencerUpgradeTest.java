package io.hotshot4j.chaos.process;

import io.hotshot4j.harness.Eventually;
import io.hotshot4j.harness.Hosts;
import io.hotshot4j.harness.PreviousRelease;
import io.hotshot4j.harness.ProcessNetwork;
import io.hotshot4j.harness.Program;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Upgrades four sequencers and their CDN server from the previous release, under load, as in
 * doc/upgrading.md. Clients never retry, so a transaction that a node loses stays lost.
 */
@Tag("full")
@Timeout(2400)
class SequencerUpgradeTest {
  private static final int MEMBERS = 4;
  private static final int TRANSACTIONS_PER_SECOND = 10;

  /** The mesh would hide a fault in relaying, so one run has only the CDN server. */
  @ParameterizedTest(name = "CDN only: {0}")
  @ValueSource(booleans = {false, true})
  void everyMixDecidesAndNoAcceptedTransactionIsLost(boolean isCdnOnly, @TempDir Path directory)
      throws Exception {
    Path oldLaunchers = PreviousRelease.tree().resolve("examples/bin");
    Figures report = new Figures(System.out::println);
    var setup = new Setup(directory, 1, TRANSACTIONS_PER_SECOND, true, Eventually.LIMIT, report);
    try (Trial trial = new Trial(setup, MEMBERS, Hosts.LOOPBACK, false)) {
      ProcessNetwork network = trial.processes;
      network.cdnOnly(isCdnOnly);
      network.install(oldLaunchers);
      trial.start();

      network.install(Program.launchers());
      for (int node : network.members()) {
        report.line("upgrading node " + node + " at height " + trial.height());
        trial.stop(node);
        awaitDecisions(trial); // The quorum now needs every running node, old or new.
        trial.bringBack(List.of(node));
        awaitDecisions(trial);
      }

      report.line("upgrading the CDN server at height " + trial.height());
      network.cdn().stop(Eventually.LIMIT);
      network.cdn().start();
      awaitDecisions(trial);
      trial.conclude();
    }
  }

  private static void awaitDecisions(Trial trial) {
    trial.running().forEach(trial::awaitDecision);
  }
}
