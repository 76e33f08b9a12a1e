package io.hotshot4j.examples.sequencer.cli;

import io.hotshot4j.examples.sequencer.members.ChangeText;
import io.hotshot4j.examples.sequencer.state.SequencerChain;
import io.hotshot4j.node.NodeException;
import io.hotshot4j.node.chain.ChainReport;
import io.hotshot4j.node.chain.ChainTools;
import io.hotshot4j.node.members.ChangeException;
import io.hotshot4j.query.QueryException;
import io.hotshot4j.server.internal.ProgramException;
import io.hotshot4j.server.internal.cli.LogLevel;
import io.hotshot4j.server.internal.cli.Program;
import io.hotshot4j.server.internal.cli.Programs;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The base class of the commands that do one job and exit. */
abstract class StateProgram extends Program {
  /** Does the job and says what came of it; failures are for the user. */
  abstract void run();

  @Override
  public final Integer call() {
    LogLevel.ERROR.apply();
    Programs.expecting(
        () -> {
          try {
            run();
          } catch (ChangeException e) {
            throw new ProgramException(ChangeText.refusal(e), e);
          }
          return this;
        },
        QueryException.class,
        NodeException.class);
    return 0;
  }

  /** Returns the tools for a state directory, which print their progress. */
  final ChainTools tools(@Nullable Path directory) {
    PrintWriter err = program().getErr();
    return SequencerChain.tools(Objects.requireNonNull(directory))
        .progress(new ProgressLines(err, System::nanoTime));
  }

  /** Runs a job over a chain; says which blocks, and how fast it was. */
  static String timed(Supplier<ChainReport> job) {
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
