package io.hotshot4j.examples.evmnode.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.ethereum.internal.l1.L1Client;
import io.hotshot4j.program.internal.cli.LogLevel;
import io.hotshot4j.program.internal.cli.Subcommand;
import io.hotshot4j.support.internal.time.Scheduler;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Function;
import picocli.CommandLine;

/** The result of running {@code evm-node} in this process. */
public record Command(int exitCode, String out, String err) {
  public static Command run(String... arguments) {
    return run(Map.of(), List.of(arguments));
  }

  public static Command run(Map<String, String> environment, List<String> arguments) {
    return run(environment, arguments, _ -> {});
  }

  /** Runs a command that works with L1 in virtual time. */
  public static Command run(
      Scheduler time,
      Function<List<URI>, L1Client> clients,
      Map<String, String> environment,
      List<String> arguments) {

    return run(
        environment, arguments, program -> program.<Subcommand>getCommand().runIn(time, clients));
  }

  private static Command run(
      Map<String, String> environment, List<String> arguments, Consumer<CommandLine> setUp) {
    StringWriter out = new StringWriter();
    StringWriter err = new StringWriter();
    try {
      int code =
          EvmNodeProgram.run(
              arguments,
              environment,
              program -> {
                setUp.accept(program);
                return program
                    .setOut(new PrintWriter(out, true))
                    .setErr(new PrintWriter(err, true));
              });
      return new Command(code, out.toString(), err.toString());
    } finally {
      // Some commands set the level for the whole JVM.
      LogLevel.INFO.apply();
    }
  }

  /** Returns the output of a command that must have succeeded. */
  public String output() {
    assertEquals(0, exitCode, err);
    return out;
  }

  /** Checks that the command printed nothing but one line of error, which has these parts. */
  public void assertFails(int code, String... parts) {
    assertEquals(code, exitCode, err);
    assertEquals("", out);
    assertEquals(1, err.lines().count(), err);
    for (String part : parts) {
      assertTrue(err.contains(part), err);
    }
  }
}
