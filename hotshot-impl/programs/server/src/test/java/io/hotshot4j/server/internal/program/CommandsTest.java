package io.hotshot4j.server.internal.program;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.util.ContextInitializer;
import ch.qos.logback.core.joran.spi.JoranException;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Membership;
import io.hotshot4j.api.types.SigningDomain;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.crypto.Ed25519;
import io.hotshot4j.crypto.KeyPair;
import io.hotshot4j.ethereum.internal.http.Http;
import io.hotshot4j.harness.Eventually;
import io.hotshot4j.harness.Exposure;
import io.hotshot4j.harness.FakeL1;
import io.hotshot4j.node.NodeHome;
import io.hotshot4j.node.members.ChangeFile;
import io.hotshot4j.program.internal.cli.ProgramNames;
import io.hotshot4j.program.internal.members.GenesisFile;
import io.hotshot4j.rollup.Rollup;
import io.hotshot4j.server.RollupProgram;
import io.hotshot4j.server.internal.api.MachineTypes;
import io.hotshot4j.settlement.internal.l1.BridgeKind;
import io.hotshot4j.state.Consistency;
import io.hotshot4j.state.StateRules;
import io.hotshot4j.state.StateSummary;
import io.hotshot4j.state.internal.app.StateAdviceNames;
import io.hotshot4j.state.machine.Outcome;
import io.hotshot4j.state.machine.StateMachine;
import io.hotshot4j.state.machine.StateView;
import io.hotshot4j.state.typed.Counters;
import io.hotshot4j.support.internal.genesis.GenesisL1;
import io.hotshot4j.support.internal.genesis.GenesisRulesAndMachineVersion;
import io.hotshot4j.support.internal.json.Json;
import io.hotshot4j.support.internal.text.SettingName;
import io.hotshot4j.testkit.FreePorts;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpRequest;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Supplier;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.LoggerFactory;
import picocli.CommandLine;

