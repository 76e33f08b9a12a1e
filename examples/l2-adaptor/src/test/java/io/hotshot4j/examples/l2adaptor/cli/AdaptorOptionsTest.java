package io.hotshot4j.examples.l2adaptor.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.program.internal.ProgramException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import picocli.CommandLine;
import picocli.CommandLine.Model.OptionSpec;

/** An option of the adaptor, its environment variable and its line in a file mean the same. */
class AdaptorOptionsTest {
  private static final String CONFIG = "--config";
  private static final String ADDRESS = "0x" + "5a".repeat(20);

  private static final Map<String, String> VALUES =
      Map.ofEntries(
          Map.entry("--allow-plaintext", "true"),
          Map.entry("--batch-interval", "7s"),
          Map.entry("--max-state-age", "9s"),
          Map.entry("--block-time", "7s"),
          Map.entry("--checkpoint", "7:0x" + "7".repeat(64)),
          Map.entry("--fee-recipient", ADDRESS),
          Map.entry("--first-height", "7"),
          Map.entry("--gas-per-day", "7"),
          Map.entry("--genesis", "0x" + "7".repeat(64)),
          Map.entry("--host", "a"),
          Map.entry("--l1-inbox", ADDRESS),
          Map.entry("--l1-provider", "http://a:1,http://b:2"),
          Map.entry("--l2-provider", "http://a:1"),
          Map.entry("--log-file", "/a"),
          Map.entry("--log-file-size", "7M"),
          Map.entry("--log-files", "7"),
          Map.entry("--log-format", "json"),
          Map.entry("--log-level", "warn"),
          Map.entry("--max-gas-price", "7"),
          Map.entry("--namespace", "7"),
          Map.entry("--port", "7"),
          Map.entry("--rollup-address", ADDRESS),
          Map.entry("--sequencer-mnemonic", "some words"),
          Map.entry("--sequencer-url", "https://a:1,http://b:2"),
          Map.entry("--stake-table", ADDRESS),
          Map.entry("--stake-urls", "private"),
          Map.entry("--storage", "/a"),
          Map.entry("--submit-token-file", "/a"),
          Map.entry("--trusted-proxies", "10.0.0.0/8,127.0.0.1"));

  @TempDir Path directory;

  static Stream<String> options() {
    return L2AdaptorProgram.commandLine(Map.of()).getCommandSpec().options().stream()
        .filter(option -> !option.usageHelp() && !option.versionHelp())
        .map(OptionSpec::longestName)
        .filter(name -> !name.equals(CONFIG));
  }

  @ParameterizedTest
  @MethodSource("options")
  void allWaysToSayItMeanTheSame(String option) throws IOException {
    String value = VALUES.get(option);
    assertNotNull(value, "a value of " + option + " is missing here");
    String expected = value(option, Map.of(), option + "=" + value);
    String variable = AdaptorArguments.VARIABLES.get(option);
    assertNotNull(variable, option);
    assertEquals(expected, value(option, Map.of(variable, value)));
    Path file = directory.resolve("a.conf");
    Files.writeString(file, option.substring(2) + "=" + value);
    assertEquals(expected, value(option, Map.of(), CONFIG + "=" + file));
    assertEquals(expected, value(option, Map.of("ESPRESSO_ZKEVM_CONFIG", file.toString())));
  }

  @Test
  void helpNamesEveryVariable() {
    String help = L2AdaptorProgram.commandLine(Map.of()).getUsageMessage().replaceAll("\\s+", " ");
    AdaptorArguments.VARIABLES.forEach((option, variable) ->
        assertTrue(help.contains(option) && help.contains("[env: " + variable), option));
  }

  @Test
  void theTokenComesFromItsFileOrVariable() throws IOException {
    Path file = Files.writeString(directory.resolve("token"), "from a file\r\nnothing\r\n");
    assertEquals(Optional.of("from a file"), token(Map.of(), "--submit-token-file=" + file));
    assertEquals(Optional.of("t0ken"), token(Map.of("ESPRESSO_ZKEVM_SUBMIT_TOKEN", "t0ken\r")));
    assertEquals(Optional.empty(), token(Map.of()));
  }

  @Test
  void theTokenLeavesThisMachineOnlyOverHttpsOrWithConsent() {
    Map<String, String> environment = Map.of("ESPRESSO_ZKEVM_SUBMIT_TOKEN", "t0ken");
    String remote = "--sequencer-url=http://node.invalid";
    var refusal = assertThrows(ProgramException.class, () -> token(environment, remote));
    assertTrue(refusal.toString().endsWith("--allow-plaintext"), refusal::toString);
    assertEquals(Optional.of("t0ken"), token(environment, remote, "--allow-plaintext"));
  }

  private static Optional<String> token(Map<String, String> environment, String... arguments) {
    L2AdaptorProgram program = parse("", environment, arguments).getCommand();
    return program.settings().token();
  }

  private static String value(String option, Map<String, String> environment, String... arguments) {
    OptionSpec parsed = parse(option, environment, arguments).getCommandSpec().findOption(option);
    return String.valueOf(parsed.<Object>getValue());
  }

  /** Gives what is required and not tested, too. */
  private static CommandLine parse(
      String tested, Map<String, String> environment, String... arguments) {
    CommandLine program = L2AdaptorProgram.commandLine(environment);
    program.parseArgs(
        Stream.concat(
                Stream.of("--sequencer-url", "--l2-provider")
                    .filter(required -> !required.equals(tested))
                    .map(required -> required + "=http://localhost:1"),
                Stream.of(arguments))
            .toArray(String[]::new));
    return program;
  }
}
