package io.hotshot4j.state;

import io.hotshot4j.api.DivergenceException;
import io.hotshot4j.ethereum.internal.shared.HomeFileNames;
import io.hotshot4j.node.NodeRun;
import io.hotshot4j.state.internal.app.BlockReporter;
import io.hotshot4j.support.internal.text.FailureText;
import io.hotshot4j.support.internal.warmup.WarmUpAwareLog;
import java.nio.file.Files;
import java.nio.file.Path;

/** Leaves the report of a block in the home, if the engine has stopped because it has diverged. */
final class DivergenceReportWriter {
  private static final WarmUpAwareLog LOG = new WarmUpAwareLog(DivergenceReportWriter.class);

  private final NodeRun run;
  private final BlockReporter reporter;
  private boolean isWritten;

  DivergenceReportWriter(NodeRun run, BlockReporter reporter) {
    this.run = run;
    this.reporter = reporter;
  }

  synchronized void onFailure(Throwable cause) {
    if (!isWritten && cause instanceof DivergenceException diverged) {
      isWritten = true;
      run.file(HomeFileNames.DIVERGENCE + diverged.height() + ".txt")
          .ifPresent(file -> write(diverged, file));
    }
  }

  private void write(DivergenceException diverged, Path file) {
    try {
      // Keep the first report, which shows the code and the settings that have caused the fault.
      if (Files.exists(file) || reporter.write(diverged, file)) {
        LOG.get()
            .error(
                "the calls, results and writes of block {} are in {}; see doc/embedding/bugs.md",
                diverged.height(),
                file);
      }
    } catch (RuntimeException e) {
      // Failure policy: the node stops with the divergence, which a replay can report too.
      LOG.get().warn("cannot report block {}: {}", diverged.height(), FailureText.describe(e));
    }
  }
}
