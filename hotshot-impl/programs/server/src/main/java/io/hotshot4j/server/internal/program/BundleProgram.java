package io.hotshot4j.server.internal.program;

import io.hotshot4j.program.internal.cli.Subcommand;
import io.hotshot4j.server.internal.web.WebModule;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** The {@code bundle} command, which writes the rollup's JavaScript client as one module. */
@Command(
    name = "${bundle:program} bundle",
    description =
        "Writes the JavaScript client and viem as one module, so that a page loads nothing from"
            + " other hosts. Needs Node.js with npm, and replaces the file.")
final class BundleProgram extends Subcommand {
  static final String MODULE = "hotshot.js";

  @Parameters(
      paramLabel = "FILE",
      arity = "0..1",
      description =
          "File to write. [default: " + MODULE + " in the directory of the program's page]")
  private Path file;

  BundleProgram(Optional<Path> page) {
    file = page.orElse(Path.of("")).resolve(MODULE);
  }

  @Override
  protected void run() throws IOException, InterruptedException {
    try (Scratch tools = Scratch.create()) {
      WebModule.bundle(tools.path(), file);
    }
    say("wrote " + file);
  }
}
