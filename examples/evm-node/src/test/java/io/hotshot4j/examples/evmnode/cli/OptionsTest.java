package io.hotshot4j.examples.evmnode.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.program.internal.cli.ProgramNames;
import io.hotshot4j.support.internal.text.SettingName;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Options that are rejected before a node starts, and the help. */
class OptionsTest {
  private static final String PREFIX = "ESPRESSO_SEQUENCER_";

  private final Map<String, String> environment = new HashMap<>();

  @TempDir private Path directory;

  /** The secret's file is missing, which is the last thing that is checked before the start. */
  @BeforeEach
  void setRequiredOptions() throws IOException {
    Path forks = Files.writeString(directory.resolve("forks"), "{\"config\":{\"cancunTime\":0}}");
    Map.of(
            "ENGINE_URL",
            "http://127.0.0.1:1",
            "ETH_URL",
            "http://127.0.0.1:2",
            "JWT_SECRET",
            directory.resolve("jwt").toString(),
            "EVM_GENESIS",
            forks.toString())
        .forEach((name, value) -> environment.put(PREFIX + name, value));
  }

  private Command run(String... options) {
    List<String> all = new ArrayList<>(List.of("--port=3", "--cdn-url=tcp://127.0.0.1:4"));
    all.addAll(List.of(options));
    return Command.run(environment, all);
  }

