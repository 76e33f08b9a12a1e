package io.hotshot4j.program.internal.commands;

import io.hotshot4j.light.Checkpoint;
import io.hotshot4j.node.chain.ChainReport;
import io.hotshot4j.node.chain.ChainTools;
import io.hotshot4j.program.internal.ProgramException;
import io.hotshot4j.program.internal.members.GenesisFile;
import io.hotshot4j.program.internal.options.NodeConverters;
import io.hotshot4j.support.internal.text.FailureText;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Creates a new node's state from an exported chain. */
@Command(
    name = "${bundle:program} import",
    description =
        "Verifies every block of an exported chain and creates a data directory from it, or"
            + " extends an earlier import. A node started on that directory fetches only the"
            + " remaining blocks from the network.")
public final class ImportProgram extends ChainProgram {
  private final InputStream standardInput;

  @Parameters(
      index = "0",
      paramLabel = "FILE",
      description = "File written by '${bundle:program} export', or - for standard input.")
  private @Nullable Path file;

  @Parameters(index = "1", paramLabel = "DIR", description = "Data directory of a new node.")
  private @Nullable Path directory;

  @Option(
      names = "--genesis",
      paramLabel = "FILE",
      description =
          "Genesis file of the network that the chain must belong to. By default, genesis.json in"
              + " DIR is used if it exists; otherwise the genesis in FILE is trusted.")
  private @Nullable Path genesis;

  @Option(
      names = "--checkpoint",
      paramLabel = "HEIGHT:HASH",
      converter = NodeConverters.ToCheckpoint.class,
      description =
          "Last block of an epoch that the chain must contain, from a source that you trust. It"
              + " protects against a chain that former members have forged.")
  private @Nullable Checkpoint checkpoint;

  public ImportProgram(Function<Path, ChainTools> tools, InputStream standardInput) {
    super(tools);
    this.standardInput = standardInput;
  }

  @Override
  protected void run() {
    say("imported " + timed(this::take) + " to " + directory);
    if (genesis == null) {
      say(
          "genesis "
              + GenesisFile.read(Objects.requireNonNull(directory).resolve("genesis.json")).hash()
              + ": compare it with the genesis hash of your network");
    }
  }

  private ChainReport take() {
    Path source = Objects.requireNonNull(file);
    boolean streams = source.toString().equals("-");
    ChainTools tools = tools(directory);
    if (genesis != null) {
      tools.genesis(GenesisFile.read(genesis));
    }
    if (checkpoint != null) {
      tools.checkpoint(checkpoint.height(), checkpoint.leaf());
    }
    try (InputStream in = streams ? standardInput : Files.newInputStream(source)) {
      return tools.importChain(in, streams ? "standard input" : source.toString());
    } catch (IOException e) {
      throw new ProgramException("cannot read " + source + ": " + FailureText.describe(e), e);
    }
  }
}
