package io.hotshot4j.examples.sequencer.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.hotshot4j.program.internal.cli.ProgramNames;
import io.hotshot4j.program.internal.cli.ServiceArguments;
import io.hotshot4j.program.internal.commands.KeyProgram;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import picocli.CommandLine;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/**
 * Every option of every program means the same as its environment variable and its line in a file,
 * and wins over them.
 */
@Tag("slow")
class OptionVariablesTest {
  private static final Pattern VARIABLE = Pattern.compile("\\[env: (\\w+)]");

  /** Two values of each option, not the default one where there is one. */
  private static final Map<String, List<String>> VALUES =
      Map.ofEntries(
          Map.entry("--block", List.of("a", "b")),
          Map.entry("--block-spacing", List.of("7ms", "8ms")),
          Map.entry("--cdn-url", List.of("tcp://localhost:1", "tcp://localhost:2")),
          Map.entry("--chain-id", List.of("7", "8")),
          Map.entry("--checkpoint", List.of("7:0x" + "7".repeat(64), "8:0x" + "8".repeat(64))),
          Map.entry("--allow-uncertified-end", List.of("7", "8")),
          Map.entry("--change-patience", List.of("7s", "8d")),
          Map.entry("--protocol-version", List.of("2", "1")),
          Map.entry("--commit-votes", List.of("true", "false")),
          Map.entry("--da-committee", List.of("1", "2")),
          Map.entry("--deny-keys", List.of("7".repeat(64), "8".repeat(64) + "," + "9".repeat(64))),
          Map.entry("--ends", List.of("a", "b")),
          Map.entry("--genesis", List.of("a", "b")),
          Map.entry("--height", List.of("7", "8")),
          Map.entry("--host", List.of("127.0.0.1", "127.0.0.2")),
          Map.entry("--key", List.of("a", "b")),
          Map.entry("--key-password-file", List.of("a", "b")),
          Map.entry("--l1-inbox", List.of("0x" + "7".repeat(40), "0x" + "8".repeat(40))),
          Map.entry("--l1-provider", List.of("http://a:1", "https://b/key")),
          Map.entry("--light-client", List.of("0x" + "7".repeat(40), "0x" + "8".repeat(40))),
          Map.entry("--log-file", List.of("a", "b")),
          Map.entry("--log-file-size", List.of("7M", "8G")),
          Map.entry("--log-files", List.of("7", "8")),
          Map.entry("--log-format", List.of("json", "text")),
          Map.entry("--log-level", List.of("warn", "debug")),
          Map.entry("--max-propose-time", List.of("7s", "8s")),
          Map.entry("--metrics-port", List.of("7", "8")),
          Map.entry("--max-transactions", List.of("7", "8")),
          Map.entry("--min-propose-time", List.of("7s", "8s")),
          Map.entry("--min-transactions", List.of("7", "8")),
          Map.entry("--namespace", List.of("7", "8")),
          Map.entry("--nats-allow-plaintext", List.of("true", "false")),
          Map.entry("--nats-ca", List.of("a", "b")),
          Map.entry("--nats-credentials", List.of("a", "b")),
          Map.entry("--nats-observers", List.of("a", "any")),
          Map.entry("--observers", List.of("a", "any")),
          Map.entry("--allow-plaintext", List.of("true", "false")),
          Map.entry("--nats-subject-prefix", List.of("a", "b.c")),
          Map.entry("--nats-url", List.of("nats://a", "tls://b:1,tls://c:2")),
          Map.entry("--peers", List.of("a:1", "b:2,[::1]:3")),
          Map.entry("--peer-address", List.of("a:1", "b:2,[::1]:3")),
          Map.entry("--peer-host", List.of("127.0.0.1", "0.0.0.0")),
          Map.entry("--peer-observers", List.of("7", "8")),
          Map.entry("--peer-port", List.of("7", "8")),
          Map.entry("--transport", List.of("mesh", "cdn")),
          Map.entry("--next-view-timeout", List.of("7s", "8s")),
          Map.entry("--num-nodes", List.of("7", "8")),
          Map.entry("--page-origins", List.of("*", "https://a.example,http://b.example:3000")),
          Map.entry("--payload", List.of("a", "b")),
          Map.entry("--certificate", List.of("a", "b")),
          Map.entry("--password-file", List.of("a", "b")),
          Map.entry("--port", List.of("7", "8")),
          Map.entry(
              "--query-db",
              List.of("jdbc:postgresql://a/b?user=c", "jdbc:postgresql://d/e?user=f")),
          Map.entry("--retain", List.of("1000", "30d")),
          Map.entry("--retrieval", List.of("true", "false")),
          Map.entry("--round-start-delay", List.of("7s", "8s")),
          Map.entry("--member-names", List.of("ab=alice", "cd=bob")),
          Map.entry("--spin-wait", List.of("7ms", "8ms")),
          Map.entry("--url", List.of("http://a:1", "http://b:2")),
          Map.entry("--vote-broadcast-limit", List.of("64", "128")),
          Map.entry("--warm-up", List.of("true", "false")),
          Map.entry("--stake-table", List.of("0x" + "7".repeat(40), "0x" + "8".repeat(40))),
          Map.entry("--start-delay", List.of("7s", "8s")),
          Map.entry("--storage", List.of("a", "b")),
          Map.entry("--submit-tokens", List.of("a", "b")),
          Map.entry("--timeout-ratio", List.of("7:1", "8:1")),
          Map.entry("--tls-certificate", List.of("a", "b")),
          Map.entry("--tls-key", List.of("a", "b")),
          Map.entry("--transaction", List.of("0x" + "7".repeat(64), "0x" + "8".repeat(64))),
          Map.entry("--trusted-proxies", List.of("::1", "10.0.0.0/8,127.0.0.1")));