/** Options that are wrongly accepted start a node, which runs until the timeout. */
@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class CommandsTest {
  private static final String SECRET = "5ec2e7".repeat(10) + "abcd";
  private static final StateMachine<String> MACHINE =
      (state, _, _) -> Outcome.done("call " + state.add("calls", 1));
  private static final Definition UNDECIDED =
      new Definition("bank", MACHINE, MachineTypes.NONE, Optional.empty());
  private static final Definition BANK = UNDECIDED.withExit(Optional.empty());
  private static final Definition LEDGER = UNDECIDED.withoutL1();

  private final Path directory;
  private final Map<String, String> environment = new HashMap<>();
  private final int port = FreePorts.next();

  private Definition program = BANK;

  private record Run(int status, String out, String err) {}

  CommandsTest(@TempDir Path directory) {
    this.directory = directory;
    environment.put("ROLLUP_L1_PROVIDER", "http://127.0.0.1:" + FreePorts.next() + "/" + SECRET);
    environment.put("ROLLUP_BRIDGE", "0x" + "12".repeat(20));
    environment.put("ROLLUP_PORT", "" + port);
  }

  @Test
  void everyCommandHasHelpInTheProgramsOwnWords() {
    assertEquals(1 + 26 + 5 + 7, checkHelp(""));
  }

  /** Returns the number of commands that it has checked. */
  private int checkHelp(String command) {
    String help = succeed(command + "--help");
    assertTrue(help.startsWith("Usage: bank " + command), help);
    assertFalse(
        Pattern.compile("(?i)sequencer|espresso|keygen|cdn|null|\\$\\{|'stake\\s")
            .matcher(help)
            .find(),
        help);
    return 1
        + help.lines()
            .dropWhile(line -> !line.startsWith("Commands"))
            .skip(1)
            .mapToInt(line -> checkHelp(command + line.strip().split(" ")[0] + " "))
            .sum();
  }

  @Test
  @Tag("slow")
  void theGuideUsesOnlyCommandsAndOptionsThatExist() throws IOException {
    String page =
        (Files.readString(Path.of("../../../doc/rollups/rollup-program.md"))
                + Files.readString(Path.of("../../../doc/rollups/exit.md"))
                + Files.readString(Path.of("../../../doc/embedding/bugs.md")))
            .replace("\\\n", "");
    List<MatchResult> calls =
        Pattern.compile("exchange ((?:members |stakes )?[a-z][a-z-]*)([^`\n]*)")
            .matcher(page)
            .results()
            .toList();
    assertTrue(calls.size() > 10);
    for (MatchResult call : calls) {
      String help = succeed(call.group(1) + " --help");
      assertTrue(help.startsWith("Usage: bank " + call.group(1)), call.group());
      Pattern.compile("--[\\w-]+")
          .matcher(call.group(2))
          .results()
          .forEach(option -> assertTrue(help.contains(option.group()), call.group()));
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "the+sequencer+files",
        "a+sequencer.old",
        "ESPRESSO_STAKE_PAYER",
        "stake",
        "stake+1",
        "stake+foo",
        "sequencer+2"
      })
  void theUsersOwnTextIsNotReworded(String text) {
    refused(1, text.replace('+', ' '), "check ~/" + text);
    refused(2, "'" + text.replace('+', ' ') + "'", "dev --port " + text);
  }

  @Test
  @Tag("slow")
  void messagesOfTheLibraryNameTheProgramsCommands() throws IOException {
    Files.writeString(directory.resolve("b.json"), "{\"key\": \"zz\", \"stake\": 1}");
    refused(1, "that 'bank keys --member' prints", "genesis ~/b.json --out ~/other.json");
    environment.put("ROLLUP_KEY_PASSWORD", SECRET + " ");
    String warning = run("keys ~/key.pem").err();
    assertTrue(warning.startsWith("bank keys: the password"), warning);
  }

  static Stream<SettingName> settings() {
    return ProgramNames.SEQUENCER.allSettings().keySet().stream()
        .filter(id -> !id.matches("(QUERY|EVM|ENGINE|JWT|ETH|NATS)_.*"))
        .map(id -> new SettingName(id, id));
  }

  @ParameterizedTest
  @MethodSource("settings")
  @Tag("slow")
  void theLibraryAdvisesOnlyOptionsOfThisProgram(SettingName setting) {
    assertNull(
        System.getProperty(SettingName.property(setting.id())),
        "an earlier test has left its names");
    assertEquals(
        ProgramNames.SEQUENCER.allSettings().keySet(), BANK.names().allSettings().keySet());
    String command =
        switch (setting.id()) {
          case "MEMBER_ENTRY" -> "keys";
          case "BACKUP_WITH_KEY" -> "backup";
          case "NODE_URLS" -> "stakes register";
          case "FORCE_REJOIN", "REJOIN_AGAIN" -> "rejoin";
          case "RECOVER_FROM_BACKUPS", "RECOVER_WITHOUT" -> "recover-from";
          default -> "run";
        };
    List<String> offered = List.of(succeed(command + " --help").split("[^\\w-]+"));
    assertEquals(BANK.names().allSettings().get(setting.id()), setting.toString());
    Pattern.compile("--[\\w-]+")
        .matcher(setting.toString())
        .results()
        .forEach(option -> assertTrue(offered.contains(option.group()), option.group()));
  }

  @Test
  void adviceWithAnArgumentCanBeTyped() {
    assertEquals("failL1Message(7)", StateAdviceNames.APPROVE_REFUND.with(7));
    succeed("run --help");
    assertEquals("'bank approve refund 7'", StateAdviceNames.APPROVE_REFUND.with(7));
    assertEquals("'bank approve rules 3'", StateAdviceNames.APPROVE_RULES.with(3));
    assertEquals("--l1-trusted-epoch 1", BridgeKind.ROLLUP_TRUSTED_EPOCH.with(1));
  }

  @Test
  @Tag("slow")
  void aFailedStartAdvisesOptionsOfThisProgram() throws IOException {
    setUp("a");
    succeed("mark-new-key ~/a");
    start("--home ~/a --genesis ~/genesis.json").close();
    Files.delete(directory.resolve("a/consensus/safety"));
    refused(1, "'bank rejoin DIR'", "run --home ~/a");
  }

  @Test
  void aNewGenesisHasTheNewestVersions() throws IOException {
    setUp("a");
    Genesis genesis = GenesisFile.read(directory.resolve("genesis.json"));
    assertEquals(SigningDomain.NEWEST_VERSION, genesis.protocolVersion());
    assertEquals(
        GenesisRulesAndMachineVersion.NEWEST, GenesisRulesAndMachineVersion.of(genesis).rules());
  }

  @Test
  void everyReplacedDescriptionHasAnOption() {
    CommandLine run = RunProgram.commandLine(BANK, Map.of());
    for (String option : RunProgram.DESCRIPTIONS.keySet()) {
      assertTrue(run.getCommandSpec().optionsMap().containsKey(option), option);
    }
  }

  @Test
  void aGenesisNamesTheL1OfTheProviderUnlessAnOptionNamesAnother() throws IOException {
    setUp("a");
    environment.remove("ROLLUP_L1_PROVIDER");
    refused(1, "give --l1-provider, or --l1-chain-id", "genesis ~/a.json --out ~/other.json");
    refused(2, "--l1-chain-id", "genesis --l1-chain-id 0 ~/a.json --out ~/other.json");
    try (FakeL1 l1 = new FakeL1()) {
      environment.put("ROLLUP_L1_PROVIDER", l1.provider().url().toString());
      String notice = run("genesis ~/a.json --out ~/asked.json").err();
      assertTrue(notice.contains("only for the L1 with chain id 31337"), notice);
      succeed("genesis --l1-chain-id 1 ~/a.json --out ~/given.json");
      assertEquals(OptionalLong.of(31_337), l1Of("asked.json"));
      assertEquals(OptionalLong.of(1), l1Of("given.json"));

      environment.put("ROLLUP_PAYER", "%064x".formatted(1));
      refused(1, "the genesis is for chain id 1.", "deploy --genesis ~/given.json");
    }
  }

  @Test
  void aNewBridgeNeedsATableOfBalancesOrNoExit() throws IOException {
    setUp("a");
    environment.put("ROLLUP_PAYER", "%064x".formatted(1));
    refused(2, "this rollup has no exit", "deploy --genesis ~/genesis.json --exit-delay 14d");
    program = UNDECIDED;
    refused(1, "add .balances(TABLE)", "deploy --genesis ~/genesis.json");
  }

  private OptionalLong l1Of(String genesis) {
    return GenesisL1.chainId(GenesisFile.read(directory.resolve(genesis)));
  }

  @Test
  void aForcedRejoinThatIsLeftInAScriptDoesNothingOnANewDisk() throws IOException {
    setUp("a");
    Files.copy(directory.resolve("genesis.json"), directory.resolve("a/genesis.json"));
    Files.createDirectory(directory.resolve("new"));
    for (String name : List.of("key.pem", "genesis.json")) {
      Files.copy(directory.resolve("a/" + name), directory.resolve("new/" + name));
    }
    String code = run("rejoin --force ~/a").err().replaceAll("(?s).* |\\s", "");
    assertFalse(NodeHome.of(directory.resolve("a")).hasRun());

    succeed("rejoin --force ~/a --confirm " + code);

    refused(1, "--confirm", "rejoin --force ~/a --confirm " + code);
    for (int start = 0; start < 2; start++) {
      refused(1, "--confirm", "rejoin --force ~/new --confirm " + code);
      refused(1, "--confirm", "rejoin --force ~/new");
    }
    assertFalse(Files.exists(directory.resolve("new/consensus")));
  }

  @Test
  void aGenesisIsNeverOverwritten() throws IOException {
    String hash = setUp("a");
    refused(1, "already exists", "genesis --l1-chain-id 31337 ~/a.json --out ~/genesis.json");
    assertEquals(hash, GenesisFile.read(directory.resolve("genesis.json")).hash().toString());
    refused(1, "twice", "genesis --l1-chain-id 31337 ~/a.json ~/a.json --out ~/other.json");
    assertFalse(Files.exists(directory.resolve("other.json")));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "2 | unknown command 'start' | start",
        "2 | missing command | SECRET",
        "2 | missing command | members SECRET",
        "2 | missing --home (or ROLLUP_HOME) | run",
        "1 | create one with 'bank keys --member' | run --home ~/b",
        "1 | needs --genesis | run --home ~/a",
        "2 | only a new key can bootstrap | run --home ~/a --existing-network",
        "1 | need different ports | run --home ~/a --genesis ~/genesis.json --operator-port PORT",
        "1 | need different ports | run --home ~/a --genesis ~/genesis.json --peer-port PORT",
        "2 | run 'bank mark-new-key' once | run --home ~/a --first-start",
        "2 | run 'bank rejoin' once | run --home ~/a --rejoin",
        "1 | no safety record to discard | rejoin ~/a",
        "1 | genesis.json is missing | rejoin --force ~/a",
        "1 | --confirm needs --force | rejoin ~/a --confirm 12",
        "2 | or --cancel alone | recover-from ~/a",
        "1 | no node has run | recover-from ~/a --cancel",
        "2 | needs --tls-certificate | run --home ~/a --tls-key ~/a.json",
        "2 | from 1 to 64 | run --home ~/a --worker-threads 0",
        "1 | is not a directory | run --home ~/a --page ~/none",
        "2 | not the secret itself | run --home ~/a --payer-file SECRET",
        "2 | looks like a secret | deploy --payer SECRET",
        "1 | ROLLUP_PAYER | deploy",
        "2 | not between 14d and 180d | deploy --exit-delay 13d",
        "2 | expected upgrade, rules or refund | approve all 1 --key ~/a/key.pem --url URL",
        "2 | at least 1000 | run --home ~/a --retain 5",
        "2 | such as 100M, or | run --home ~/a --retain-receipts 5",
        "2 | 64 hex digits | recover ~/a --absent 12",
        "2 | is not a URL | recover ~/a nowhere",
        "2 | from 0 to 9 | dev --accounts 10",
        "2 | needs --state | dev --rehearse",
        "1 | cannot write | types ~/none/machine.d.ts",
      })
  @Tag("slow")
  void badInputGetsOneLineAndStartsNothing(int status, String message, String command)
      throws IOException {
    setUp("a");
    refused(
        status,
        message,
        command.replace("SECRET", SECRET).replace("URL", url(port)).replace("PORT", "" + port));
    assertFalse(NodeHome.of(directory.resolve("a")).hasRun());
    assertFalse(Files.exists(directory.resolve("b")));
  }

  @Test
  @Tag("slow")
  void keysUseTheProgramsVariablesAndNotThoseOfASequencer() {
    environment.put("ROLLUP_KEY_PASSWORD", SECRET);
    String entry = succeed("keys --member ~/key.pem");
    assertEquals(entry, succeed("keys --member ~/key.pem"));
    environment.put("ESPRESSO_KEYGEN_PASSWORD", SECRET);
    environment.remove("ROLLUP_KEY_PASSWORD");
    refused(1, "password", "keys --member ~/key.pem");
  }

  @Test
  @Tag("slow")
  void aNodeStartsNoChainAndOpensNoOperatorsRouteByDefault() throws IOException {
    setUp("a", "b", "c", "d");
    try (RollupNode node = start("--home ~/a --genesis ~/genesis.json")) {
      Supplier<String> detail = () -> node.state().readiness().detail();
      Eventually.until(
          "it waits for a chain", () -> detail.get().contains("no peer has shown a chain"), detail);
      assertTrue(detail.get().contains("'bank mark-new-key DIR'"), detail);
      refused(1, "start the node with --operator-port", "members status --url " + url(port));
      for (InetSocketAddress listener : Exposure.listeners(ProcessHandle.current().pid())) {
        assertTrue(listener.getPort() != port || listener.getAddress().isLoopbackAddress());
      }
    }
    assertEquals(List.of(), Exposure.openFiles(directory.resolve("a")));
  }

  @Test
  @Tag("slow")
  void onlyTheNodesOwnKeyGivesConsent() throws IOException {
    environment.put("ROLLUP_KEY_PASSWORD", SECRET);
    setUp("a?b");
    succeed("keys ~/other.pem");
    int operator = FreePorts.next();
    try (RollupNode node = found("a?b", "--genesis ~/genesis.json --operator-port " + operator);
        Http http = new Http("staker", 1 << 16)) {
      Eventually.until("readiness", () -> node.state().readiness().isReady());
      for (String host : List.of("evil.example", "127.0.0.1.evil.example", "localhost:9")) {
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), operator)) {
          socket
              .getOutputStream()
              .write(
                  ("GET /v0/consent/nonce HTTP/1.0\r\nHost: " + host + "\r\n\r\n").getBytes(UTF_8));
          assertEquals(
              host.contains("evil"),
              new String(socket.getInputStream().readAllBytes(), UTF_8).contains("foreign_host"),
              host);
        }
      }
      node.state().read(Consistency.LINEARIZABLE, StateView::height).join();
      String options = " --url " + url(operator) + " --key ~/";
      refused(1, "must be this node's key", "approve rules 3" + options + "other.pem");
      assertTrue(
          succeed("approve rules 3" + options + "a?b/key.pem").startsWith("rules 3 approved"));
      assertTrue(
          succeed("event-digest 1 1 --url " + url(operator))
              .startsWith("heights 1 to 1 have 0 events with the digest 0x"));
      refused(1, "which this node has applied", "event-digest 1 999999 --url " + url(operator));
      refused(1, "must be this node's key", "snapshot" + options + "other.pem");
      assertTrue(succeed("snapshot" + options + "a?b/key.pem").matches("(?s).* at height [1-9].*"));
      refused(1, "version", "approve upgrade 2" + options + "a?b/key.pem");
      refused(1, "message", "approve refund 0" + options + "a?b/key.pem");
      refused(1, "from 0 to 2147483647", "approve upgrade 4294967297" + options + "a?b/key.pem");
      Json seat =
          http.getJson(URI.create(url(operator)), "/v0/state-signature/epoch/1", Eventually.LIMIT)
              .field("committee")
              .items()
              .getFirst();
      assertEquals(
          ChangeFile.readEntry(directory.resolve("a?b.json")).address().orElseThrow(),
          seat.field("address").bytes());
      assertEquals(1, seat.field("stake").integer());
      Json l1 = http.getJson(URI.create(url(operator)), "/v0/status/l1", Eventually.LIMIT);
      assertEquals(0, l1.field("undelivered").integer());
      assertTrue(Files.exists(directory.resolve("a?b/machine-state.db")));
      assertTrue(Files.exists(directory.resolve("a?b/machine-state.db-wal")));
    }
  }

  @Test
  @Tag("slow")
  void recoverReadsTheDirectoryAndTheNodeAndChangesNothing() throws IOException {
    setUp("a");
    advises("no report from " + url(port), "a");
    Files.createDirectory(directory.resolve("b"));
    advises("the key is missing", "b");
    try (RollupNode node = found("a", "--genesis ~/genesis.json --retain 2d")) {
      Eventually.until("readiness", () -> node.state().readiness().isReady());
      call(node, 1);
      advises("this node is ready", "a");
      advises("running on another directory", "b --key ~/a/key.pem");
      assertTrue(succeed("recover ~/a").contains("add its URL"));
      refused(1, "is not a member", "recover ~/a --absent " + "12".repeat(32));
    }
    Map<Path, Bytes> before = contents();
    advises("stopped, and has its state", "a");
    advises("bank rejoin ", "a --copied");
    assertEquals(before, contents());
    Path record = directory.resolve("a/consensus/safety");
    Files.write(record, new byte[(int) Files.size(record)]);
    advises("bank rejoin ", "a");
    Files.delete(record);
    advises("bank rejoin ", "a");
    Files.writeString(directory.resolve("a/genesis.json"), "{");
    advises("a file is damaged", "a");
  }

  @Test
  @Tag("slow")
  void anybodyReplaysTheStateFromAnArchive() throws IOException {
    replayArchive(false);
  }

  @Test
  @Tag("full")
  @Timeout(900)
  void anArchiveKeepsWhatTheMembersPrune() throws IOException {
    replayArchive(true);
  }

  @Test
  @Tag("slow")
  void aReplayReportsABlockAndChangesNothing() throws IOException {
    setUp("a");
    BlockHeight height;
    BlockHeight second;
    try (RollupNode node = found("a", "--genesis ~/genesis.json")) {
      height = node.state().execute(Transaction.ofUtf8("pay")).join().height();
      succeed("replay ~/a --to " + height + " --report ~/good");
      refused(1, "stop it first", "replay ~/a --from ~/a/machine-state.db");
      second = node.state().execute(Transaction.ofUtf8("pay")).join().height();
      node.state().engine().takeSnapshot().toCompletableFuture().join();
    }
    Map<Path, Bytes> before = contents();
    assertTrue(succeed("replay ~/a").startsWith("good: blocks 1 to"));
    assertEquals(
        "good: blocks %s to %s, with 1 calls, have the network's states"
            .formatted(height.next(), second),
        succeed(
                "replay ~/a --from ~/a/machine-state.db --after %s --to %s"
                    .formatted(height, second))
            .strip());
    refused(1, "is not a file", "replay ~/a --from ~/none.db");
    refused(1, "--after needs --from", "replay ~/a --after 1");
    assertEquals(before, contents());
    succeed("compare ~/good ~/good");
    Files.writeString(
        directory.resolve("bad"),
        Files.readString(directory.resolve("good")).replace("calls", "Calls"));
    refused(1, "the reports differ", "compare ~/good ~/bad");
    assertTrue(run("compare ~/good ~/bad").out().contains("\"pay\""));
    refused(1, "not a complete report", "compare ~/good ~/genesis.json");
    refused(1, "is not a backup", "replay ~/genesis.json");
    refused(1, "--to must be at least 1", "replay ~/a --to -1");
  }

  private void replayArchive(boolean untilPruned) throws IOException {
    setUp("a");
    succeed("keys ~/archive/key.pem");
    int mesh = FreePorts.next();
    String network = " --genesis ~/genesis.json --peers 127.0.0.1:" + mesh;
    StateSummary expected;
    try (RollupNode member =
            found("a", "--retain 1000 --peer-observers 1 --peer-port " + mesh + network);
        RollupNode archive =
            start("--home ~/archive --retain all --port " + FreePorts.next() + network)) {
      Eventually.until("readiness", () -> archive.state().readiness().isReady());
      // The log prunes segments of 64 MiB.
      for (int i = 0; i < (untilPruned ? 300 : 3); i++) {
        call(member, 240_000);
      }
      do {
        call(member, 1);
        expected = member.state().summary();
        awaitHeight(archive, expected.height().value() - 200);
        assertTrue(expected.height().value() < 5_000, "the member does not prune");
      } while (untilPruned && member.state().engine().decided(new BlockHeight(1)).isPresent());
      awaitHeight(archive, expected.height().value());
    }
    succeed("export ~/archive ~/chain --to " + expected.height());
    assertTrue(succeed("import ~/chain ~/replay --genesis ~/genesis.json").contains("blocks 1 to"));
    succeed("keys ~/replay/key.pem");
    try (RollupNode replay = start("--home ~/replay --retain all")) {
      awaitHeight(replay, expected.height().value());
      assertEquals(expected.commitment(), replay.state().summary().commitment());
    }
  }

  private static void call(RollupNode node, int bytes) {
    node.state().execute(Transaction.of(Bytes.wrap(new byte[bytes]))).join();
  }

  private static void awaitHeight(RollupNode node, long height) {
    Eventually.until("height " + height, () -> node.state().summary().height().value() >= height);
  }

  private void advises(String words, String arguments) {
    String advice = succeed("recover ~/" + arguments + " " + url(port));
    assertTrue(advice.contains(words), advice);
  }

  private Map<Path, Bytes> contents() throws IOException {
    Map<Path, Bytes> contents = new HashMap<>();
    try (Stream<Path> files = Files.walk(directory)) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        contents.put(file, Bytes.wrap(Files.readAllBytes(file)));
      }
    }
    return contents;
  }

  @Test
  void aTokenAllowsOneConsentUntilARestart() {
    KeyPair key = Ed25519.insecureKeyPair(1);
    String token = Consent.UPGRADE.token(key, "first", 2);
    assertNotEquals(token, Consent.UPGRADE.token(key, "first", 3));
    assertNotEquals(token, Consent.REFUND.token(key, "first", 2));
    assertNotEquals(token, Consent.UPGRADE.token(key, "second", 2));
  }

  @Test
  void aBusyPortDoesNotUseUpAFirstStart() throws IOException {
    setUp("a");
    succeed("mark-new-key ~/a");
    try (ServerSocket busy = new ServerSocket(0, 1, InetAddress.getByName("127.0.0.1"))) {
      for (String option : List.of("--port", "--operator-port")) {
        refused(
            1,
            option,
            "run --home ~/a --genesis ~/genesis.json " + option + " " + busy.getLocalPort());
        assertFalse(NodeHome.of(directory.resolve("a")).hasRun());
      }
    }
  }

  @Test
  void twoTablesWithOneNameAreRefused() {
    RollupProgram program = RollupProgram.of(MACHINE).expose(Counters.of("cash", String.class));
    assertThrows(
        IllegalArgumentException.class, () -> program.expose(Counters.of("cash", Long.class)));
  }

  private void leaveL1() {
    program = LEDGER;
    environment.keySet().removeAll(List.of("ROLLUP_L1_PROVIDER", "ROLLUP_BRIDGE"));
  }

  @Test
  void withoutL1TheHelpOffersNothingThatNeedsIt() {
    program = LEDGER;
    assertEquals(1 + 22 + 5, checkHelp(""));
    for (String command : List.of("", "dev ", "genesis ", "run ", "approve ")) {
      String help = succeed(command + "--help");
      assertFalse(
          Pattern.compile("--l1-|bridge|payer|anvil|gas|deposit").matcher(help).find(), help);
    }
    refused(2, "genesis, run, mark-new-key, members, approve,", "start");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "'deploy' is | deploy --genesis ~/genesis.json",
        "'stakes' is | stakes register",
        "'exit' is | exit",
        "a refund is | approve refund 0 --key ~/key.pem --url http://127.0.0.1:1",
        "--l1-chain-id is | genesis --l1-chain-id 1 ~/a.json",
        "--accounts is | dev --accounts 1",
        "--gas-per-day is | run --home ~/a --gas-per-day 5",
        "--l1-provider (from | run --home ~/a --config ~/options"
      },
      quoteCharacter = '"')
  void withoutL1ItsCommandsAndOptionsAreRefused(String what, String command) throws IOException {
    leaveL1();
    Files.writeString(directory.resolve("options"), "l1-provider = http://127.0.0.1:1\n");
    refused(2, what, command);
    refused(2, "only for a rollup", command);
  }

  @Test
  void aRollupsChainNeverRunsWithoutItsL1() throws IOException {
    setUp("a");
    Genesis named = GenesisFile.read(directory.resolve("genesis.json"));
    program = LEDGER;
    refused(2, "ROLLUP_BRIDGE", "run --home ~/a --genesis ~/genesis.json");
    leaveL1();
    // The second is as in release 8. The third gets its addresses from a change of members.
    for (Genesis genesis :
        List.of(
            named,
            GenesisL1.unnamed(named),
            StateRules.newest(Genesis.of(named.committee()), MACHINE))) {
      Files.writeString(directory.resolve("a/genesis.json"), GenesisFile.format(genesis));
      refused(1, "must not run without its L1", "run --home ~/a");
      refused(1, "must not run without its L1", "run --home ~/a --genesis ~/a/genesis.json");
    }
    program = BANK;
    refused(2, "missing --bridge", "run --home ~/a");
    assertFalse(NodeHome.of(directory.resolve("a")).hasRun());
  }

  @Test
  void aNetworkWithoutL1NeverGetsABridge() throws IOException {
    Map<String, String> forL1 = Map.copyOf(environment);
    leaveL1();
    String hash = setUp("a");
    assertEquals(Optional.empty(), ChangeFile.readEntry(directory.resolve("a.json")).address());
    assertNotEquals(hash, succeed("genesis ~/a.json --out ~/second.json").strip());
    program = BANK;
    environment.putAll(forL1);
    environment.put("ROLLUP_PAYER", "%064x".formatted(1));
    refused(1, "network without L1", "run --home ~/a --genesis ~/genesis.json");
    refused(1, "network without L1", "deploy --genesis ~/genesis.json");
    Membership first = Membership.of(GenesisFile.read(directory.resolve("genesis.json")));
    Exception refusal =
        assertThrows(IllegalArgumentException.class, () -> Rollup.deployment(first));
    assertTrue(String.valueOf(refusal.getMessage()).contains("network without L1"));
    RollupProgram plain = RollupProgram.of(MACHINE);
    assertThrows(IllegalStateException.class, () -> plain.withoutL1().withoutExit());
    assertThrows(IllegalStateException.class, () -> plain.withoutExit().withoutL1());
  }

  @Test
  @Tag("slow")
  void aNodeWithoutL1KeepsItsReceiptsAndReplays() throws IOException {
    leaveL1();
    setUp("a");
    succeed("mark-new-key ~/a");
    int operator = FreePorts.next();
    String options = "--home ~/a --genesis ~/genesis.json --retain all --operator-port " + operator;
    String calls = "/v0/calls?consistency=linearizable&id=0x" + "00".repeat(32);
    for (String receipts : List.of("all", "10K")) {
      try (RollupNode node = start(options + " --retain-receipts " + receipts);
          Http http = new Http("user", 1 << 20)) {
        Eventually.until("readiness", () -> node.state().readiness().isReady());
        call(node, 20_000);
        call(node, 20_000);
        Json page = http.getJson(URI.create(url(port)), calls, Eventually.LIMIT);
        assertEquals(receipts.equals("all"), page.field("oldest").text().equals("1"));
        String address = "?to=0x" + "12".repeat(20);
        for (String route :
            List.of(
                url(port) + "/v0/deposits?index=0",
                url(port) + "/v0/withdrawals" + address,
                url(port) + "/v0/claims" + address,
                url(operator) + "/v0/status/l1")) {
          Http.Response answer =
              http.send(HttpRequest.newBuilder(URI.create(route)), Eventually.LIMIT);
          assertTrue(new String(answer.body(), UTF_8).contains("no_bridge"), route);
        }
        var scrape = HttpRequest.newBuilder(URI.create(url(port) + "/metrics"));
        String metrics = new String(http.send(scrape, Eventually.LIMIT).body(), UTF_8);
        assertTrue(metrics.contains("hotshot_state_") && !metrics.contains("hotshot_settlement_"));
        advises("this node is ready", "a");
      }
    }
    assertTrue(succeed("replay ~/a").contains("with 4 calls"));
  }

  @Test
  @Tag("slow")
  void withoutL1NoContractNeedsTheKeyOfANonMember() throws IOException {
    leaveL1();
    setUp("a");
    succeed("keys ~/b/key.pem");
    int mesh = FreePorts.next();
    int operator = FreePorts.next();
    String network = " --genesis ~/genesis.json --peers 127.0.0.1:" + mesh;
    String ports = " --port " + FreePorts.next() + " --operator-port " + operator;
    try (RollupNode _ = found("a", "--peer-observers 1 --peer-port " + mesh + network);
        RollupNode observer = start("--home ~/b" + ports + network)) {
      Eventually.until("readiness", () -> observer.state().readiness().isReady());
      Supplier<String> status = () -> succeed("members status --url " + url(operator));
      Eventually.until(
          "the key is free", () -> status.get().matches("(?s).*may destroy key: +yes.*"), status);
    }
  }

  private String setUp(String... members) throws IOException {
    StringBuilder command = new StringBuilder("genesis --out ~/genesis.json");
    command.append(program.hasL1() ? " --l1-chain-id 31337" : "");
    for (String name : members) {
      Files.writeString(
          directory.resolve(name + ".json"), succeed("keys --member ~/" + name + "/key.pem"));
      command.append(" ~/").append(name).append(".json");
    }
    return succeed(command.toString()).strip();
  }

  private RollupNode found(String home, String options) {
    succeed("mark-new-key ~/" + home);
    return start("--home ~/" + home + " " + options);
  }

  private RollupNode start(String options) {
    CommandLine run = program.adapt(RunProgram.commandLine(program, environment));
    run.parseArgs(words(options).toArray(String[]::new));
    return run.<RunProgram>getCommand().start();
  }

  private static String url(int port) {
    return "http://127.0.0.1:" + port;
  }

  private String succeed(String command) {
    Run run = run(command);
    assertEquals(0, run.status(), run.err());
    return run.out();
  }

  private void refused(int status, String message, String command) {
    Run run = run(command);
    assertEquals(status, run.status(), run.err());
    assertEquals(1, run.err().lines().count(), run.err());
    assertTrue(run.err().startsWith("bank") && run.err().contains(message), run.err());
    assertFalse(run.toString().contains(SECRET), run.err());
  }

  private Run run(String command) {
    StringWriter out = new StringWriter();
    StringWriter err = new StringWriter();
    int status =
        Commands.run(
            program,
            words(command),
            environment,
            it -> it.setOut(new PrintWriter(out)).setErr(new PrintWriter(err)));
    return new Run(status, out.toString(), err.toString());
  }

  private List<String> words(String command) {
    return Stream.of(command.split(" "))
        .map(it -> it.replace('+', ' ').replace("~", "" + directory))
        .toList();
  }

  /** Commands set the log level of the whole JVM. */
  @AfterAll
  static void restoreLogging() throws JoranException {
    LoggerContext context = (LoggerContext) LoggerFactory.getILoggerFactory();
    context.reset();
    new ContextInitializer(context).autoConfig();
  }
}
