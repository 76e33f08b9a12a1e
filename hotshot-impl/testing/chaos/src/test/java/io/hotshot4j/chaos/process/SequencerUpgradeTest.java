package io.hotshot4j.chaos.process;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.hotshot4j.harness.Eventually;
import io.hotshot4j.harness.Hosts;
import io.hotshot4j.harness.PreviousRelease;
import io.hotshot4j.harness.ProcessNetwork;
import io.hotshot4j.harness.Program;
import io.hotshot4j.support.internal.transport.LocalAddresses;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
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

      restartServer(trial);
      trial.conclude();
    }
  }

  /**
   * The nodes reach the server at an address of this machine that is not loopback, where it serves
   * plain text only when told to.
   */
  @Test
  void aNetworkWithOnlyTheCdnMovesToTlsOneNodeAtATime(@TempDir Path directory) throws Exception {
    Hosts hosts =
        new Hosts() {
          @Override
          public Optional<String> cdn() {
            return LocalAddresses.all().stream()
                .filter(address -> address instanceof Inet4Address && !address.isLoopbackAddress())
                .map(InetAddress::getHostAddress)
                .findFirst();
          }
        };
    assumeTrue(hosts.cdn().isPresent(), "the host does not support addresses other than loopback");
    Figures report = new Figures(System.out::println);
    var setup = new Setup(directory, 1, TRANSACTIONS_PER_SECOND, true, Eventually.LIMIT, report);
    try (Trial trial = new Trial(setup, MEMBERS, hosts, false)) {
      ProcessNetwork network = trial.processes;
      network.cdnOnly(true);
      network.useNoTls();
      network.install(PreviousRelease.tree().resolve("examples/bin"));
      trial.start();

      network.install(Program.launchers());
      String genesis = "--genesis=" + network.state(1).resolve("genesis.json");
      network.useTls(genesis, "--allow-plaintext");
      restartServer(trial);
      for (int node : network.members()) {
        report.line("moving node " + node + " to TLS at height " + trial.height());
        trial.stop(node);
        awaitDecisions(trial); // The quorum now needs every running node, plain or encrypted.
        trial.bringBack(List.of(node));
        awaitDecisions(trial);
      }
      network.useTls(genesis); // From now on, a node that still used plain text would be cut off.
      restartServer(trial);
      trial.conclude();
    }
  }

  private static void restartServer(Trial trial) {
    trial.report.line("restarting the CDN server at height " + trial.height());
    trial.processes.cdn().stop(Eventually.LIMIT);
    trial.processes.cdn().start();
    awaitDecisions(trial);
  }

  private static void awaitDecisions(Trial trial) {
    trial.running().forEach(trial::awaitDecision);
  }
}
