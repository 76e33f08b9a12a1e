package io.hotshot4j.examples.sequencer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Reads code blocks from the README and the guides, and runs the tools that they name. */
public final class Guides {
  private Guides() {}

  /** The first block of a language in a guide. */
  public static String block(String page, String language) throws IOException {
    Matcher block =
        Pattern.compile("(?s)```" + language + "\n(.*?)```")
            .matcher(Files.readString(Path.of("../../doc/guide", page)));
    assertTrue(block.find(), page + " has no block of " + language);
    return block.group(1).stripIndent();
  }

  /** Runs a tool, which has to succeed, and gives its output. Skips the test if it is missing. */
  public static String run(Path directory, String tool, List<String> arguments) throws Exception {
    assumeTrue(
        Stream.of(System.getenv().getOrDefault("PATH", "").split(File.pathSeparator))
            .anyMatch(bin -> Files.isExecutable(Path.of(bin, tool))),
        tool + " is not installed");
    Path output = Files.createTempFile(directory, tool, ".out");
    ProcessBuilder builder = new ProcessBuilder(tool).directory(directory.toFile());
    builder.command().addAll(arguments);
    Process process = builder.redirectErrorStream(true).redirectOutput(output.toFile()).start();
    try {
      assertTrue(process.waitFor(1, TimeUnit.MINUTES), builder.command() + " does not end");
      String said = Files.readString(output);
      assertEquals(0, process.exitValue(), builder.command() + ": " + said);
      return said;
    } finally {
      process.destroyForcibly();
    }
  }

  /** The arguments of each call of a program in the shell blocks. */
  public static List<List<String>> calls(String program) throws Exception {
    Process script =
        new ProcessBuilder("../../hotshot-impl/testing/checks/guide-commands", program)
            .redirectErrorStream(true)
            .start();
    List<String> lines = script.inputReader().lines().toList();
    assertEquals(0, script.waitFor(), lines::toString);
    assertFalse(lines.isEmpty(), "no guide calls " + program);
    return lines.stream()
        .map(line -> line.isEmpty() ? List.<String>of() : List.of(line.split("\t")))
        .toList();
  }
}
