package io.hotshot4j.program.internal.cli;

import io.hotshot4j.program.internal.ProgramException;
import io.hotshot4j.program.internal.file.FileFaults;
import io.hotshot4j.program.internal.text.Urls;
import io.hotshot4j.server.internal.log.LogOutput;
import io.hotshot4j.support.internal.text.FailureText;
import io.hotshot4j.support.internal.text.SettingName;
import io.hotshot4j.support.internal.thread.DaemonThreads;
import io.hotshot4j.support.internal.thread.FutureFailures;
import io.hotshot4j.transport.TransportException;
import java.io.PrintWriter;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.LoggerFactory;
import picocli.CommandLine;
import picocli.CommandLine.MissingParameterException;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParameterException;

/** Behaviour shared by all programs: environment variables and one-line error messages. */
public final class Programs {
  /** The time limit for closing at shutdown. By default, Kubernetes kills a process after 30 s. */
  private static final long CLOSE_SECONDS = 25;

  private final Sources sources;

  private Programs(Sources sources) {
    this.sources = sources;
  }

  /** Creates the command line of the sequencer or one of its tools. */
  public static CommandLine commandLine(
      Object command, Map<String, String> variables, Map<String, String> environment) {
    return commandLine(command, ProgramNames.SEQUENCER, variables, environment);
  }

  /**
   * Creates the command line of a program.
   *
   * @param command an object with picocli annotations
   * @param variables the environment variable for each option name
   */
  public static CommandLine commandLine(
      Object command,
      ProgramNames names,
      Map<String, String> variables,
      Map<String, String> environment) {
    nameSettings(names);
    // Jetty would start the JVM's whole MBean server to learn this, which only pads a queue.
    System.getProperties().putIfAbsent("org.eclipse.jetty.util.referencesPerCacheLine", "16");
    Sources sources = new Sources(names, variables, environment);
    Programs programs = new Programs(sources);
    CommandLine program = new CommandLine(command);
    if (program.getCommand() instanceof Program own) {
      own.bind(names, environment);
    }
    program.getCommandSpec().preprocessor(sources);
    sources.convertPaths(program);
    VariableNames.describe(program.getCommandSpec(), names, variables);
    return program
        .setExpandAtFiles(false)
        .setDefaultValueProvider(sources)
        .setExecutionStrategy(Programs::execute)
        .setParameterExceptionHandler((error, arguments) -> programs.explain(error, arguments))
        .setExecutionExceptionHandler((failure, commandLine, _) -> fail(commandLine, failure));
  }

  private static int execute(CommandLine.ParseResult parsed) {
    try {
      return new CommandLine.RunLast().execute(parsed);
    } finally {
      LogOutput.flush();
    }
  }

  /**
   * Makes the library's error and log messages recommend this program's options instead of Java
   * calls. It sets system properties, so it affects the whole process.
   */
  public static void nameSettings(ProgramNames names) {
    names.allSettings().forEach((id, name) -> System.setProperty(SettingName.property(id), name));
  }

  /**
   * Runs a step and turns failures that the user can fix into a {@link ProgramException}.
   *
   * @param expected the types of such failures, besides illegal arguments and transport failures
   */
  public static <T> T expecting(Supplier<T> step, Class<?>... expected) {
    try {
      return step.get();
    } catch (RuntimeException e) {
      boolean isExpected =
          e instanceof IllegalArgumentException
              || e instanceof TransportException
              || Stream.of(expected).anyMatch(type -> type.isInstance(e));
      throw isExpected ? new ProgramException(message(e), e) : e;
    }
  }

  /** Returns the message to show for a failure. */
  public static String message(Throwable failure) {
    Throwable told = FutureFailures.cause(failure);
    return FailureText.message(told);
  }

  /**
   * Waits until {@code ended} completes, closes the node and returns the exit code 0. The node is
   * also closed if a signal shuts the JVM down.
   */
  public static int runUntil(CompletionStage<?> ended, AutoCloseable node) {
    try {
      closeAtExit(node);
      ended.toCompletableFuture().join();
      return 0;
    } catch (CompletionException e) {
      throw new ProgramException(message(e), e);
    } finally {
      closeInTime(node);
    }
  }

  /**
   * Installs a handler that logs uncaught exceptions, because the JVM's own report could block on
   * standard error. It ends the process if the main thread dies or classes no longer load, as when
   * the jars are overwritten.
   */
  static void handleUncaught() {
    Thread.setDefaultUncaughtExceptionHandler((thread, e) -> {
      boolean isFatal =
          e instanceof NoClassDefFoundError
              || e instanceof ClassFormatError
              || thread.getName().equals("main");
      try {
        LoggerFactory.getLogger(Programs.class).error("thread {} failed", thread.getName(), e);
        if (isFatal) {
          LogOutput.flush();
        }
      } finally {
        if (isFatal) {
          Runtime.getRuntime().halt(1);
        }
      }
    });
  }

