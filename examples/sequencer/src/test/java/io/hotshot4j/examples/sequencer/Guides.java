package io.hotshot4j.examples.sequencer;

import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.hotshot4j.harness.Program;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads code blocks from the README and the guides, and runs the tools that they name. */
public final class Guides {
  private Guides() {}

  /** The first block of a language in a guide. */
  public static String block(String page, String language) throws IOException {
    Matcher block =
        Pattern.compile("(?s)```" + language + "\n(.*?)```")
            .matcher(Files.readString(Path.of("../../doc", page)).replace("\r\n", "\n"));
    assertTrue(block.find(), page + " has no block of " + language);
    return block.group(1).stripIndent();
  }

  /** Runs a tool, which has to succeed, and gives its output. Skips the test if it is missing. */
  public static String run(Path directory, String tool, List<String> arguments) throws Exception {
    assumeTrue(Program.isInstalled(tool), tool + " is not installed");
    ProcessBuilder builder = new ProcessBuilder(tool).directory(directory.toFile());
    builder.command().addAll(arguments);
    return Program.run(builder);
  }
}