  @TempDir Path directory;

  /** An option of a program and the variable that stands in for it. Nothing parses with spec. */
  record Case(
      Function<Map<String, String>, CommandLine> program,
      CommandSpec spec,
      String option,
      String variable) {
    /** What the option is with so much in the environment and on the command line. */
    String value(Map<String, String> environment, String... arguments) {
      Map<String, String> all = new HashMap<>(environment);
      spec()
          .options()
          .forEach(other -> {
            if (other.required() && !other.longestName().equals(option)) {
              all.put(variableOf(other), values(other.longestName()).getFirst());
            }
          });
      CommandLine line = program.apply(all);
      boolean needsFile = spec().positionalParameters().stream().anyMatch(ArgSpec::required);
      String[] more = needsFile ? new String[] {"file"} : new String[0];
      line.parseArgs(Stream.concat(Stream.of(more), Stream.of(arguments)).toArray(String[]::new));
      return String.valueOf(line.getCommandSpec().findOption(option).<Object>getValue());
    }

    @Override
    public String toString() {
      return spec().name() + " " + option;
    }
  }

  private static List<String> values(String option) {
    return Optional.ofNullable(VALUES.get(option))
        .orElseThrow(() -> new AssertionError("two values of " + option + " are missing here"));
  }

  /** The variable that the description of an option names; empty if it has none. */
  private static String variableOf(OptionSpec option) {
    Matcher named = VARIABLE.matcher(String.join(" ", option.description()));
    return named.find() ? named.group(1) : "";
  }

  static Stream<Case> options() {
    return Stream.<Function<Map<String, String>, CommandLine>>of(
            CdnServerProgram::commandLine,
            environment -> KeyProgram.commandLine(ProgramNames.SEQUENCER, environment),
            SequencerProgram::commandLine,
            environment -> VerifyProgram.commandLine(environment, InputStream.nullInputStream()))
        .flatMap(OptionVariablesTest::optionsOf);
  }

  private static Stream<Case> optionsOf(Function<Map<String, String>, CommandLine> program) {
    CommandSpec spec = program.apply(Map.of()).getCommandSpec();
    return spec.options().stream()
        .filter(option -> !variableOf(option).isEmpty())
        .filter(option -> !option.longestName().equals(ServiceArguments.CONFIG))
        .map(option -> new Case(program, spec, option.longestName(), variableOf(option)));
  }

  @ParameterizedTest
  @MethodSource("options")
  void aVariableMeansTheSameAsItsOption(Case option) {
    for (String value : values(option.option())) {
      String expected = option.value(Map.of(), option.option() + "=" + value);
      assertEquals(expected, option.value(Map.of(option.variable(), value)), value);
      // As a file of variables leaves it that Windows saved.
      assertEquals(expected, option.value(Map.of(option.variable(), value + " \r")), value);
    }
  }

  @ParameterizedTest
  @MethodSource("options")
  void anOptionWinsOverItsVariable(Case option) {
    for (String value : values(option.option())) {
      for (String variable : values(option.option())) {
        String argument = option.option() + "=" + value;
        assertEquals(
            option.value(Map.of(), argument),
            option.value(Map.of(option.variable(), variable), argument),
            argument + " beside " + variable);
      }
    }
  }

  @ParameterizedTest
  @MethodSource("options")
  void aFileMeansTheSameUnlessOptionOrVariableSayOtherwise(Case option) throws IOException {
    if (option.spec().findOption(ServiceArguments.CONFIG) == null) {
      return;
    }
    // A relative path in a file would depend on the working directory.
    String root =
        option.spec().findOption(option.option()).paramLabel().matches("FILE|DIR") ? "/" : "";
    List<String> values = values(option.option()).stream().map(root::concat).toList();
    Path file = directory.resolve("settings.conf");
    Files.writeString(file, option.option().substring(2) + " = " + values.get(0) + "\n");
    Map<String, String> variable = Map.of(option.variable(), values.get(1));
    String argument = option.option() + "=" + values.get(0);
    String expected = option.value(Map.of(), argument);
    String named = ServiceArguments.CONFIG + "=" + file;
    assertEquals(expected, option.value(Map.of(), named));
    assertEquals(option.value(variable), option.value(variable, named));
    assertEquals(expected, option.value(variable, named, argument));
  }

  /** Without a value it means true, whatever the variable says. */
  @ParameterizedTest
  @MethodSource("options")
  void aFlagMeansTrue(Case option) {
    if (option.spec().findOption(option.option()).arity().min() == 0) {
      for (String variable : List.of("", "true", "false", "TRUE")) {
        assertEquals(
            "true",
            option.value(Map.of(option.variable(), variable), option.option()),
            "beside '" + variable + "'");
      }
    }
  }
}
