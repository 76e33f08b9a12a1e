package io.hotshot4j.examples.evmnode.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.examples.common.cli.LogLevel;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import java.util.Map;

/** The result of running {@code evm-node} in this process. */
public record Command(int exitCode, String out, String err) {
  public static Command run(String... arguments) {
    return run(Map.of(), List.of(arguments));
  }

  public static Command run(Map<String, String> environment, List<String> arguments) {
    StringWriter out = new StringWriter();
    StringWriter err = new StringWriter();
    try {
      int code =
          EvmNodeProgram.run(
              arguments,
              environment,
              program ->
                  program.setOut(new PrintWriter(out, true)).setErr(new PrintWriter(err, true)));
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
