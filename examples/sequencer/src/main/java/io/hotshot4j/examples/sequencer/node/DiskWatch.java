package io.hotshot4j.examples.sequencer.node;

import com.google.common.util.concurrent.ThreadFactoryBuilder;
import io.hotshot4j.examples.sequencer.node.DiskSpace.Room;
import java.io.IOException;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Checks free disk space every second on its own thread. Warns when space is low, suspends the node
 * at the reserve, and resumes it when space is available again.
 */
final class DiskWatch implements Runnable, AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(DiskWatch.class);

  /** Checks between two attempts to free space, if the first one fails. */
  private static final int RETRY_CHECKS = 10;

  /** What is done to the node. On the thread of the watch. */
  interface Node {
    /** It leaves the network, and says why. */
    void leave(String why);

    /** It goes on where it was. */
    void comeBack();

    /** It deletes what it need not retain; called only after it has left. */
    void reclaim() throws IOException;
  }

  /** How much room there is. */
  interface Disk {
    long usableBytes() throws IOException;

    long totalBytes() throws IOException;

    /** Of the disk that a directory is on. */
    static Disk of(Path directory) {
      return new Disk() {
        @Override
        public long usableBytes() throws IOException {
          return store().getUsableSpace();
        }

        @Override
        public long totalBytes() throws IOException {
          return store().getTotalSpace();
        }

        private FileStore store() throws IOException {
          return Files.getFileStore(directory);
        }
      };
    }
  }

  private final Path directory;
  private final Disk disk;
  private final Node node;
  private final DiskSpace space = new DiskSpace();
  private final ScheduledExecutorService thread =
      Executors.newSingleThreadScheduledExecutor(
          new ThreadFactoryBuilder().setNameFormat("sequencer-disk").setDaemon(true).build());

  private Room told = Room.ENOUGH;

  /** Checks until the node is next asked to free space; negative once it has. */
  private int untilReclaim;

  private boolean reclaimFailed;

  /** Whether the node's last failure came when there was room again. */
  private volatile boolean failedWithRoom;

  /** Of the disk that the state directory is on. */
  DiskWatch(Path directory, Disk disk, Node node) {
    this.directory = directory;
    this.disk = disk;
    this.node = node;
  }

  /** Begins to look. */
  DiskWatch begin() {
    thread.scheduleWithFixedDelay(this, 0, 1, TimeUnit.SECONDS);
    return this;
  }

  /**
   * Whether a node has failed for want of room. If so it leaves the network and comes back by
   * itself, as if this had been seen in time. Where there is room now, that is believed once: files
   * that are damaged fail again.
   */
  boolean isToBlameFor(Throwable failure) {
    try {
      long usable = disk.usableBytes();
      long total = disk.totalBytes();
      boolean hasRoom = usable >= DiskSpace.enoughAgain(total);
      if (!isOfTheDisk(failure)
          || !DiskSpace.isScarce(usable, total)
          || hasRoom && failedWithRoom) {
        return false;
      }
      failedWithRoom = hasRoom;
      thread.execute(this::leave);
      return true;
    } catch (IOException | RejectedExecutionException e) {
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

  /** The node has failed; what is free by now may be what it has let go of. */
  private void leave() {
    space.exhausted();
    told = Room.NONE;
    String why =
        "a write to "
            + directory
            + " failed because the disk is full; this node resumes when space is available";
    leave(why);
  }

  private void leave(String why) {
    LOG.error("leaving the network: {}", why);
    untilReclaim = 0;
    reclaimFailed = false;
    node.leave(why);
  }

  @Override
  public void run() {
    try {
      long usable = disk.usableBytes();
      long total = disk.totalBytes();
      Room before = told;
      told = space.observe(usable, total);
      if (told != before) {
        tell(before, usable, total);
      }
    } catch (IOException e) {
      LOG.debug("cannot determine the free space of {}: {}", directory, e + "");
    }
    if (told == Room.NONE && untilReclaim >= 0 && untilReclaim-- == 0) {
      reclaim();
    }
  }

  private void reclaim() {
    try {
      node.reclaim();
    } catch (IOException | RuntimeException e) {
      if (!reclaimFailed && !thread.isShutdown()) {
        LOG.warn("cannot prune old blocks in {}; free a few MiB first: {}", directory, e + "");
      }
      reclaimFailed = true;
      untilReclaim = RETRY_CHECKS;
    }
  }

  private void tell(Room before, long usable, long total) {
    long reserve = DiskSpace.reserve(total);
    if (told == Room.NONE) {
      String why =
          "the disk of %s is full: %s free, %s reserved; this node resumes automatically"
                  .formatted(directory, size(usable), size(reserve))
              + " when free space reaches "
              + size(DiskSpace.enoughAgain(total));
      leave(why);
      return;
    }
    if (told == Room.LITTLE) {
      LOG.warn(
          "low disk space: {} has {} free, and this node leaves the network at {}; free up space,"
              + " or keep fewer blocks with --retain",
          directory,
          size(usable),
          size(reserve));
    }
    if (before == Room.NONE) {
      LOG.info("the disk of {} has {} free: resuming", directory, size(usable));
      node.comeBack();
    }
  }

  private static String size(long bytes) {
    return bytes >= 10L << 30 ? (bytes >> 30) + " GiB" : (bytes >> 20) + " MiB";
  }

  @Override
  public void close() {
    thread.shutdownNow();
    try {
      // It may be pruning, with the storage open.
      thread.awaitTermination(10, TimeUnit.SECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