  /** Closes a resource when the JVM shuts down. */
  public static void closeAtExit(AutoCloseable part) {
    Runnable closing =
        () -> {
          closeInTime(part);
          LogOutput.flush();
        };
    Runtime.getRuntime().addShutdownHook(new Thread(closing, "shutdown"));
  }

  /** Closes a resource before the process ends, and waits at most 25 s for that. */
  public static void closeInTime(AutoCloseable part) {
    FutureTask<Boolean> closing =
        new FutureTask<>(() -> {
          part.close();
          return true;
        });
    Thread thread = DaemonThreads.start("closing", closing);
    try {
      closing.get(CLOSE_SECONDS, TimeUnit.SECONDS);
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    } catch (ExecutionException e) {
      LoggerFactory.getLogger(Programs.class)
          .warn("cleanup at shutdown failed; the stored state is safe", e.getCause());
    } catch (TimeoutException e) {
      e.setStackTrace(thread.getStackTrace());
      LoggerFactory.getLogger(Programs.class)
          .warn(
              "cleanup at shutdown is blocked; exiting. The stored state is as safe as after a"
                  + " crash",
              e);
    }
  }

  private int explain(ParameterException error, String[] arguments) {
    String message = SecretOptions.message(error);
    if (error instanceof MissingParameterException missing) {
      message =
          "missing "
              + missing.getMissing().stream().map(this::naming).collect(Collectors.joining(", "));
    } else if (error.getArgSpec() instanceof OptionSpec option
        && Stream.of(arguments).noneMatch(argument -> names(option, argument))) {
      message += sources.place(option).map(place -> " (from " + place + ")").orElse("");
    }
    String first = message.lines().findFirst().orElse("");
    CommandLine commandLine = error.getCommandLine();
    String line = first + "; see --help";
    LogOutput.inTime(() -> say(commandLine, line));
    return commandLine.getCommandSpec().exitCodeOnInvalidInput();
  }

  private String naming(ArgSpec argument) {
    String name =
        argument instanceof OptionSpec option ? option.longestName() : argument.paramLabel();
    String variable = sources.variable(argument);
    return variable.isEmpty() ? name : name + " (or " + variable + ")";
  }

  /** Returns whether an argument is one of an option's names, with or without a value. */
  static boolean names(OptionSpec option, String argument) {
    return Stream.of(option.names())
        .anyMatch(name ->
            name.startsWith("--")
                ? argument.equals(name) || argument.startsWith(name + "=")
                : argument.startsWith(name));
  }

  /**
   * Reports a command's failure and returns the exit code. A {@link ProgramException} is printed as
   * one line; any other exception is a bug, and gets its stack trace.
   */
  private static int fail(CommandLine commandLine, Exception failure) {
    boolean isBug = !(failure instanceof ProgramException);
    String message = Urls.redact(FileFaults.explain(failure));
    if (LogOutput.isFile() || LogOutput.isJsonOnStandardError()) {
      // The log must show why the program has ended.
      LoggerFactory.getLogger(Programs.class).error("exiting: {}", message, isBug ? failure : null);
      LogOutput.flush();
    }
    if (!LogOutput.isJsonOnStandardError()) {
      LogOutput.inTime(() -> {
        say(commandLine, message);
        if (isBug) {
          failure.printStackTrace(commandLine.getErr());
        }
      });
    }
    return commandLine.getCommandSpec().exitCodeOnExecutionException();
  }

  private static void say(CommandLine commandLine, String message) {
    PrintWriter err = commandLine.getErr();
    err.println(commandLine.getCommandName() + ": " + Urls.redact(message));
    err.flush();
  }

  /**
   * Runs the subcommand that the first argument names, and returns its exit code. If there is no
   * such subcommand, runs the parent command {@code group} with all arguments.
   */
  public static int runNamed(
      Object group,
      ProgramNames names,
      Function<String, Optional<CommandLine>> commands,
      List<String> arguments,
      Map<String, String> environment,
      UnaryOperator<CommandLine> streams) {
    Optional<CommandLine> named = arguments.stream().findFirst().flatMap(commands);
    CommandLine program =
        named.orElseGet(() ->
            commandLine(group, names, Map.of(), environment)
                .setUnmatchedOptionsArePositionalParams(true));
    return streams
        .apply(program)
        .execute(arguments.stream().skip(named.isPresent() ? 1 : 0).toArray(String[]::new));
  }
}
