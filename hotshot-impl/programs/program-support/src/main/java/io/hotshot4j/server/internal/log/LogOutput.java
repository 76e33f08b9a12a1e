package io.hotshot4j.server.internal.log;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.Appender;
import ch.qos.logback.core.FileAppender;
import ch.qos.logback.core.OutputStreamAppender;
import ch.qos.logback.core.encoder.Encoder;
import ch.qos.logback.core.rolling.FixedWindowRollingPolicy;
import ch.qos.logback.core.rolling.SizeBasedTriggeringPolicy;
import ch.qos.logback.core.util.Duration;
import ch.qos.logback.core.util.FileSize;
import io.hotshot4j.program.internal.ProgramException;
import io.hotshot4j.support.internal.file.PrivateFiles;
import io.hotshot4j.support.internal.thread.DaemonThreads;
import io.hotshot4j.support.internal.warmup.WarmUpThreadDetector;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Iterator;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/** The destination of this process's log. The default is text on standard error. */
public final class LogOutput {
  private static final org.slf4j.Logger LOG = LoggerFactory.getLogger(LogOutput.class);

  /**
   * The interval between checks of the log file's size. Zero rotates a full file at once, not a
   * minute later.
   */
  private static final Duration BETWEEN_LOOKS = Duration.buildByMilliseconds(0);

  /** The longest wait for each task that writes output before the process ends. */
  private static final long LAST_LINES_NANOS = 3_000_000_000L;

  private LogOutput() {}

  /** The format of log lines. */
  public enum Format {
    /** Plain text, for people to read. */
    TEXT,
    /** One JSON object per line, for programs to read. */
    JSON
  }

  /**
   * Redirects all further log output.
   *
   * @param file the log file, or empty for standard error
   * @throws IOException if the file cannot be written
   */
  public static void open(Format format, Optional<LogFile> file) throws IOException {
    if (LoggerFactory.getILoggerFactory() instanceof LoggerContext context) {
      use(context, format, file.isPresent() ? rolling(file.get(), context) : standardError());
      addFilter(context);
    } else if (format != Format.TEXT || file.isPresent()) {
      throw new ProgramException(
          "--log-file and --log-format need Logback: remove other SLF4J providers from the class path");
    }
  }

  /** Logs text to standard error, for a program that has no configuration file for Logback. */
  public static void useDefaults() {
    if (LoggerFactory.getILoggerFactory() instanceof LoggerContext context) {
      use(context, Format.TEXT, standardError());
      // Javalin logs the exceptions that it also throws, and HostPort each malformed Host header.
      context.getLogger("io.javalin").setLevel(Level.OFF);
      context.getLogger("org.eclipse.jetty.util.HostPort").setLevel(Level.ERROR);
    }
  }

  private static void use(
      LoggerContext context, Format format, OutputStreamAppender<ILoggingEvent> output) {
    LogQueue queue = new LogQueue(context, start(context, format, output));
    root(context).detachAndStopAllAppenders();
    root(context).addAppender(queue);
  }

  static OutputStreamAppender<ILoggingEvent> start(
      LoggerContext context, Format format, OutputStreamAppender<ILoggingEvent> output) {
    Encoder<ILoggingEvent> lines =
        switch (format) {
          case TEXT -> new TextLines();
          case JSON -> new JsonLines();
        };
    lines.setContext(context);
    lines.start();
    output.setContext(context);
    output.setEncoder(lines);
    output.start();
    return output;
  }

  /** Writes the queued log lines, but gives up after 3 s. Call it before the process ends. */
  public static void flush() {
    if (first() instanceof LogQueue queue) {
      inTime(queue::drain);
    }
  }

  /** Runs a task that writes a program's last output, and waits at most 3 s for it. */
  public static void inTime(Runnable writing) {
    DaemonThreads.join(DaemonThreads.start("last-lines", writing), LAST_LINES_NANOS);
  }

  /** Makes SIGHUP reopen the log file, if there is one, instead of ending the process. */
  public static void reopenOnHangup() {
    if (!Hangup.handle(LogOutput::reopen) && current() instanceof ReopeningAppender file) {
      file.followName();
    }
  }

