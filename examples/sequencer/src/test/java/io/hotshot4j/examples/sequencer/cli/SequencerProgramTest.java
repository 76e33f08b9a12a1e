package io.hotshot4j.examples.sequencer.cli;

import static io.hotshot4j.examples.sequencer.cli.CdnServerProgramTest.assertOneLine;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.crypto.Ed25519;
import io.hotshot4j.crypto.KeyFiles;
import io.hotshot4j.examples.sequencer.node.SequencerSettings;
import io.hotshot4j.node.NodeHome;
import io.hotshot4j.program.internal.members.GenesisFile;
import io.hotshot4j.query.SampleChain;
import io.hotshot4j.runtime.NodeBuilder;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

class SequencerProgramTest {
  private static final String CDN = "--cdn-url=tcp://localhost:1";

  @TempDir Path directory;

  @Test
  void defaults() {
    SequencerSettings settings = settings(Map.of(), "--port", "50001", CDN);
    assertEquals(OptionalLong.empty(), settings.chainId());
    assertEquals(50_001, settings.port());
    assertEquals("tcp://localhost:1", settings.network().cdn().orElseThrow().toString());
    assertEquals("127.0.0.1", settings.host());
    assertEquals(Optional.empty(), settings.key());
    assertEquals(Optional.empty(), settings.keyPassword());
    assertEquals(
        Optional.of(Path.of(System.getenv("XDG_STATE_HOME"), "hotshot4j", "sequencer-50001")),
        settings.storage());
    assertEquals(Optional.empty(), settings.genesis());
    assertTrue(settings.retrieval());
  }

  @Test
  void retrievalIsSwitchedOffByOptionOrVariable() {
    assertFalse(settings(environment(), "--retrieval=false").retrieval());
    Map<String, String> environment = environment();
    environment.put("ESPRESSO_SEQUENCER_RETRIEVAL", "False");
    assertFalse(settings(environment).retrieval());
    assertTrue(settings(environment, "--retrieval", "true").retrieval());
  }

  @Test
  void theReplicaSpinsOnlyIfToldTo() {
    assertEquals(Duration.ZERO, settings(environment()).spinWait());
    assertEquals(Duration.ofMillis(2), settings(environment(), "--spin-wait=2ms").spinWait());
  }

  @Test
  void theVoteBroadcastLimitDefaultsToThatOfTheLibrary() {
    Map<String, String> environment = environment();
    assertEquals(
        NodeBuilder.DEFAULT_VOTE_BROADCAST_LIMIT, settings(environment).voteBroadcastLimit());
    environment.put("ESPRESSO_SEQUENCER_VOTE_BROADCAST_LIMIT", "128");
    assertEquals(128, settings(environment).voteBroadcastLimit());
  }

  @Test
  void everyOptionIsHeard() {
    check(
        settings(
            Map.of("ESPRESSO_SEQUENCER_KEY_PASSWORD", "secret"),
            "--chain-id=7",
            "--port=8",
            "--host=localhost",
            "-c",
            "tcp://[::1]:9",
            "--key=k.pem",
            "--storage=dir",
            "--genesis=g.json"));
  }

  @Test
  void everyEnvironmentVariableIsHeard() {
    check(settings(environment()));
  }

  @Test
  void anOptionWinsOverItsVariable() {
    assertEquals(99, settings(environment(), "--port=99").port());
    assertEquals(Optional.empty(), settings(environment(), "--storage=memory").storage());
  }

