package io.hotshot4j.examples.sequencer.cli;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Verifies a stored chain. */
@Command(
    name = "sequencer check",
    description =
        "Verifies the whole chain in a state directory against its genesis: checksums, changes of members,"
            + " certificates, parent links, payloads and block Merkle roots. The sequencer may be"
            + " running. Exits with 0 if the chain is valid; otherwise prints the first error and"
            + " exits with 1.")
final class CheckProgram extends StateProgram {
  @Parameters(paramLabel = "DIR", description = "State directory of a sequencer.")
  private @Nullable Path directory;

  @Override
  void run() {
    List<String> repairs = new ArrayList<>();
    say("good: " + timed(() -> tools(directory).check(repairs::add)));
    repairs.forEach(repair -> say("the next start repairs this crash damage: " + repair));
  }
}
