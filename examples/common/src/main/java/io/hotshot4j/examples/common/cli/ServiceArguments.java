package io.hotshot4j.examples.common.cli;

import io.hotshot4j.examples.common.ProgramException;
import io.hotshot4j.examples.common.log.LogFile;
import io.hotshot4j.examples.common.log.LogOutput;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** What can be said to every program that runs until it is told to stop: its log, and a file. */
public final class ServiceArguments {
  /** {@link Sources} reads the file before the other options are set. */
  public static final String CONFIG = "--config";

  private static final Map<String, String> VARIABLES =
      Map.ofEntries(
          Map.entry("--log-level", "LOG_LEVEL"),
          Map.entry("--log-format", "LOG_FORMAT"),
          Map.entry("--log-file", "LOG_FILE"),
          Map.entry("--log-file-size", "LOG_FILE_SIZE"),
          Map.entry("--log-files", "LOG_FILES"),
          Map.entry(CONFIG, "CONFIG"));

  @Spec(Spec.Target.MIXEE)
  private @Nullable CommandSpec program;

  @Option(
      names = "--log-level",
      defaultValue = "info",
      paramLabel = "LEVEL",
      converter = Converters.Level.class,
      description = "error, warn, info, debug or trace. [default: info]")
  private LogLevel logLevel = LogLevel.INFO;

  @Option(
      names = "--log-format",
      defaultValue = "text",
      paramLabel = "FORMAT",
      converter = Converters.LogFormat.class,
      description = "text, or json for one object a line. [default: text]")
  private LogOutput.Format logFormat = LogOutput.Format.TEXT;

  @Option(
      names = "--log-file",
      paramLabel = "FILE",
      description = "Where to log. [default: standard error]")
  private @Nullable Path logFile;

  @Option(
      names = "--log-file-size",
      defaultValue = "100M",
      paramLabel = "SIZE",
      converter = Converters.Size.class,
      description =
          "When the log file is put aside as FILE.1 and begun anew, from 10K to 100G."
              + " [default: 100M]")
  private long logFileSize;

  @Option(
      names = "--log-files",
      defaultValue = "5",
      paramLabel = "COUNT",
      converter = Converters.LogFiles.class,
      description = "How many of those put aside to keep, 1 to 20. [default: 5]")
  private int logFiles;

  @Option(
      names = CONFIG,
      paramLabel = "FILE",
      description =
          "File with 'name = value' lines that stand in for these options, and # comments. An"
              + " option or its variable wins over the file. [default: none]")
  private @Nullable Path config;

  /**
   * The variables of a program.
   *
   * @param prefix of those that stand in for these options
   * @param own those for its other options, by their names
   */
  public static Map<String, String> variables(String prefix, Map<String, String> own) {
    Map<String, String> all = new TreeMap<>(own);
    VARIABLES.forEach((option, variable) -> all.put(option, prefix + variable));
    return Map.copyOf(all);
  }

  /** Opens the log as it was told, and says there what else was. */
  public void begin() {
    logLevel.apply();
    try {
      LogOutput.open(
          logFormat,
          Optional.ofNullable(logFile).map(path -> new LogFile(path, logFileSize, logFiles)));
    } catch (IOException | IllegalArgumentException e) {
      throw new ProgramException("--log-file " + logFile + " cannot be written: " + e, e);
    }
    LoggerFactory.getLogger(ServiceArguments.class)
        .info("settings: {}", Sources.inForce(Objects.requireNonNull(program)));
  }
}
