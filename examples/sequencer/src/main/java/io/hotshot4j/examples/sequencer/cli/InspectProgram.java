package io.hotshot4j.examples.sequencer.cli;

import io.hotshot4j.examples.sequencer.state.Inspection;
import io.hotshot4j.examples.sequencer.state.Inspector;
import io.hotshot4j.program.internal.commands.StateProgram;
import io.hotshot4j.program.internal.text.JsonTrees;
import java.nio.file.Path;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Summarizes a data directory. */
@Command(
    name = "${bundle:program} inspect",
    description =
        "Summarizes a data directory: network, key, blocks, safety record, pending transactions"
            + " and file sizes. Changes nothing. The node may be running.")
final class InspectProgram extends StateProgram {
  @Parameters(paramLabel = "DIR", description = "Data directory of a sequencer.")
  private @Nullable Path directory;

  @Option(names = "--json", description = "Print JSON instead of text.")
  private boolean json;

  @Override
  protected void run() {
    Inspection found = Inspector.inspect(Objects.requireNonNull(directory));
    say(
        json
            ? JsonTrees.mapper().build().writerWithDefaultPrettyPrinter().writeValueAsString(found)
            : InspectionText.of(found));
  }
}
