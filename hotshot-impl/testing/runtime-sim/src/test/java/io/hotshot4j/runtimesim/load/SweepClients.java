package io.hotshot4j.runtimesim.load;

import io.hotshot4j.api.SubmitResult;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.runtimesim.load.SweepScenario.Flaw;
import io.hotshot4j.runtimesim.load.Workload.Kind;
import io.hotshot4j.sim.kit.Dice;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Submits a scenario's load. A client whose member refuses or dies tries again a second later. */
final class SweepClients {
  private final SweepScenario scenario;
  private final LoadNetwork network;

  /** Draws only the load, so that a change to the engine changes no arrival time and no cost. */
  private final Dice dice;

  private final Map<Transaction, LoadNode> holders = new LinkedHashMap<>();
  private boolean isStopped;

  SweepClients(SweepScenario scenario, LoadNetwork network, Dice dice) {
    this.scenario = scenario;
    this.network = network;
    this.dice = dice;
  }

  void start() {
    long end = scenario.loadMillis();
    for (int i = 0; i < scenario.badCount; i++) {
      long cost = scenario.flaw == Flaw.THROW_AFTER_A_SECOND ? 1_000 : drawCost();
      after(dice.between(5_000, end - 20_000), () -> send(network.create("bad", cost, "")));
    }
    long burstAt = dice.between(5_000, end / 2);
    for (int i = 0; i < scenario.burst(); i++) {
      after(burstAt, () -> sendGood(""));
    }
    for (int sender = 1; scenario.workload.hasNonces && sender * 30_000L < end; sender++) {
      for (int nonce = 1; nonce <= 6; nonce++) {
        String suffix = Nonces.suffix(sender, nonce);
        after(sender * 30_000L + dice.below(1_000), () -> sendGood(suffix));
      }
    }
    sendSteadily();
  }

  void stop() {
    isStopped = true;
  }

  void onKilled(LoadNode node) {
    holders.keySet().retainAll(network.open.keySet());
    holders.keySet().stream().filter(it -> node.equals(holders.get(it))).forEach(this::retry);
  }

  private void sendSteadily() {
    if (!isStopped) {
      sendGood("");
      after(-StrictMath.log(1 - dice.unit()) / scenario.rate(), this::sendSteadily);
    }
  }

  /** Returns a transaction's cost. A heavy tail is a Pareto distribution, cut off at 1 s. */
  private long drawCost() {
    double factor = scenario.isHeavyTailed ? StrictMath.pow(1 - dice.unit(), -2.0 / 3) / 3 : 1;
    return Math.min(1_000, Math.round(factor * scenario.transactionMillis));
  }

  private void sendGood(String suffix) {
    send(network.create("good", drawCost(), suffix));
  }

  private void send(Transaction transaction) {
    List<LoadNode> running = network.nodes.stream().filter(LoadNode::isUp).toList();
    LoadNode node = network.dice.pick(running);
    holders.put(transaction, node);
    if (scenario.workload.kind == Kind.OWN_POOL) {
      running.forEach(each -> each.addToOwnPool(transaction));
      return;
    }
    node.engine()
        .submit(transaction)
        .whenComplete((result, failure) -> {
          if (failure != null || result == SubmitResult.POOL_FULL) {
            retry(transaction);
          }
        });
  }

  private void retry(Transaction transaction) {
    after(
        1_000,
        () -> {
          if (network.open.containsKey(transaction)) {
            send(transaction);
          }
        });
  }

  private void after(double millis, Runnable action) {
    network.universe.time.after((long) (millis * LoadNetwork.MILLI), action);
  }
}