  static void reopen() {
    if (current() instanceof ReopeningAppender file) {
      try {
        file.reopen();
        LOG.info("reopened the log file");
      } catch (IOException e) {
        LOG.warn(
            "cannot reopen the log file; still writing to the old one: {}. Check the"
                + " permissions of the file and its directory, then send SIGHUP again",
            e.getMessage());
      }
    }
  }

  /**
   * Suppresses the log lines of the temporary nodes that warm up the JVM, including those of their
   * HTTP server and database. Returns false if it cannot, because Logback is not in use.
   */
  public static boolean hideWarmUp() {
    if (!(LoggerFactory.getILoggerFactory() instanceof LoggerContext context)) {
      return false;
    }
    addFilter(context);
    return true;
  }

  private static void addFilter(LoggerContext context) {
    if (context.getTurboFilterList().stream().noneMatch(LineFilter.class::isInstance)) {
      context.addTurboFilter(new LineFilter());
    }
  }

  /** Sets the node name that appears in JSON log lines. */
  public static void setNode(String name) {
    // A sequencer may be embedded in a program that does not use Logback.
    if (LoggerFactory.getILoggerFactory() instanceof LoggerContext context
        && !WarmUpThreadDetector.isCurrent()) {
      context.putProperty(JsonLines.NODE, name);
    }
  }

  /** Returns whether the log goes to a file. */
  public static boolean isFile() {
    return current() instanceof FileAppender;
  }

  /** Returns whether the log goes to standard error as JSON. */
  public static boolean isJsonOnStandardError() {
    return !isFile()
        && current() instanceof OutputStreamAppender<ILoggingEvent> console
        && console.getEncoder() instanceof JsonLines;
  }

  private static @Nullable Appender<ILoggingEvent> current() {
    return first() instanceof LogQueue queue ? queue.output() : first();
  }

  private static @Nullable Appender<ILoggingEvent> first() {
    if (!(LoggerFactory.getILoggerFactory() instanceof LoggerContext context)) {
      return null;
    }
    Iterator<Appender<ILoggingEvent>> all = root(context).iteratorForAppenders();
    return all.hasNext() ? all.next() : null;
  }

  static OutputStreamAppender<ILoggingEvent> standardError() {
    return new OutputStreamAppender<>() {
      @Override
      public void start() {
        setOutputStream(new CheckedStream());
        super.start();
      }
    };
  }

  private static OutputStreamAppender<ILoggingEvent> rolling(LogFile file, LoggerContext context)
      throws IOException {
    Path given = file.path().toAbsolutePath();
    Files.createDirectories(given.resolveSibling(""));
    // Fail here if the file cannot be written, because Logback would not report it.
    PrivateFiles.open(given, StandardOpenOption.CREATE, StandardOpenOption.APPEND).close();
    if (!Files.isRegularFile(given)) {
      // Do not rotate a device such as /dev/stdout, because that would rename it.
      FileAppender<ILoggingEvent> device =
          new FileAppender<>() {
            @Override
            public void openFile(String name) throws IOException {
              setOutputStream(new CheckedStream(name));
            }
          };
      device.setFile(given.toString());
      return device;
    }
    // Resolve a link: rotation would rename it, and the log would continue in the link's directory.
    Path path = Files.isSymbolicLink(given) ? given.toRealPath() : given;
    for (int rotated = 1; rotated <= file.kept(); rotated++) {
      PrivateFiles.restrict(Path.of(path + "." + rotated));
    }
    ReopeningAppender appender = new ReopeningAppender();
    appender.setFile(path.toString());
    FixedWindowRollingPolicy names = new FixedWindowRollingPolicy();
    names.setContext(context);
    names.setParent(appender);
    names.setFileNamePattern(path + ".%i");
    names.setMinIndex(1);
    names.setMaxIndex(file.kept());
    names.start();
    SizeBasedTriggeringPolicy<ILoggingEvent> size = new SizeBasedTriggeringPolicy<>();
    size.setContext(context);
    size.setMaxFileSize(new FileSize(file.bytes()));
    size.setCheckIncrement(BETWEEN_LOOKS);
    size.start();
    appender.setRollingPolicy(names);
    appender.setTriggeringPolicy(size);
    return appender;
  }

  private static Logger root(LoggerContext context) {
    return context.getLogger(org.slf4j.Logger.ROOT_LOGGER_NAME);
  }
}
