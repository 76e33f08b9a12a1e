package io.hotshot4j.examples.sequencer.cli;

import io.hotshot4j.examples.common.cli.LogLevel;
import io.hotshot4j.examples.common.cli.Programs;
import io.hotshot4j.examples.sequencer.state.ChainReport;
import io.hotshot4j.examples.sequencer.state.Progress;
import io.hotshot4j.query.QueryException;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** The base class of the commands that do one job and exit. */
abstract class StateProgram implements Callable<Integer> {
  @Spec private @Nullable CommandSpec spec;

  /** Does the job and says what came of it; failures are for the user. */
  abstract void run();

  @Override
  public final Integer call() {
    LogLevel.ERROR.apply();
    Programs.expecting(
        () -> {
          run();
          return this;
        },
        QueryException.class);
    return 0;
  }

  final void say(String line) {
    PrintWriter out = Objects.requireNonNull(spec).commandLine().getOut();
    out.println(line);
    out.flush();
  }

  /** On standard error, as results may go to standard output. */
  final void tell(String line) {
    PrintWriter err = Objects.requireNonNull(spec).commandLine().getErr();
    err.println(line);
    err.flush();
  }

  final Progress progress() {
    return new ProgressLines(Objects.requireNonNull(spec).commandLine().getErr(), System::nanoTime);
  }

  /** Runs a job over a chain; says which blocks, and how fast it was. */
  static String timed(Supplier<ChainReport> job) {
    long begun = System.nanoTime();
    ChainReport done = job.get();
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
