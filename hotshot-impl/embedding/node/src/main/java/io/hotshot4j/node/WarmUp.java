package io.hotshot4j.node;

import io.hotshot4j.api.HotShotNode;
import io.hotshot4j.api.NodeStatus;
import io.hotshot4j.api.types.View;
import io.hotshot4j.support.internal.file.FileTrees;
import io.hotshot4j.support.internal.text.FailureText;
import io.hotshot4j.support.internal.thread.DaemonThreads;
import io.hotshot4j.support.internal.time.Scheduler;
import io.hotshot4j.support.internal.warmup.WarmUpAwareLog;
import io.hotshot4j.support.internal.warmup.WarmUpThreadDetector;
import io.hotshot4j.support.internal.warmup.WarmUpWorkload;
import io.hotshot4j.transport.Transport;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CancellationException;

/**
 * Makes the JIT compiler compile a node's code within minutes, instead of the hours that this takes
 * at a light load. Two throwaway members with new keys decide a few thousand transactions in the
 * background.
 *
 * <p>The warm-up begins once the node is ready, pauses while the node is busy, and ends by itself.
 * It only reads the node's status. Its members log nothing and listen only on loopback. A failure
 * is logged, and leaves the JVM colder. Thread-safe.
 *
 * <p>It rests for half of the time, and ends after 6,000 transactions or 4 minutes of work, and
 * after 15 minutes at the latest. It stops if less than 128 MiB of heap or 512 MiB of spare disk
 * space is free. Backups omit its directory {@code .warm-up}, and the next start removes it.
 *
 * @see Node.Builder#warmUp
 */
public final class WarmUp implements AutoCloseable {
  /** The warm-up's directory. Backups omit it, because its name starts with a dot. */
  static final String DIRECTORY = ".warm-up";

  private static final WarmUpAwareLog LOG = new WarmUpAwareLog(WarmUp.class);
  private static final Duration CLOSE_WAIT = Duration.ofSeconds(15);
  private static final long HEAP_TO_START = 128L << 20;
  private static final long HEAP_TO_CONTINUE = 32L << 20;
  private static final long MIN_SPARE_DISK_BYTES = 512L << 20;

  private final HotShotNode node;
  private final Class<?> transport;
  private final Path home;

  private final WarmUpWorkload workload;
  private final Thread thread = DaemonThreads.named("hotshot-warm-up").newThread(this::run);
  private volatile boolean isClosed;

  /**
   * Whether the warm-up thread may be interrupted. False while it starts or closes its throwaway
   * members, which must not be left half done. Guarded by this.
   */
  private boolean isInterruptible = true;

  private WarmUp(HotShotNode node, Class<?> transport, Path home, WarmUpWorkload workload) {
    this.node = Objects.requireNonNull(node, "node");
    this.transport = transport;
    this.home = Objects.requireNonNull(home, "directory");

    this.workload = workload;
  }

  /**
   * Starts the warm-up for an engine that runs without {@link Node}. It also ends with the engine.
   *
   * @param transport the engine's transport, without any wrapper of yours. Only its class is used,
   *     to choose the warm-up's own transport: through a relay (CDN), direct (mesh) or in memory
   * @param directory an existing directory that no other node uses. The warm-up writes only to
   *     {@code .warm-up} in it, and deletes that before and afterwards
   */
  public static WarmUp start(HotShotNode node, Transport transport, Path directory) {
    return start(node, transport.getClass(), directory, new EngineWarmUpWorkload());
  }

  static WarmUp start(HotShotNode node, Class<?> transport, Path home, WarmUpWorkload workload) {
    WarmUp warmUp = new WarmUp(node, transport, home, workload);
    warmUp.thread.start();
    node.termination().thenRun(warmUp::interrupt);
    return warmUp;
  }

  private void run() {
    try {
      removeFiles(home);
      while (!node.readiness().isReady()) {
        Scheduler.SYSTEM.sleep(WarmUpPacer.PAUSE);
      }
      long reserve = Disk.of(home).reserveBytes();
      WarmUpPacer pacer = new WarmUpPacer(Scheduler.SYSTEM, () -> idleView(reserve));
      if (pacer.awaitIdle()) {
        requireRoom(HEAP_TO_START, reserve);
        LOG.get().info("warming up the JVM in the background, for a few minutes");
        int count = WarmUpThreadDetector.call(() -> runMembers(pacer));
        LOG.get().info("the warm-up has ended after {} transactions", count);
      }
    } catch (Exception | LinkageError e) {
      // Failure policy: a failed warm-up is at most logged, because the node works without its
      // warm-up.
      if (!isClosed) {
        LOG.get()
            .info(
                "the warm-up has stopped, so latency falls more slowly: {}",
                FailureText.describe(e));
      }
    } finally {
      removeFiles(home);
    }
  }

  private int runMembers(WarmUpPacer pacer) throws Exception {
    setInterruptible(false);
    try (var network =
        new WarmUpNetwork(home.resolve(DIRECTORY), node.epochs().latest(), transport)) {
      WarmUpWorkload.Client client = workload.start(network);
      setInterruptible(true);
      try {
        return pacer.run(client);
      } finally {
        setInterruptible(false);
      }
    }
  }

  private synchronized void setInterruptible(boolean value) {
    isInterruptible = value;
    Thread.interrupted();
  }

  private Optional<View> idleView(long reserve) {
    if (isClosed) {
      throw new CancellationException();
    }
    requireRoom(HEAP_TO_CONTINUE, reserve);
    NodeStatus status = node.status();
    return Optional.of(status.view())
        .filter(_ -> status.poolTransactions() == 0 && node.readiness().isReady());
  }

  /**
   * Throws if free heap or spare disk space is too low. Uncollected garbage counts as used heap,
   * which can only end the warm-up early.
   */
  private void requireRoom(long heapBytes, long reserve) {
    Runtime jvm = Runtime.getRuntime();
    if (jvm.maxMemory() - jvm.totalMemory() + jvm.freeMemory() < heapBytes) {
      throw new NodeException("it needs " + (heapBytes >> 20) + " MiB of free heap");
    }
    if (home.toFile().getUsableSpace() < reserve + MIN_SPARE_DISK_BYTES) {
      throw new NodeException(
          "it needs " + (MIN_SPARE_DISK_BYTES >> 20) + " MiB of disk space above the reserve");
    }
  }

  static void removeFiles(Path home) {
    try {
      FileTrees.delete(home.resolve(DIRECTORY));
    } catch (IOException e) {
      LOG.get().info("cannot delete the files of the warm-up: {}", FailureText.describe(e));
    }
  }

  private synchronized void interrupt() {
    isClosed = true;
    if (isInterruptible) {
      thread.interrupt();
    }
  }

  /** Ends the warm-up, and waits up to 15 s until its threads and files are gone. Idempotent. */
  @Override
  public void close() {
    interrupt();
    DaemonThreads.join(thread, CLOSE_WAIT.toNanos());
  }
}
