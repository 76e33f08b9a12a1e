package io.hotshot4j.program.internal.cli;

import io.hotshot4j.program.internal.ProgramException;
import io.hotshot4j.server.internal.log.LogFile;
import io.hotshot4j.server.internal.log.LogOutput;
import io.hotshot4j.support.internal.text.FailureText;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** The logging and configuration file options that all long-running programs share. */
public final class ServiceArguments {
  /**
   * The option for the configuration file, which {@link Sources} reads before the other options.
   */
  public static final String CONFIG = "--config";

  private static final Logger LOG = LoggerFactory.getLogger(ServiceArguments.class);

  @Spec(Spec.Target.MIXEE)
  private @Nullable CommandSpec program;

  @Option(
      names = "--log-level",
      defaultValue = "info",
      paramLabel = "LEVEL",
      converter = Converters.Level.class,
      description = "Log level: error, warn, info, debug or trace. [default: info]")
  private LogLevel logLevel = LogLevel.INFO;

  @Option(
      names = "--log-format",
      defaultValue = "text",
      paramLabel = "FORMAT",
      converter = Converters.LogFormat.class,
      description = "Log format: text, or json for one object per line. [default: text]")
  private LogOutput.Format logFormat = LogOutput.Format.TEXT;

  @Option(
      names = "--log-file",
      paramLabel = "FILE",
      description = "File to write the log to. SIGHUP reopens it. [default: standard error]")
  private @Nullable Path logFile;

  @Option(
      names = "--log-file-size",
      defaultValue = "100M",
      paramLabel = "SIZE",
      converter = Converters.Size.class,
      description =
          "Size at which the log file is rotated to FILE.1, from 10K to 100G. [default: 100M]")
  private long logFileSize;

  @Option(
      names = "--log-files",
      defaultValue = "5",
      paramLabel = "COUNT",
      converter = Converters.LogFiles.class,
      description = "Number of rotated log files to keep, from 1 to 20. [default: 5]")
  private int logFiles;

  @Option(
      names = CONFIG,
      paramLabel = "FILE",
      description =
          "Configuration file that sets these options, with 'name = value' lines and # comments."
              + " Options and environment variables override it. [default: none]")
  private @Nullable Path config;

  /**
   * Returns the environment variable for each option of a program, including the shared options.
   * With the prefix {@code P_}, the variable for {@code --log-level} is {@code P_LOG_LEVEL}.
   *
   * @param arguments an object whose fields declare the program's own options
   * @param others the variables that do not follow this rule, or whose options are declared
   *     elsewhere, by option name
   */
  public static Map<String, String> variables(
      String prefix, Object arguments, Map<String, String> others) {
    Map<String, String> all = new HashMap<>(others);
    for (Object declaring : List.of(arguments, new ServiceArguments())) {
      for (OptionSpec option : CommandSpec.forAnnotatedObject(declaring).options()) {
        String name = option.longestName();
        all.putIfAbsent(name, KnownVariables.of(prefix, name));
      }
    }
    return Map.copyOf(all);
  }

  /** Opens the log as configured and logs the version and the settings in effect. */
  public void begin() {
    logLevel.apply();
    try {
      LogOutput.open(
          logFormat,
          Optional.ofNullable(logFile).map(path -> new LogFile(path, logFileSize, logFiles)));
    } catch (IOException | IllegalArgumentException e) {
      throw new ProgramException(
          "--log-file " + logFile + " cannot be written: " + FailureText.describe(e), e);
    }
    LogOutput.reopenOnHangup();
    Programs.handleUncaught();
    LOG.info("hotshot4j {} on Java {}", Version.current(), Runtime.version());
    LOG.info("settings: {}", Sources.inForce(Objects.requireNonNull(program)));
  }
}
