package io.hotshot4j.program.internal.cli;

import static org.junit.jupiter.api.Assertions.assertThrows;

import java.nio.file.Path;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;

/** A command with some of the sequencer's options and variables. */
@Command(name = "sample", mixinStandardHelpOptions = true)
final class SampleCommand {
  static final String PREFIX = "ESPRESSO_SEQUENCER_";

  @Option(names = "--config")
  @Nullable Path config;

  @Option(names = "--storage")
  @Nullable Storage storage;

  @Option(names = "--key")
  @Nullable Path key;

  @Option(names = "--submit-tokens")
  @Nullable Path tokens;

  @Option(names = "--nats-url")
  @Nullable String url;

  @Option(names = {"-c", "--cdn-url"})
  @Nullable String cdn;

  @Option(names = "--host")
  @Nullable String host;

  @Option(names = "--port")
  int port;

  static SampleCommand parse(Map<String, String> environment, String... arguments) {
    Map<String, String> variables =
        Map.of(
            "--config", PREFIX + "CONFIG",
            "--storage", PREFIX + "STORAGE",
            "--key", PREFIX + "KEY",
            "--submit-tokens", PREFIX + "SUBMIT_TOKENS",
            "--nats-url", PREFIX + "NATS_URL",
            "--host", PREFIX + "API_HOST",
            "--port", PREFIX + "API_PORT");
    CommandLine program = Programs.commandLine(new SampleCommand(), variables, environment);
    program.parseArgs(arguments);
    return program.getCommand();
  }

  static String refusal(Map<String, String> environment, String... arguments) {
    return String.valueOf(
        assertThrows(ParameterException.class, () -> parse(environment, arguments)).getMessage());
  }
}
