package io.hotshot4j.sim.world;

import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.sim.kit.Dice;
import io.hotshot4j.sim.kit.Transactions;
import java.util.List;

/** Simulated clients that submit transactions to running nodes. */
public final class Clients {
  /** The lengths of transactions under small limits, as shares of the longest one. */
  private static final List<Double> SHARES = List.of(0.0, 0.0, 0.0, 0.0, 0.3, 0.6, 1.0);

  private final World world;
  private final Dice dice;
  private long created;
  private boolean stopped;

  public Clients(World world, Dice dice) {
    this.world = world;
    this.dice = dice;
  }

  /** Starts submitting transactions periodically. */
  public void tick() {
    if (!stopped) {
      SimNode node = dice.pick(world.nodes);
      submit(node, world.config.raises() ? dice.pick(SHARES) : 0);
      world.time.after(dice.between(1, 2 * world.scenario.transactionGapNanos), this::tick);
    }
  }

  public void stop() {
    stopped = true;
  }

  /**
   * Submits a transaction to a node if it is up and honest. Under small limits, it fills a block.
   */
  public void submit(SimNode node) {
    submit(node, world.config.raises() ? 1 : 0);
  }

  private void submit(SimNode node, double share) {
    Incarnation running = node.running();
    if (running != null && !world.byzantine.get(node.index)) {
      int longest =
          Transactions.longestIn(world.checkers.limits.of(running.epoch()).maxBlockBytes());
      Transaction transaction =
          Transactions.padded("transaction " + created++, (int) (share * longest));
      world.checkers.delivery.onCreated(transaction);
      world.checkers.delivery.onAccepted(node.index, transaction);
      if (!running.submit(transaction)) {
        world.checkers.delivery.onRefused(transaction);
      }
    }
  }
}
