package io.hotshot4j.query.internal.db;

import com.google.common.util.concurrent.Uninterruptibles;
import io.hotshot4j.support.internal.thread.DaemonThreads;
import java.io.IOException;
import java.sql.SQLException;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Verifies the checksums of all files of a query database repeatedly, on its own thread, to find
 * damage before a query or a merge of index files meets it. It works a fifth of the time in its
 * first pass, and then a hundredth.
 */
final class Scrubber implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(Scrubber.class);
  private static final long BETWEEN_PASSES = TimeUnit.SECONDS.toNanos(10);

  private final DatabaseFile file;
  private final CountDownLatch closing = new CountDownLatch(1);

  // Used by the thread only.
  private int pauseFactor = 4;
  private long workingSince;

  Scrubber(DatabaseFile file) {
    this.file = file;
  }

  void start() {
    DaemonThreads.start("query-scrubber", this::run);
  }

  private void run() {
    long pause = TimeUnit.SECONDS.toNanos(1);
    while (!Uninterruptibles.awaitUninterruptibly(closing, pause, TimeUnit.NANOSECONDS)) {
      workingSince = System.nanoTime();
      pass(this::pause);
      pauseFactor = 99;
      pause = BETWEEN_PASSES;
    }
  }

  private void pause() {
    long nanos = Math.min(BETWEEN_PASSES, pauseFactor * (System.nanoTime() - workingSince));
    if (Uninterruptibles.awaitUninterruptibly(closing, nanos, TimeUnit.NANOSECONDS)) {
      throw new CancellationException();
    }
    workingSince = System.nanoTime();
  }

  /**
   * Verifies the SQLite file and the index files once, and records the first damage that it finds.
   * Calls {@code betweenSteps} after about each MiB.
   */
  void pass(Runnable betweenSteps) {
    Optional<Checkpoints> pages = file.checkpoints();
    Optional<String> found = Optional.empty();
    try {
      for (long first = 0;
          pages.isPresent() && found.isEmpty() && first < pages.get().blocks();
          first += PageSums.STEP) {
        found = pages.get().verify(first);
        betweenSteps.run();
      }
      if (found.isEmpty()) {
        found =
            FileCheck.runs(file.directory, file::getConnection, betweenSteps).stream().findFirst();
      }
    } catch (IOException | SQLException | CancellationException e) {
      LOG.debug("cannot verify the query database now: {}", e.toString());
    }
    // Ignore the result if the files were closed or replaced meanwhile, which also fails reads.
    if (closing.getCount() > 0 && file.checkpoints().equals(pages)) {
      found.ifPresent(file.damage::note);
    }
  }

  @Override
  public void close() {
    closing.countDown();
  }
}
