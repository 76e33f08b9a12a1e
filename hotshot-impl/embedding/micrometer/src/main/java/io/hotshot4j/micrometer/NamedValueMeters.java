package io.hotshot4j.micrometer;

import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;

/**
 * Registers the metrics of the disk, of a state machine or of the Ethereum connection. The values
 * come as a map by name, so that this module does not depend on the modules that produce them.
 */
record NamedValueMeters(Supplier<Map<String, Double>> metrics) implements MeterBinder {
  private static final String PROBLEM = "hotshot.l1.problem";
  private static final String CALLS = "hotshot.state.calls";
  private static final Set<String> COUNTERS =
      Set.of(
          "hotshot.l1.dropped",
          "hotshot.settlement.writer.states",
          "hotshot.state.hook.failures",
          "hotshot.state.tolerated");

  @Override
  public void bindTo(MeterRegistry registry) {
    for (String name : metrics.get().keySet()) {
      if (COUNTERS.contains(name)) {
        // A FunctionCounter references its object weakly; the gauges' lambdas keep this binder
        // alive.
        FunctionCounter.builder(name, this, self -> self.value(name))
            .description(description(name))
            .register(registry);
      } else if (name.startsWith(CALLS + ".")) {
        FunctionCounter.builder(CALLS, this, self -> self.value(name))
            .tag("outcome", name.substring(CALLS.length() + 1))
            .description("Signed calls in applied blocks, by outcome.")
            .register(registry);
      } else if (name.startsWith(PROBLEM + ".")) {
        Gauge.builder(PROBLEM, () -> value(name))
            .tag("cause", name.substring(PROBLEM.length() + 1))
            .description("1 while the connection to Ethereum has this problem.")
            .register(registry);
      } else {
        Gauge.builder(name, () -> value(name)).description(description(name)).register(registry);
      }
    }
  }

  private double value(String name) {
    return metrics.get().getOrDefault(name, Double.NaN);
  }

  private static String description(String name) {
    return switch (name.substring(name.indexOf('.') + 1)) {
      case "disk.free.bytes" -> "Usable space on the disk of the data directory.";
      case "disk.total.bytes" -> "Total size of the disk of the data directory.";
      case "l1.following" -> "1 if this node reads an inbox on L1.";
      case "l1.active" -> "1 once the chain has an L1 position.";
      case "l1.block" -> "Number of the L1 block in the decided position.";
      case "l1.age.seconds" -> "Age of the L1 block in the decided position.";
      case "l1.delivered" -> "Number of L1 messages that the chain has delivered.";
      case "l1.undelivered" -> "Undelivered messages in the inbox, finalized or not.";
      case "l1.missing.signers" -> "Members that signed none of this member's recent batches.";
      case "l1.dropped" -> "Malformed L1 answers, malformed frames and invalid signatures.";
      case "l1.failing" -> "1 while this node cannot read L1 or sign its batches.";
      case "l1.stake.seal" -> "Number of the stake table's seal that this node follows.";
      case "l1.stake.seats" -> "Number of valid seats in that seal.";
      case "l1.stake.unready" -> "Number of those seats whose nodes are not known to be ready.";
      case "l1.stake.pending" -> "1 while the members or their stakes differ from that seal.";
      case "l1.stake.failing" -> "1 while this node cannot read the stake table or refuses it.";
      case "settlement.finalized.height" -> "The light client's height in a finalized L1 block.";
      case "settlement.age.seconds" ->
          "Age of the light client's newest state that this node has read.";
      case "settlement.freezable.seconds" ->
          "Time until anyone can freeze the bridge, unless a newer state is confirmed.";
      case "settlement.frozen" -> "1 once the bridge is frozen.";
      case "settlement.failing" -> "1 while the light client is unreadable or has another chain.";
      case "settlement.writer.height" -> "The light client's height in the latest L1 block.";
      case "settlement.writer.states" -> "States that this node has posted to L1.";
      case "settlement.writer.gas.day" -> "L1 gas used in the last 24 hours.";
      case "settlement.writer.failing" -> "1 while states cannot be posted to L1.";
      case "settlement.writer.balance.ether" -> "Balance of this node's payer on L1.";
      case "state.rules" -> "Version of the state rules in force.";
      case "state.machine.version" -> "Version of the state machine in force.";
      case "state.upgrade.pending" ->
          "1 while this node's machine or approved state rules are not yet in force.";
      case "state.migrating" -> "1 while the state is migrated, and calls and reads wait.";
      case "state.hook.failures" -> "Failures of beginBlock and endBlock in applied blocks.";
      case "state.tolerated" -> "Applied operations that later state rules would refuse.";
      default -> "";
    };
  }
}
