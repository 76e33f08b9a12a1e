package io.hotshot4j.program.internal.commands;

import io.hotshot4j.node.NodeException;
import io.hotshot4j.node.chain.ChainReport;
import io.hotshot4j.node.chain.ChainTools;
import io.hotshot4j.program.internal.ProgramException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The base class of the commands that work on the chain in a data directory. */
public abstract class ChainProgram extends StateProgram {
  private final Function<Path, ChainTools> tools;

  /**
   * Creates the command. {@code tools} maps a data directory to the {@link ChainTools} that can
   * verify this program's kind of chain.
   */
  protected ChainProgram(Function<Path, ChainTools> tools) {
    this.tools = tools;
  }

  /** Returns the {@link ChainTools} for a data directory, set to print their progress. */
  protected final ChainTools tools(@Nullable Path directory) {
    PrintWriter err = program().getErr();
    return tools
        .apply(Objects.requireNonNull(directory))
        .progress(new ProgressLines(err, System::nanoTime));
  }

  /** Runs a job over a chain, and returns a summary of its blocks and its speed. */
  protected static String timed(Supplier<ChainReport> job) {
    long begun = System.nanoTime();
    ChainReport done;
    try {
      done = job.get();
    } catch (NodeException e) {
      throw new ProgramException(String.valueOf(e.getMessage()), e);
    }
    long millis = Math.max(1, Duration.ofNanos(System.nanoTime() - begun).toMillis());
    if (done.blocks() == 0) {
      return "no blocks";
    }
    return "blocks %d to %d, %.1f MB in %.1f s (%.1f MB/s)"
        .formatted(
            done.first(),
            done.last(),
            done.bytes() / 1e6,
            millis / 1e3,
            done.bytes() / 1e3 / millis);
  }
}
