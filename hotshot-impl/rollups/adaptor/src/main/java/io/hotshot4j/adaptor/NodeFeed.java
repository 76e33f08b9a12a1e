package io.hotshot4j.adaptor;

import io.hotshot4j.adaptor.internal.Follower;
import io.hotshot4j.adaptor.internal.Namespace;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.client.NamespaceBlocks;
import io.hotshot4j.client.OrderedTransaction;
import io.hotshot4j.support.internal.time.Scheduler;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.function.LongFunction;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Delivers each HotShot block's rollup transactions to a {@link RollupNode} exactly once. The
 * {@link Position} that the rollup node stores is the only persistent record of progress.
 */
final class NodeFeed implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(NodeFeed.class);

  /**
   * How often the rollup node is given a new {@link Position} to store while there are no
   * transactions. The position must still advance, or the network would prune the blocks at it.
   */
  private static final Duration IDLE_STORE = Duration.ofSeconds(1);

  private static final long CLOSE_SECONDS = 10;

  private final RollupNode node;
  private final Follower.NodeCall<Long> firstHeight;
  private final LongFunction<Position> positions;
  private final Consumer<NamespaceBlocks> onDecided;
  private final Scheduler time;
  private final Follower follower;

  /**
   * Held during calls to the rollup node, so that {@link #close} can wait for them: an interrupt
   * would close the node's file channels.
   */
  private final ReentrantLock calling = new ReentrantLock();

  private volatile boolean closed;
  private volatile boolean caughtUp;
  private volatile boolean hasRead;

  // Only the feeding thread uses these.
  private long stored;
  private long storedAt;
  private boolean inDoubt;
  private boolean moved;

  /**
   * Creates a feed that delivers a namespace's blocks to a rollup node.
   *
   * @param firstHeight gives the height at which a node without a position starts
   * @param positions gives this rollup's position at a height
   * @param onDecided sees blocks before the node does
   */
  NodeFeed(
      Namespace namespace,
      RollupNode node,
      Follower.NodeCall<Long> firstHeight,
      LongFunction<Position> positions,
      Consumer<NamespaceBlocks> onDecided,
      Scheduler time) {
    this.node = node;
    this.firstHeight = firstHeight;
    this.positions = positions;
    this.onDecided = onDecided;
    this.time = time;
    follower = new Follower(namespace, time, this::pass, () -> {});
  }

  /** Throws an {@link IllegalArgumentException} if a position belongs to another rollup. */
  static void requireOwn(Position position, Hash genesis, long namespace) {
    if (!position.genesis().equals(genesis) || position.namespace() != namespace) {
      throw new IllegalArgumentException(
          "the rollup node's state is from namespace %s of network %s, not namespace %s of %s: correct the settings, or start without state"
              .formatted(
                  Long.toUnsignedString(position.namespace()),
                  position.genesis(),
                  Long.toUnsignedString(namespace),
                  genesis));
    }
  }

  /** Returns the loop that streams blocks to the rollup node. The caller starts it. */
  Follower follower() {
    return follower;
  }

  /**
   * Returns whether the rollup node has reached HotShot's latest height since delivery last
   * started. Delivery starts again if the rollup node loses blocks that it had executed.
   */
  boolean hasCaughtUp() {
    return caughtUp;
  }

  /** Returns why the rollup node's state may be out of date, or an empty string. */
  String problem() {
    return isEarly() && follower.responding()
        ? "HotShot has not reached the rollup node's height " + follower.reached()
        : follower.problem(caughtUp);
  }

  private boolean isEarly() {
    return !hasRead && follower.isAhead();
  }

  private void pass() throws InterruptedException {
    caughtUp = false;
    inDoubt = false;
    moved = false;
    try {
      stored = call(this::height);
      storedAt = time.nanoTime();
      LOG.info("feeding the rollup node from height {}", stored);
      follower.follow(stored, this::take);
    } catch (IOException _) {
      if (!closed) {
        LOG.warn(
            "the rollup node has lost blocks; feeding it again. This is expected if it was"
                + " restarted or rewound");
      }
      // A node that fails and rolls back each time must not cause a busy loop.
      caughtUp = false;
      time.sleep(IDLE_STORE);
    }
  }

  private long height() throws IOException {
    Optional<Position> position = node.position();
    if (position.isEmpty()) {
      return firstHeight.call();
    }
    Position own = positions.apply(0);
    requireOwn(position.get(), own.genesis(), own.namespace());
    return position.get().height();
  }

  private void take(Optional<NamespaceBlocks> blocks) throws IOException, InterruptedException {
    if (blocks.isPresent()) {
      hasRead = true;
      onDecided.accept(blocks.get());
      for (List<OrderedTransaction> block : OpaqueData.byBlock(blocks.get().transactions())) {
        execute(block, block.getFirst().height() + 1);
      }
      follower.reached(blocks.get().until());
    }
    if (stored < follower.reached() && time.nanoTime() - storedAt >= IDLE_STORE.toNanos()) {
      execute(List.of(), follower.reached());
    }
    if (follower.caughtUp(follower.reached()) && !isEarly()) {
      caughtUp = true;
    }
  }

  private void execute(List<OrderedTransaction> block, long until)
      throws IOException, InterruptedException {
    stored =
        call(() -> {
          // A call that failed may have been committed all the same.
          long height = inDoubt ? height() : stored;
          moved = height != stored && height != until;
          if (moved) {
            throw new IOException("its position has moved from height " + stored + " to " + height);
          }
          inDoubt = true;
          if (height < until) {
            node.execute(block, positions.apply(until));
          }
          inDoubt = false;
          return until;
        });
    storedAt = time.nanoTime();
    follower.reached(until);
  }

  private long call(Follower.NodeCall<Long> call) throws IOException, InterruptedException {
    return follower.persist(
        () -> {
          calling.lock();
          try {
            if (closed) {
              throw new IOException("the adaptor is closed");
            }
            return call.call();
          } catch (RuntimeException e) {
            // Failure policy: skipping the block would fork the rollup, so it is retried.
            throw new IOException(e.toString(), e);
          } finally {
            calling.unlock();
          }
        },
        () -> moved || closed);
  }

  @Override
  public void close() {
    closed = true;
    try {
      if (calling.tryLock(CLOSE_SECONDS, TimeUnit.SECONDS)) {
        calling.unlock();
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
    follower.close();
  }
}
