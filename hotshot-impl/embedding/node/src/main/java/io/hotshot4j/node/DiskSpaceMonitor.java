package io.hotshot4j.node;

import io.hotshot4j.support.internal.text.FailureText;
import io.hotshot4j.support.internal.text.SettingName;
import io.hotshot4j.support.internal.warmup.WarmUpAwareLog;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Checks free disk space every second on its own thread. Warns when space is low, suspends the node
 * below a minimum of free space (the reserve), and resumes it at 1.5 times the reserve.
 */
final class DiskSpaceMonitor implements Runnable, AutoCloseable {
  private static final WarmUpAwareLog LOG = new WarmUpAwareLog(DiskSpaceMonitor.class);

  /**
   * The number of disk checks to wait after a failed attempt to free space, before the next
   * attempt.
   */
  private static final int RETRY_CHECKS = 10;

  /** The node that is suspended and resumed. Called on the disk monitor's thread. */
  interface Watched {
    void leave(String why);

    void comeBack();

    /**
     * Deletes data that the node need not retain. Called only after the node has left the network.
     */
    void reclaim() throws IOException;
  }

  private enum Space {
    ENOUGH,
    LOW,
    FULL
  }

  private final Path directory;
  private final Disk disk;
  private final Watched node;
  private final ScheduledExecutorService thread =
      Executors.newSingleThreadScheduledExecutor(this::newThread);
  private volatile @Nullable Thread watcher;

  private Space space = Space.ENOUGH;

  /**
   * The number of disk checks until the node is next asked to free space; negative once it has done
   * so.
   */
  private int untilReclaim;

  private boolean reclaimFailed;

  /** Whether there was enough space to resume when the node last failed. */
  private volatile boolean failedWithSpace;

  DiskSpaceMonitor(Path directory, Disk disk, Watched node) {
    this.directory = directory;
    this.disk = disk;
    this.node = node;
  }

  private Thread newThread(Runnable task) {
    Thread daemon = Thread.ofPlatform().name("hotshot-disk").daemon().unstarted(task);
    watcher = daemon;
    return daemon;
  }

  void begin() {
    thread.scheduleWithFixedDelay(this, 0, 1, TimeUnit.SECONDS);
  }

  /**
   * Returns whether a full disk caused the failure, and if so suspends the node. A disk that is low
   * but has enough space to resume is still blamed, because the node may have freed that space as
   * it failed. That is not done twice in a row, because a node with damaged files would restart
   * forever.
   */
  boolean isToBlameFor(Throwable failure) {
    try {
      boolean hasSpace = disk.usableBytes() >= resumeAt(disk.reserveBytes());
      if (!isOfTheDisk(failure) || !disk.isLow() || hasSpace && failedWithSpace) {
        return false;
      }
      failedWithSpace = hasSpace;
      String why =
          "a write to %s failed because the disk is full; this node resumes when space is available"
              .formatted(measured());
      thread.execute(() -> leave(why));
      return true;
    } catch (IOException | RejectedExecutionException _) {
      return false;
    }
  }

  private static boolean isOfTheDisk(Throwable failure) {
    for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
      if (cause instanceof IOException || cause instanceof SQLException) {
        return true;
      }
    }
    return false;
  }

  @Override
  public void run() {
    try {
      observe(disk.usableBytes(), disk.reserveBytes(), disk.isLow() ? Space.LOW : Space.ENOUGH);
    } catch (IOException e) {
      LOG.get()
          .debug("cannot determine the free space of {}: {}", directory, FailureText.describe(e));
    }
    if (space == Space.FULL && untilReclaim >= 0 && untilReclaim-- == 0) {
      reclaim();
    }
  }

  private void observe(long usable, long reserve, Space unlessFull) throws IOException {
    Space before = space;
    space = usable < (before == Space.FULL ? resumeAt(reserve) : reserve) ? Space.FULL : unlessFull;
    if (space == before) {
      return;
    }
    if (space == Space.FULL) {
      leave(
          ("the disk of %s is full: %s free, %s reserved; this node resumes automatically when"
                  + " free space reaches %s")
              .formatted(measured(), size(usable), size(reserve), size(resumeAt(reserve))));
    } else if (space == Space.LOW) {
      LOG.get()
          .warn(
              "low disk space: {} has {} free, and this node leaves the network at {}; free up space,"
                  + " or retain fewer blocks ({})",
              measured(),
              size(usable),
              size(reserve),
              SettingName.RETENTION);
    }
    if (before == Space.FULL) {
      LOG.get().info("the disk of {} has {} free: resuming", directory, size(usable));
      node.comeBack();
    }
  }

  private Path measured() throws IOException {
    return disk instanceof HomeDisks both ? both.fullest() : directory;
  }

  private void leave(String why) {
    LOG.get()
        .error(
            "leaving the network: {}. Free up space, or restart the node to retain fewer blocks ({})",
            why,
            SettingName.RETENTION);
    space = Space.FULL;
    untilReclaim = 0;
    reclaimFailed = false;
    node.leave(why);
  }

  private void reclaim() {
    try {
      node.reclaim();
    } catch (IOException | RuntimeException e) {
      if (!reclaimFailed && !thread.isShutdown()) {
        LOG.get()
            .warn(
                "cannot prune old blocks in {}; free a few MiB first: {}. The node tries"
                    + " again",
                directory,
                FailureText.describe(e));
      }
      reclaimFailed = true;
      untilReclaim = RETRY_CHECKS;
    }
  }

  private static long resumeAt(long reserve) {
    return reserve / 2 * 3;
  }

  private static String size(long bytes) {
    return bytes >= 10L << 30 ? (bytes >> 30) + " GiB" : (bytes >> 20) + " MiB";
  }

  @Override
  public void close() {
    thread.shutdownNow();
    try {
      // Wait for the watcher thread, which may be deleting old blocks and so still has the storage
      // open.
      if (watcher != null) {
        watcher.join(10_000);
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }
}
