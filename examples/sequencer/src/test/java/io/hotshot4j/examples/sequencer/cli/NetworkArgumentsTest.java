package io.hotshot4j.examples.sequencer.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.examples.sequencer.node.NetworkSettings;
import io.hotshot4j.program.internal.members.GenesisFile;
import io.hotshot4j.program.internal.options.MeshSettings;
import io.hotshot4j.query.SampleChain;
import io.hotshot4j.testkit.FreePorts;
import io.hotshot4j.transport.tcp.PeerAddress;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

/** Options that are wrongly accepted start a node, which runs until the timeout. */
@Timeout(value = 30, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class NetworkArgumentsTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "-c tcp://localhost:1 | true | true | false",
        "-c tcp://localhost:1 --peers localhost:2 | true | true | false",
        "-c tcp://localhost:1 --transport CDN | true | false | false",
        "--peers localhost:2 | false | true | false",
        "--peer-port 2 | false | true | false",
        "--transport mesh | false | true | false",
        "--nats-url nats://localhost | false | false | true",
        "--nats-url nats://localhost --transport nats | false | false | true",
        "--nats-url nats://localhost --peer-port 2 | false | true | true",
      })
  void theOptionsChooseTheTransports(String options, boolean cdn, boolean mesh, boolean nats) {
    NetworkSettings network = network(options);
    assertEquals(
        List.of(cdn, mesh, nats),
        List.of(network.cdn().isPresent(), network.mesh().isPresent(), network.nats().isPresent()));
  }

  @Test
  void theMeshAdmitsNoObserversByDefault() {
    assertEquals(
        Optional.of(new MeshSettings(List.of(), Optional.empty(), 0, List.of(), 0)),
        network("-c tcp://localhost:1").mesh());
  }

  @Test
  void everyOptionOfTheMeshIsRead() {
    assertEquals(
        Optional.of(
            new MeshSettings(
                List.of(new PeerAddress("a.example", 1), new PeerAddress("::1", 2)),
                Optional.of("0.0.0.0"),
                3,
                List.of(new PeerAddress("b.example", 4), new PeerAddress("c.example", 5)),
                6)),
        network(
                "--peers a.example:1,[::1]:2, --peer-host 0.0.0.0 --peer-port 3"
                    + " --peer-address b.example:4,c.example:5 --peer-observers 6")
            .mesh());
  }

  @Test
  void timingHasTheNamesAndDefaultsOfTheCdnServer() {
    for (String timing :
        List.of("", " --block-spacing 7ms", " --min-propose-time 7ms --timeout-ratio 3:2")) {
      CommandLine server = CdnServerProgram.commandLine(Map.of());
      server.parseArgs(("-p 1 -n 1" + timing).split(" "));
      assertEquals(
          server.<CdnServerProgram>getCommand().options().timing(),
          network("--peer-port 2" + timing).timing());
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "--transport auto | missing --cdn-url",
        "--transport udp | not auto, mesh, cdn or nats",
        "--transport cdn | --transport cdn needs --cdn-url",
        "--transport nats | --transport nats needs --nats-url",
        "--transport mesh -c tcp://localhost:1 | --cdn-url conflicts with --transport mesh",
        "--transport mesh --nats-url nats://localhost | --nats-url conflicts with --transport mesh",
        "--transport cdn -c tcp://localhost:1 --peer-port 2 | --peer-port conflicts with",
        "--transport nats --nats-url nats://localhost --peers localhost:2 | --peers conflicts with",
        "-c tcp://localhost:1 --nats-url nats://localhost | either the CDN server or NATS",
        "-c tcp://localhost:1 --min-propose-time 1s | set the timing on the CDN server",
        "--peers localhost:2 --nats-ca ca.pem | --nats-ca needs --nats-url",
        "--peers localhost | Invalid value for option '--peers'",
        "--peers , | --peers is empty",
        "--peers localhost:2 --peer-host= | Invalid value for option '--peer-host'",
        "--peer-port 2 --peer-address a:1,a:2,a:3,a:4,a:5,a:6,a:7,a:8,a:9 | more than 8",
        "--peer-address localhost:2 | --peer-address needs --peer-port",
        "--peers a:1 --deny-keys 0b97cf32 | each key must be 64 hex digits",
        "--peer-observers -1 | from 0 to 1024",
        "-c tcp://localhost:1 --block-spacing 1s | set the timing on the CDN server",
        "--peer-port 2 --block-spacing 1001ms | longer than 1s",
        "--peer-port 2 --block-spacing 1s --min-propose-time 0s | exclude each other",
        "--peer-port 2 --min-propose-time 1m | longer than --max-propose-time",
      })
  void wrongOptionsGiveOneLineAndExitCode2(String options, String expected) {
    Run run = run(Map.of(), options);
    assertEquals(2, run.exitCode(), run.err());
    assertEquals(1, run.err().lines().count(), run.err());
    assertTrue(run.err().contains(expected), run.err());
  }

  @Test
  void aConflictNamesTheVariable() {
    Run run = run(Map.of("ESPRESSO_SEQUENCER_CDN_URL", "tcp://localhost:1"), "--transport mesh");
    assertTrue(run.err().contains("variable ESPRESSO_SEQUENCER_CDN_URL) conflicts"), run.err());
  }

  @Test
  void aNewNodeWithoutACdnServerNeedsAGenesis() {
    Run run = run(Map.of(), "--peers localhost:2");
    assertEquals(1, run.exitCode(), run.err());
    assertTrue(run.err().contains("pass it with --genesis"), run.err());
  }

  @Test
  void aMalformedNatsUrlIsReportedWithoutItsPassword(@TempDir Path directory) throws IOException {
    Path genesis = directory.resolve("genesis.json");
    Files.writeString(genesis, GenesisFile.format(SampleChain.GENESIS));
    Run run =
        run(
            Map.of(
                "ESPRESSO_SEQUENCER_GENESIS",
                genesis.toString(),
                "ESPRESSO_SEQUENCER_NATS_URL",
                "http://user:hunter2@localhost"),
            "--host localhost");
    assertEquals(1, run.exitCode(), run.err());
    assertTrue(run.err().contains("--nats"), run.err());
    assertFalse(run.err().contains("hunter2"), run.err());
  }

  private static NetworkSettings network(String options) {
    CommandLine program = SequencerProgram.commandLine(Map.of());
    program.parseArgs(("--port 1 " + options).split(" "));
    return program.<SequencerProgram>getCommand().settings().network();
  }

  private static Run run(Map<String, String> environment, String options) {
    String all = "--storage memory --port " + FreePorts.next() + " " + options;
    return Run.of(SequencerProgram.commandLine(environment), all.split(" "));
  }
}