  @Test
  void aPasswordFileWinsOverTheVariable() throws Exception {
    Path file = Files.writeString(directory.resolve("password"), "from file\nsecond line\n");
    SequencerSettings settings = settings(environment(), "--key-password-file", file.toString());
    assertEquals("from file", new String(settings.keyPassword().orElseThrow()));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "--port | x | 1 to 65535",
        "--chain-id | -1 | from 0",
        "--chain-id | 9223372036854775808 | from 0",
        "--cdn-url | localhost:50000 | tcp://localhost:50000",
        "--cdn-url | http://localhost:50000 | tcp://localhost:50000",
        "--cdn-url | tcp://localhost | tcp://localhost:50000",
        "--retrieval | maybe | true or false",
        "--spin-wait | 11ms | and 10ms",
        "--vote-broadcast-limit | 15 | from 16",
        "--log-level | loud | error, warn, info, debug or trace",
      })
  void wrongValuesGiveOneLineAndExitCode2(String option, String value, String allowed) {
    Map<String, String> environment = environment();
    environment.remove(SequencerArguments.VARIABLES.getOrDefault(option, ""));
    Run run = Run.of(SequencerProgram.commandLine(environment), option + "=" + value);
    assertEquals(2, run.exitCode(), run.err());
    assertOneLine(run, option, value, allowed);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "INBOX | '' | --l1-inbox requires --l1-provider",
        "'' | http://127.0.0.1:1/SECRET | --l1-provider requires --l1-inbox",
        "0x12 | http://127.0.0.1:1/SECRET | 40 hex digits",
        "http://127.0.0.1:1/SECRET | http://127.0.0.1:1 | 40 hex digits",
        "INBOX | 127.0.0.1:1/SECRET | must start with http://",
        "INBOX | ws://127.0.0.1:1/SECRET | must start with http://",
        "INBOX | http://127.0.0.1:1/SECRET,ws://127.0.0.1:2 | L1 provider 2",
      })
  void wrongL1OptionsAreNamedWithoutTheProvidersKey(String inbox, String url, String message) {
    Map<String, String> environment = environment();
    environment.put("ESPRESSO_SEQUENCER_L1_INBOX", inbox.replace("INBOX", "0x" + "1".repeat(40)));
    environment.put("ESPRESSO_SEQUENCER_L1_PROVIDER", url);
    Run run = Run.of(SequencerProgram.commandLine(environment));
    assertEquals(2, run.exitCode(), run.err());
    assertOneLine(run, message);
    assertFalse(run.err().contains("SECRET"), run.err());
  }

  @ParameterizedTest
  @CsvSource({
    "0x1111111111111111111111111111111111111111, --stake-table requires --l1-inbox",
    "0x12, 40 hex digits",
    "http://127.0.0.1:1/SECRET, 40 hex digits"
  })
  void aStakeTableNeedsAnAddressAndAnInbox(String table, String message) {
    Map<String, String> environment = environment();
    environment.put("ESPRESSO_SEQUENCER_STAKE_TABLE", table);
    Run run = Run.of(SequencerProgram.commandLine(environment));
    assertEquals(2, run.exitCode(), run.err());
    assertOneLine(run, message);
    assertFalse(run.err().contains("SECRET"), run.err());
  }

  /** With another code systemd would start it again for ever. */
  @Test
  void aCertificateWithoutItsKeyIsAWrongCommand() {
    Run run = run("--port=1", CDN, "--storage=memory", "--tls-certificate=api.pem");
    assertEquals(2, run.exitCode());
    assertTrue(run.err().contains("--tls-certificate needs --tls-key"), run.err());
  }

  @Test
  void missingOptionsAreNamed() {
    Run run = run();
    assertEquals(2, run.exitCode());
    assertOneLine(run, "--cdn-url");
    Run alone = run("--port=1");
    assertEquals(2, alone.exitCode());
    assertOneLine(alone, "--cdn-url", "ESPRESSO_SEQUENCER_CDN_URL", "--peers", "--nats-url");
  }

  @Test
  void helpListsEveryOptionWithItsVariable() {
    String help = run("--help").out().replaceAll("\\s+", " ");
    SequencerArguments.VARIABLES.forEach((option, variable) ->
        assertTrue(help.contains(option) && help.contains(variable), option + " " + help));
    assertTrue(help.contains(SequencerArguments.PASSWORD_VARIABLE));
  }

  @Test
  void aPortInUseIsNamed() throws Exception {
    try (ServerSocket taken = new ServerSocket(0)) {
      Run run = run("--port=" + taken.getLocalPort(), CDN, "--storage=memory");
      assertEquals(1, run.exitCode());
      assertOneLine(run, "port " + taken.getLocalPort(), "--port");
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"192.0.2.1", "no name at all"})
  void anAddressOfAnotherMachineIsNamed(String host) {
    Run run = run("--port=50001", "--host", host, CDN, "--storage=memory");
    assertEquals(1, run.exitCode());
    assertOneLine(run, host, "--host");
  }

  @Test
  @Tag("slow")
  void c13_aDirectoryInUseIsNamed() {
    try (NodeHome held = NodeHome.of(directory).lock()) {
      Run run = run("--port=1", CDN, "--storage", held.path().toString());
      assertEquals(1, run.exitCode());
      assertOneLine(run, directory.toString(), "in use");
    }
  }

  @Test
  void c09_aDirectoryThatCannotBeUsedIsNamed() throws Exception {
    Path file = Files.writeString(directory.resolve("file"), "x");
    Run run = run("--port=1", CDN, "--storage", file.toString());
    assertEquals(1, run.exitCode());
    assertOneLine(run, file.toString());
  }

  @Test
  @Tag("slow")
  void keyFilesThatCannotBeUsedAreNamed() throws Exception {
    Path key = directory.resolve("key.pem");
    Run missing = run("--port=1", CDN, "--storage=memory", "--key", key.toString());
    assertEquals(1, missing.exitCode());
    assertOneLine(missing, key.toString(), "does not exist");
    KeyFiles.write(key, Ed25519.generate(), Optional.of("secret".toCharArray()));
    Run locked = run("--port=1", CDN, "--storage=memory", "--key", key.toString());
    assertEquals(1, locked.exitCode());
    assertOneLine(locked, key.toString(), "password");
  }

  @Test
  void aGenesisOfAnotherChainOrNetworkIsNamed() throws Exception {
    Path file = directory.resolve("genesis.json");
    Files.writeString(file, GenesisFile.format(SampleChain.GENESIS));
    Run chain =
        run("--port=1", CDN, "--storage=memory", "--chain-id=5", "--genesis", file.toString());
    assertEquals(1, chain.exitCode());
    assertOneLine(chain, "--chain-id is 5", "chain 0");
    Path state = directory.resolve("state");
    try (NodeHome held = NodeHome.of(state).lock()) {
      held.store(SampleChain.GENESIS.withMaxTransactions(1));
    }
    Run other = run("--port=1", CDN, "--storage", state.toString(), "--genesis", file.toString());
    assertEquals(1, other.exitCode());
    assertOneLine(other, state.toString(), file.toString(), SampleChain.GENESIS.hash().toString());
  }

  @Test
  void theChainIsThatOfTheGenesisUnlessItIsNamed() throws Exception {
    Path file = directory.resolve("genesis.json");
    Files.writeString(file, GenesisFile.format(SampleChain.GENESIS.withChainId(7)));
    try (ServerSocket taken = new ServerSocket(0)) {
      String port = "--port=" + taken.getLocalPort();
      Run run = run(port, CDN, "--storage=memory", "--genesis", file.toString());
      assertOneLine(run, "port " + taken.getLocalPort());
    }
  }

  /** Nobody is told to delete votes. */
  @Test
  void consensusStateWithoutItsGenesisIsNamedWithTheWayOut() throws Exception {
    Files.createDirectory(directory.resolve("consensus"));
    Run run = run("--port=1", CDN, "--storage", directory.toString());
    assertEquals(1, run.exitCode());
    assertOneLine(run, directory.toString(), "no genesis.json", "--genesis");
    assertFalse(run.err().contains("delete"), run.err());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "--peers=localhost:1",
        CDN + " --key=k.pem",
        CDN + " --key=k.pem --storage=memory"
      })
  void aParticularNodeDoesNotTakeAnyFreeDirectory(String options) {
    Run run = run(options.split(" "));
    assertEquals(2, run.exitCode());
    assertOneLine(run, "--port", "ESPRESSO_SEQUENCER_API_PORT", "--storage");
  }

  @ParameterizedTest
  @CsvSource({
    "--host=0.0.0.0, http://localhost:7",
    "--host=::1, http://[::1]:7",
    "--tls-certificate=a --tls-key=b, https://localhost:7"
  })
  void thePrintedUrlFollowsTheOptions(String options, String url) {
    assertEquals(url, ApiPort.url(settings(Map.of(), (CDN + " " + options).split(" ")), 7));
  }

  @Test
  void helpStartsWithAnExampleAndHasEveryOptionInAGroup() {
    List<String> lines = run("--help").out().lines().toList();
    assertTrue(lines.stream().limit(10).anyMatch(line -> line.startsWith("  cdn-server -p")));
    assertTrue(lines.containsAll(List.of("Network:", "HTTP API:", "Logging:")));
    assertFalse(lines.contains("Options:"), "add the new option to OptionGroups");
  }

  private static void check(SequencerSettings settings) {
    assertEquals(OptionalLong.of(7), settings.chainId());
    assertEquals(8, settings.port());
    assertEquals("localhost", settings.host());
    assertEquals("tcp://[::1]:9", settings.network().cdn().orElseThrow().toString());
    assertEquals(Optional.of(Path.of("k.pem")), settings.key());
    assertEquals("secret", new String(settings.keyPassword().orElseThrow()));
    assertEquals(Optional.of(Path.of("dir")), settings.storage());
    assertEquals(Optional.of(Path.of("g.json")), settings.genesis());
  }

  private static Map<String, String> environment() {
    return new HashMap<>(
        Map.of(
            "ESPRESSO_SEQUENCER_CHAIN_ID", "7",
            "ESPRESSO_SEQUENCER_API_PORT", "8",
            "ESPRESSO_SEQUENCER_API_HOST", "localhost",
            "ESPRESSO_SEQUENCER_CDN_URL", "tcp://[::1]:9",
            "ESPRESSO_SEQUENCER_KEY", "k.pem",
            "ESPRESSO_SEQUENCER_KEY_PASSWORD", "secret",
            "ESPRESSO_SEQUENCER_STORAGE", "dir",
            "ESPRESSO_SEQUENCER_GENESIS", "g.json"));
  }

  private static SequencerSettings settings(Map<String, String> environment, String... arguments) {
    CommandLine program = SequencerProgram.commandLine(environment);
    program.parseArgs(arguments);
    SequencerProgram command = program.getCommand();
    return command.settings();
  }

  private static Run run(String... arguments) {
    return Run.of(SequencerProgram.commandLine(Map.of()), arguments);
  }
}
