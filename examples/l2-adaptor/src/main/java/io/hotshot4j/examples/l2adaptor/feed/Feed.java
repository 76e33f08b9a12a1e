package io.hotshot4j.examples.l2adaptor.feed;

import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.client.HotShotClient;
import io.hotshot4j.client.NamespaceBlocks;
import io.hotshot4j.client.NamespaceStream;
import io.hotshot4j.client.OrderedTransaction;
import io.hotshot4j.examples.ethereum.JsonRpcException;
import io.hotshot4j.examples.ethereum.SignedTransaction;
import io.hotshot4j.examples.l2adaptor.Rules;
import io.hotshot4j.examples.l2adaptor.Worker;
import io.hotshot4j.examples.l2adaptor.chain.RollupId;
import io.hotshot4j.examples.l2adaptor.chain.Stage;
import io.hotshot4j.examples.l2adaptor.chain.Terms;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Feeds a rollup node the transactions that HotShot has ordered for it, starting after the node's
 * current position. Runs on its own thread until it is closed.
 */
public final class Feed implements Progress, AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(Feed.class);
  private static final Duration FIRST_PAUSE = Duration.ofMillis(50);
  private static final Duration LONGEST_PAUSE = Duration.ofSeconds(5);

  private final HotShotClient hotshot;
  private final long namespace;
  private final Rules rules;
  private final RollupNode node;

  @SuppressWarnings("NullAway.Init")
  private FeedListener listener;

  private final Worker worker = new Worker("rollup-feed", this::round, this::failed);
  private volatile String problem = "the rollup node has not been contacted yet";
  private Duration pause = FIRST_PAUSE;

  /** Creates a feed. */
  public Feed(
      HotShotClient hotshot, RollupId id, Rules rules, RollupNode node, Optional<Terms> opening) {
    this.hotshot = hotshot;
    this.namespace = id.namespace();
    this.rules = rules;
    this.node = node;
  }

  /** Starts feeding. */
  public void start(FeedListener listener) {
    this.listener = listener;
    worker.start();
  }

  @Override
  public Optional<Stage> stage() {
    return Optional.of(Stage.USED);
  }

  @Override
  public long reached() {
    return 0;
  }

  @Override
  public long networkHeight() {
    return 0;
  }

  @Override
  public long head() {
    return 0;
  }

  @Override
  public long lastBlockBelow(long height) {
    return 0;
  }

  @Override
  public boolean activate() {
    return false;
  }

  @Override
  public void onHead(Runnable listener) {}

  @Override
  public String problem() {
    return problem;
  }

  private Duration round() throws InterruptedException {
    try {
      Position last = node.position();
      LOG.info("feeding the rollup node from height {}", new BlockHeight(last.height()));
      pause = FIRST_PAUSE;
      follow(last);
      return Duration.ZERO;
    } catch (IOException | JsonRpcException e) {
      if (problem.isEmpty() || pause.equals(LONGEST_PAUSE)) {
        LOG.warn("cannot feed the rollup node, retrying: {}", e.getMessage());
      }
      problem = "the rollup node is unavailable: " + e.getMessage();
      Duration longer = pause.multipliedBy(2);
      pause = longer.compareTo(LONGEST_PAUSE) < 0 ? longer : LONGEST_PAUSE;
      return pause;
    }
  }

  /** A defect of ours, or of what the rollup node says. */
  private Duration failed(RuntimeException defect) {
    LOG.error("feeding the rollup node failed", defect);
    problem = "feeding the rollup node failed: " + defect;
    return LONGEST_PAUSE;
  }

  /** From the last transaction on that was executed; those after it come again. */
  private void follow(Position last) throws IOException, InterruptedException {
    problem = "";
    // snippet:follow
    try (NamespaceStream stream = hotshot.stream(namespace, last.height())) {
      while (!worker.isClosed()) {
        NamespaceBlocks blocks = stream.next();
        for (OrderedTransaction transaction : blocks.transactions()) {
          Position at = new Position(transaction.height(), transaction.index());
          if (at.compareTo(last) > 0) {
            execute(transaction, at);
          }
        }
        listener.reached(blocks.until());
      }
    }
    // end:follow
  }

  private void execute(OrderedTransaction ordered, Position at) throws IOException {
    SignedTransaction transaction;
    try {
      transaction = rules.read(ordered.payload());
    } catch (DecodeException e) {
      LOG.debug("skipping transaction {} at {}: {}", ordered.hash(), at, e.getMessage());
      return;
    }
    Optional<Skip> skipped = node.execute(transaction, at, ordered.timestampMillis() / 1000);
    skipped.ifPresent(
        why -> LOG.debug("skipping {} at {}: {}", transaction.hash(), at, why.reason()));
    listener.ordered(transaction, skipped);
  }

  @Override
  public void close() {
    worker.close();
  }
}
