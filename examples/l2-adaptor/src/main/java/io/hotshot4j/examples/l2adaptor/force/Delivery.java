package io.hotshot4j.examples.l2adaptor.force;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.client.HotShotClient;
import io.hotshot4j.client.L1Blocks;
import io.hotshot4j.client.L1MessageStream;
import io.hotshot4j.client.OrderedL1Message;
import io.hotshot4j.ethereum.internal.types.EthereumAddress;
import io.hotshot4j.l1.L1Position;
import io.hotshot4j.support.internal.time.Scheduler;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;

/** Watches a network's L1 messages, from shortly before one is sent until it is delivered. */
public final class Delivery implements AutoCloseable {
  /** Some headers name no position, so the latest one may not be enough. */
  private static final int RECENT_BLOCKS = 32;

  private static final Duration READ_TIMEOUT = Duration.ofSeconds(30);
  private static final Duration REPORT_EVERY = Duration.ofSeconds(30);

  private final long height;
  private final L1MessageStream stream;
  private final Consumer<String> progress;
  private final Scheduler time;
  private Optional<L1Position> position = Optional.empty();

  /** Starts watching. */
  public Delivery(HotShotClient hotshot, Consumer<String> progress, Scheduler time) {
    this.time = time;
    this.height = hotshot.height();
    this.stream = hotshot.l1Messages(Math.max(0, height - RECENT_BLOCKS));
    this.progress = progress;
  }

  /** Reads up to the latest block, and fails unless the network follows this inbox. */
  public void requireInbox(EthereumAddress inbox) throws IOException, InterruptedException {
    for (long next = 0; next <= height; ) {
      L1Blocks blocks =
          stream
              .next(READ_TIMEOUT)
              .orElseThrow(
                  () -> new IOException("no node in --sequencer-url returns recent blocks"));
      position = blocks.position();
      next = blocks.until();
    }
    if (position.isEmpty()) {
      throw new IOException(
          "the network does not follow an inbox yet, so this run has sent nothing. Its members need"
              + " --l1-inbox, and L1 must have finalized the inbox; see /v0/status/l1 on a member");
    }
    EthereumAddress followed = new EthereumAddress(position.get().inbox());
    if (!followed.equals(inbox)) {
      throw new IOException(
          "the network follows the inbox %s, not %s; correct --l1-inbox"
              .formatted(followed, inbox));
    }
  }

  /**
   * Waits for a message and returns the height of its block. It goes by the content, because a
   * reorganization of L1 can change the index.
   *
   * @param sentIn the number of the L1 block that has the message
   */
  public long await(long namespace, Bytes data, long sentIn, Duration timeout)
      throws IOException, InterruptedException {
    long begin = time.nanoTime();
    long reportAt = 0;
    for (long waited = 0; waited < timeout.toNanos(); waited = time.nanoTime() - begin) {
      if (waited >= reportAt) {
        progress.accept(
            "Waiting for L1 block %d to be finalized and delivered; the network is at L1 block %d (%d s)..."
                .formatted(
                    sentIn,
                    position.orElseThrow().block().number(),
                    Duration.ofNanos(waited).toSeconds()));
        reportAt = waited + REPORT_EVERY.toNanos();
      }
      Optional<L1Blocks> blocks =
          stream.next(Duration.ofNanos(Math.min(reportAt, timeout.toNanos()) - waited));
      if (blocks.isPresent()) {
        position = blocks.get().position();
        for (OrderedL1Message each : blocks.get().messages()) {
          if (each.message().namespace() == namespace && each.message().data().equals(data)) {
            return each.height();
          }
        }
      }
    }
    throw new IOException(
        "the message was not delivered within --wait. It stays in the inbox, so do not send it"
            + " again unless L1 has dropped it; /v0/status/l1 on a member shows what it waits for");
  }

  @Override
  public void close() {
    stream.close();
  }
}