  @ParameterizedTest
  @CsvSource({
    "--block-period=9ms, is not between 10ms and",
    "--block-period=601s, is not between 10ms and",
    "--block-period=1500ms, whole number of seconds",
    "--build-time=1s, --build-time 1s must be shorter than --block-period 1s",
    "--idle-period=999ms, --idle-period 999ms must be at least --block-period 1s",
    "--fee-address=0x5aAeb6053F3E94C9b9A09f33669435E7Ef1BeAee, invalid EIP-55 checksum",
    "--fee-address=0x5aAeb6053F, expected 0x and 40 hex digits",
    "--idle-period=61min, is not between",
    "--engine-timeout=0s, is not between",
    "--engine-url=localhost:8551, expected a URL such as",
    "--engine-url=http://me:pw@localhost:8551, put the URL into ESPRESSO_SEQUENCER_ENGINE_URL",
    "--engine-url=http://localhost:65536, expected a URL such as",
    "--eth-url=ws://localhost/hunter2, expected a URL such as",
    "--eth-url=http://localhost/ hunter2, expected a URL such as"
  })
  void anInvalidValueIsExplained(String option, String message) {
    Command command = run(option);
    command.assertFails(2, option.split("=", 2)[0], message);
    assertFalse(command.err().contains("hunter2"), command.err());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "--block-period=10ms",
        "--block-period=10min",
        "--build-time=0s",
        "--idle-period=1s"
      })
  void aValueAtItsLimitIsAccepted(String option) {
    run(option).assertFails(1, "cannot read the JWT secret", "no such file");
  }

  @ParameterizedTest
  @ValueSource(strings = {"ENGINE_URL", "ETH_URL", "JWT_SECRET", "EVM_GENESIS"})
  void aMissingOptionIsNamedWithItsVariable(String name) {
    environment.remove(PREFIX + name);
    run().assertFails(2, "missing --", PREFIX + name);
  }

  @ParameterizedTest
  @CsvSource({
    "BLOCK_PERIOD, --block-period=2s",
    "BUILD_TIME, --build-time=1ms",
    "FEE_ADDRESS, --fee-address=0x5aAeb6053F3E94C9b9A09f33669435E7Ef1BeAed",
    "BRIDGE_EPOCH, --bridge-epoch=2",
    "APPROVE_FEE_ADDRESSES, --approve-fee-addresses=true",
    "IDLE_PERIOD, --idle-period=2s",
    "ENGINE_TIMEOUT, --engine-timeout=2s"
  })
  void aVariableCountsUnlessItsOptionIsGiven(String name, String option) {
    environment.put(PREFIX + name, "soon");
    run().assertFails(2, PREFIX + name);
    run(option).assertFails(1, "cannot read the JWT secret");
  }

  @ParameterizedTest
  @CsvSource({
    "--chain-id, 1",
    "--submit-tokens, tokens",
    "--retrieval, true",
    "--query-db, postgresql://localhost/db",
    "--block-spacing, 1s",
    "--min-propose-time, 1s",
    "--max-propose-time, 1s",
    "--min-transactions, 1",
    "--round-start-delay, 1s"
  })
  void anOptionOnlyForSequencersIsRefused(String option, String value) throws IOException {
    run(option + "=" + value).assertFails(2, option + " is not supported, because");
    assertTrue(GuideChainTest.page("rollups/evm-operations.md").contains("`" + option + "`"));
  }

  @Test
  void itIsAlsoRefusedInAFileOrAVariable() throws IOException {
    Path file =
        Files.writeString(directory.resolve("node.conf"), "block-period = 2s\nchain-id = 1\n");
    run("--config=" + file).assertFails(2, "--chain-id (from", "node.conf", "is not supported");
    environment.put(PREFIX + "RETRIEVAL", "true");
    run().assertFails(2, PREFIX + "RETRIEVAL", "is not supported");
  }

  @Test
  void anUnusableFileIsNamedWithoutItsContent() throws IOException {
    Path file = Files.writeString(directory.resolve("jwt"), "abcd".repeat(15));
    Command secret = run();
    secret.assertFails(1, file.toString(), "64 hexadecimal digits");
    Command swapped = run("--evm-genesis=" + file);
    swapped.assertFails(1, "cannot use the execution genesis " + file);
    assertFalse((secret.err() + swapped.err()).contains("abcdabcd"), swapped.err());
  }

  @Test
  void aSecretInPlaceOfItsFileIsNotRepeated() {
    Command command = run("--jwt-secret=0x" + "abcd".repeat(16));
    command.assertFails(2, "--jwt-secret takes the name of a file");
    assertFalse(command.err().contains("abcdabcd"), command.err());
  }

  @Test
  void theHelpHasTheVariablesAndNoRefusedOption() {
    String help = Command.run("--help").output().replaceAll("\\s", "");
    NodeOptions.VARIABLES.values().forEach(name -> assertTrue(help.contains(name), name));
    assertEquals(
        List.of(), NodeOptions.PROGRAM.refused().keySet().stream().filter(help::contains).toList());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "genesis",
        "fee-key",
        "deploy",
        "prove",
        "members",
        "members propose",
        "members show",
        "members approve",
        "members submit",
        "members status",
        "inspect",
        "check",
        "backup",
        "restore",
        "export",
        "import"
      })
  void aCommandHasHelpUnderThisProgramsName(String command) {
    String help = Command.run((command + " --help").split(" ", -1)).output();
    assertTrue(help.contains("evm-node " + command), help);
    assertFalse(help.contains("sequencer " + command), help);
  }

  @Test
  void theLibraryAdvisesOnlyOptionsThatExist() {
    Set<String> known =
        new HashSet<>(EvmNodeProgram.commandLine(Map.of()).getCommandSpec().optionsMap().keySet());
    for (String command : List.of("backup", "rejoin", "deposit")) {
      known.addAll(List.of(Command.run(command, "--help").output().split("[\\s=]+")));
    }
    Set<String> ids = new HashSet<>(ProgramNames.SEQUENCER.allSettings().keySet());
    ids.remove("ROLLUP_TRUSTED_EPOCH");
    for (String id : ids) {
      String name = new SettingName(id, id).toString();
      assertTrue(known.contains(name) || name.matches("'.*'|the variable .*"), name);
    }
  }

  @Test
  void thePortIsRequired() {
    Command.run("--cdn-url=tcp://127.0.0.1:4").assertFails(2, "missing", "--port");
  }

  @Test
  void aProviderWithoutAContractIsRefusedOnlyAsAnOption() {
    environment.put(PREFIX + "L1_PROVIDER", "http://127.0.0.1:5");
    run().assertFails(1, "cannot read the JWT secret");
    run("--l1-provider=http://127.0.0.1:5").assertFails(1, "requires --light-client");
  }
}
