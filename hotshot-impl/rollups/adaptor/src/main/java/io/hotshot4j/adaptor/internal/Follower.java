package io.hotshot4j.adaptor.internal;

import io.hotshot4j.client.ClientException;
import io.hotshot4j.client.NamespaceBlocks;
import io.hotshot4j.client.UpgradeRequiredException;
import io.hotshot4j.support.internal.text.FailureText;
import io.hotshot4j.support.internal.thread.RepeatingTaskThread;
import io.hotshot4j.support.internal.time.Backoff;
import io.hotshot4j.support.internal.time.Scheduler;
import java.io.IOException;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Feeds HotShot blocks to a rollup node: it streams the rollup's namespace, retries failed calls to
 * the rollup node, and reports why that node is out of date. Runs on its own two threads until it
 * is closed.
 */
public final class Follower implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(Follower.class);
  private static final Duration FIRST_PAUSE = Duration.ofMillis(50);
  private static final Duration LONGEST_PAUSE = Duration.ofSeconds(2);
  private static final Duration WARNING_INTERVAL = Duration.ofSeconds(30);
  private static final Duration HEIGHT_CHECK = Duration.ofSeconds(2);
  private static final Duration TICK = Duration.ofMillis(100);

  /**
   * How long the feed pauses after it meets a HotShot protocol version that only a newer release
   * can read. The adaptor keeps running, and reports that it is not ready.
   */
  private static final Duration UNTIL_UPGRADED = Duration.ofHours(1);

  /**
   * One attempt to feed a rollup node the blocks of its namespace, starting at the height that the
   * node has stored.
   */
  public interface Pass {
    /**
     * Feeds blocks to the rollup node. If this returns, the {@link Follower} calls it again at
     * once.
     */
    void run() throws InterruptedException;
  }

  /** Receives the blocks that a {@link Follower} streams from the rollup's namespace. */
  public interface Sink {
    /** Called with the next blocks, or without any after a short wait. */
    void accept(Optional<NamespaceBlocks> blocks) throws IOException, InterruptedException;
  }

  /** A call to the rollup node. */
  public interface NodeCall<T> {
    /** Makes one attempt at the call to the rollup node, and returns its result. */
    T call() throws IOException;
  }

  private record Missing(long height, String reason) {}

  private final Namespace namespace;
  private final Scheduler time;
  private final Pass pass;
  private final Runnable onTick;
  private final Freshness freshness;
  private final RepeatingTaskThread feeder;
  private final RepeatingTaskThread ticker;
  private volatile String nodeProblem = "the rollup node has not been contacted yet";
  private volatile String heightFailure = "";
  private volatile Missing missing = new Missing(-1, "");

  // Only the feeding thread uses these.
  private long warnedAt;
  private boolean warned;

  // Only the watching thread uses these.
  private long askedAt;
  private long awaited = -1;

  /**
   * Creates a follower that runs {@code pass} repeatedly on one thread. Its second thread watches
   * HotShot's height, and runs {@code onTick} ten times a second.
   */
  public Follower(Namespace namespace, Scheduler time, Pass pass, Runnable onTick) {
    this.namespace = namespace;
    this.time = time;
    this.pass = pass;
    this.onTick = onTick;
    freshness = new Freshness(time.nanoTime());
    warnedAt = time.nanoTime() - WARNING_INTERVAL.toNanos();
    askedAt = time.nanoTime() - HEIGHT_CHECK.toNanos();
    feeder = new RepeatingTaskThread(time, "rollup-feed", this::round, this::failed);
    ticker = new RepeatingTaskThread(time, "rollup-heartbeat", this::tick, this::tickFailed);
  }

  /** Starts the threads. Call at most once. */
  public void start() {
    ticker.start();
    feeder.start();
  }

  /** Returns why the rollup node's state may be out of date, or an empty string. */
  public String problem(boolean hasCaughtUp) {
    String own = nodeProblem;
    if (!own.isEmpty()) {
      return own;
    }
    String lag = freshness.problem(hasCaughtUp, time.nanoTime());
    String failure = heightFailure;
    if (!lag.isEmpty() && !responding() && !failure.isEmpty()) {
      return lag + " with a proven height: " + failure;
    }
    Missing block = missing;
    return !lag.isEmpty() && block.height() == reached() && responding()
        ? "no HotShot node serves block " + block.height() + ": " + block.reason()
        : lag;
  }

  /** Returns the height below which the rollup node has executed all HotShot blocks. */
  public long reached() {
    return freshness.reached();
  }

  /** Records that the rollup node has executed all HotShot blocks below a height. */
  public void reached(long height) {
    freshness.reached(height);
  }

  /** Returns the highest height that is known to be decided. */
  public long networkHeight() {
    return freshness.networkHeight();
  }

  /**
   * Returns whether {@code until} is above the latest height that a HotShot node has reported;
   * false if none has reported one.
   */
  public boolean caughtUp(long until) {
    return freshness.caughtUp(until);
  }

  /** Returns whether a HotShot node has responded in the last 15 seconds. */
  public boolean responding() {
    return freshness.responding(time.nanoTime());
  }

  /**
   * Returns whether the rollup node has executed blocks above the latest height that a HotShot node
   * has reported.
   */
  public boolean isAhead() {
    return freshness.isAhead();
  }

  /**
   * Streams the namespace's blocks from height {@code from} to {@code sink}, until the sink throws
   * or this follower is closed.
   */
  public void follow(long from, Sink sink) throws IOException, InterruptedException {
    reached(from);
    try (Namespace.Reader stream = namespace.read().apply(from)) {
      while (!feeder.isClosed()) {
        Optional<NamespaceBlocks> blocks = stream.poll().next(TICK);
        blocks.ifPresent(_ -> freshness.heard(time.nanoTime()));
        sink.accept(blocks);
      }
    }
  }

  /**
   * Repeats a call to the rollup node, with growing pauses, until it succeeds.
   *
   * @throws IOException only if the call fails and {@code hasLostBlocks} returns true
   */
  public <T> T persist(NodeCall<T> call, BooleanSupplier hasLostBlocks)
      throws IOException, InterruptedException {
    Backoff pauses = new Backoff(FIRST_PAUSE.toMillis(), LONGEST_PAUSE.toMillis());
    while (true) {
      try {
        T result = call.call();
        nodeProblem = "";
        if (warned) {
          warned = false;
          LOG.info("the rollup node is being fed again");
        }
        return result;
      } catch (IOException e) {
        if (feeder.isClosed()) {
          throw new InterruptedException();
        }
        String reason =
            Objects.requireNonNullElse(
                e.getMessage(), "no connection (" + FailureText.describe(e) + ")");
        nodeProblem = "cannot feed the rollup node: " + reason;
        if (hasLostBlocks.getAsBoolean()) {
          throw e;
        }
        warn(
            reason,
            "that the rollup node is running and correctly configured",
            e.getCause() instanceof RuntimeException defect ? defect : null);
      }
      time.sleep(Duration.ofMillis(pauses.next()));
    }
  }

  private void warn(String reason, String suspect, @Nullable RuntimeException defect) {
    if (time.nanoTime() - warnedAt >= WARNING_INTERVAL.toNanos()) {
      LOG.warn(
          "cannot feed the rollup node, retrying: {}. No block is skipped; check {}",
          reason,
          suspect,
          defect);
      warnedAt = time.nanoTime();
      warned = true;
    }
  }

  private Duration round() throws InterruptedException {
    try {
      pass.run();
      return Duration.ZERO;
    } catch (UpgradeRequiredException e) {
      nodeProblem = "upgrade the adaptor: " + FailureText.text(e);
      LOG.error(
          "the feed has stopped; upgrade the adaptor: {}. Until then it is not ready, but"
              + " still answers reads",
          FailureText.text(e));
      return UNTIL_UPGRADED;
    } catch (ClientException e) {
      // A block from before a DA committee's settlement tree can never be verified.
      nodeProblem = "cannot feed the rollup node: " + FailureText.text(e);
      warn(FailureText.text(e), "the sequencers and the rollup's first height", null);
      return WARNING_INTERVAL;
    } catch (Error e) {
      // Failure policy: the node's state is unknown, so the thread ends.
      nodeProblem = "the feed has stopped: " + e;
      throw e;
    }
  }

  private Duration failed(RuntimeException defect) {
    LOG.error("feeding the rollup node failed. No block is skipped; check the rollup node", defect);
    nodeProblem = "feeding the rollup node failed: " + defect;
    return LONGEST_PAUSE;
  }

  private Duration tick() {
    try {
      if (time.nanoTime() - askedAt >= HEIGHT_CHECK.toNanos()) {
        askedAt = time.nanoTime();
        long height = height();
        freshness.heard(height, time.nanoTime());
        explainStall(height);
      }
      onTick.run();
    } catch (ClientException e) {
      // The client logs which nodes failed, and problem() reports it if it lasts.
      LOG.debug("HotShot did not take a request: {}", FailureText.text(e));
    }
    return TICK;
  }

  private long height() {
    try {
      long height = namespace.height().getAsLong();
      heightFailure = "";
      return height;
    } catch (ClientException e) {
      heightFailure = FailureText.text(e);
      throw e;
    }
  }

  /**
   * Finds out why the rollup node has received no block since the last check, by asking HotShot for
   * the next block that it needs. The block stream itself retries forever without giving a reason,
   * such as that the block is pruned.
   */
  private void explainStall(long height) {
    long next = reached();
    boolean isStalled = next == awaited && next > 0 && nodeProblem.isEmpty();
    awaited = next <= height ? next : -1;
    if (isStalled) {
      try {
        namespace.requireBlock().accept(next);
        missing = new Missing(-1, "");
      } catch (ClientException e) {
        missing = new Missing(next, FailureText.text(e));
      }
    }
  }

  private Duration tickFailed(RuntimeException defect) {
    LOG.error(
        "submitting a heartbeat failed, so empty blocks may be late. Please report this bug"
            + " with the stack trace",
        defect);
    return LONGEST_PAUSE;
  }

  @Override
  public void close() {
    feeder.close();
    ticker.close();
  }
}
