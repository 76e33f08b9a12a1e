package io.hotshot4j.examples.evmnode.node;

import io.hotshot4j.engine.EngineStatus;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;

/** The metrics of the execution. All are 0 before the first run; counters restart with each. */
final class EngineMeters implements MeterBinder {
  private static final String PREFIX = "hotshot.evm.";

  private final Supplier<Optional<EngineStatus>> status;

  EngineMeters(Supplier<Optional<EngineStatus>> status) {
    this.status = status;
  }

  @Override
  public void bindTo(MeterRegistry registry) {
    gauge(
        registry,
        "client.ready",
        "1 if the execution client answers and has all decided blocks.",
        now -> now.trouble().isEmpty() ? 1 : 0);
    gauge(
        registry,
        "diverged",
        "1 if the execution client disagrees with the network about a decided block.",
        now -> now.diverged() ? 1 : 0);
    gauge(
        registry,
        "stalled",
        "1 if an execution block is long overdue.",
        now -> now.stall().isPresent() ? 1 : 0);
    gauge(
        registry,
        "fork.mismatch",
        "1 if the execution client, or a third of the stake, has another fork schedule.",
        now -> now.forkMismatch().isPresent() ? 1 : 0);
    gauge(
        registry,
        "fee.addresses",
        "1 if the chain allows fee addresses.",
        now -> now.allowsFeeAddresses() ? 1 : 0);
    gauge(
        registry,
        "decided.number",
        "Number of the latest decided execution block.",
        EngineStatus::decidedNumber);
    gauge(registry, "safe.number", "Number of the client's safe block.", EngineStatus::safeNumber);
    gauge(
        registry,
        "finalized.number",
        "Number of the client's finalized block.",
        EngineStatus::finalizedNumber);
    counter(
        registry,
        "built.blocks",
        "Execution blocks built by this node.",
        EngineStatus::builtBlocks);
    counter(
        registry,
        "relayed.transactions",
        "Transactions relayed from the client's pool.",
        EngineStatus::relayedTransactions);
    counter(
        registry,
        "failed.calls",
        "Failed attempts to use the execution client.",
        EngineStatus::failedCalls);
  }

  /** The gauges keep this object reachable, to which the counters refer only weakly. */
  private void gauge(
      MeterRegistry registry, String name, String text, ToLongFunction<EngineStatus> value) {
    Gauge.builder(PREFIX + name, () -> read(value)).description(text).register(registry);
  }

  private void counter(
      MeterRegistry registry, String name, String text, ToLongFunction<EngineStatus> value) {
    FunctionCounter.builder(PREFIX + name, this, meters -> (double) meters.read(value))
        .description(text)
        .register(registry);
  }

  private long read(ToLongFunction<EngineStatus> value) {
    return status.get().map(value::applyAsLong).orElse(0L);
  }
}
