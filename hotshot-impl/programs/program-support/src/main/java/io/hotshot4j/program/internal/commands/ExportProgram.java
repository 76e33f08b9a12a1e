package io.hotshot4j.program.internal.commands;

import io.hotshot4j.node.chain.ChainReport;
import io.hotshot4j.node.chain.ChainTools;
import io.hotshot4j.program.internal.ProgramException;
import io.hotshot4j.program.internal.cli.Converters;
import io.hotshot4j.support.internal.text.FailureText;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * The command {@code export}, which writes a node's decided blocks and their certificates to a file
 * that other nodes can verify and import.
 */
@Command(
    name = "${bundle:program} export",
    description =
        "Writes the decided blocks of a data directory, with their certificates, to a file that"
            + " any new node of the network can import. The node may be running.")
public final class ExportProgram extends ChainProgram {
  private final OutputStream standardOutput;

  @Parameters(index = "0", paramLabel = "DIR", description = "Data directory of a node.")
  private @Nullable Path directory;

  @Parameters(
      index = "1",
      paramLabel = "FILE",
      description = "File to write, which must not exist yet, or - for standard output.")
  private @Nullable Path file;

  @Option(
      names = "--from",
      paramLabel = "HEIGHT",
      converter = Converters.Height.class,
      description = "First block to export. [default: the oldest stored block]")
  private @Nullable Long from;

  @Option(
      names = "--to",
      paramLabel = "HEIGHT",
      converter = Converters.Height.class,
      description = "Last block to export. [default: the latest block]")
  private @Nullable Long to;

  public ExportProgram(Function<Path, ChainTools> tools, OutputStream standardOutput) {
    super(tools);
    this.standardOutput = standardOutput;
  }

  @Override
  protected void run() {
    Path target = Objects.requireNonNull(file);
    tell("exported " + timed(() -> export(target)));
  }

  private ChainReport export(Path target) {
    if (!target.toString().equals("-")) {
      return tools(directory).export(target, optional(from), optional(to));
    }
    try {
      return tools(directory).export(standardOutput, optional(from), optional(to));
    } catch (IOException e) {
      throw new ProgramException("cannot write to standard output: " + FailureText.describe(e), e);
    }
  }

  private static OptionalLong optional(@Nullable Long value) {
    return value == null ? OptionalLong.empty() : OptionalLong.of(value);
  }
}
