package io.hotshot4j.examples.evmnode.settlement;

import io.hotshot4j.settlement.LightClient;
import io.hotshot4j.settlement.LightClient.WriterStatus;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.search.Search;
import java.util.function.Supplier;

/** The metrics of one light client. */
public final class SettlementMeters implements AutoCloseable {
  private static final String PREFIX = "hotshot.settlement.";

  private final MeterRegistry registry;

  /** Registers the metrics. */
  public SettlementMeters(LightClient client, MeterRegistry registry) {
    this.registry = registry;
    gauge(
        "finalized.height",
        "HotShot height that the light client has in a finalized L1 block.",
        client::settledHeight);
    gauge(
        "failing",
        "1 while the light client cannot be read or does not match this node's chain.",
        () -> client.problem().isEmpty() ? 0 : 1);
    if (client.writer().isEmpty()) {
      return;
    }
    Supplier<WriterStatus> writer = () -> client.writer().orElseThrow();
    gauge(
        "writer.height",
        "HotShot height that the light client has in the latest L1 block.",
        () -> writer.get().height());
    gauge("writer.gas.day", "L1 gas used in the last 24 hours.", () -> writer.get().gasLastDay());
    gauge(
        "writer.failing",
        "1 while states cannot be posted to L1.",
        () -> writer.get().problem().isEmpty() ? 0 : 1);
    FunctionCounter.builder(PREFIX + "writer.states", client, any -> writer.get().states())
        .description("States that this node has posted to L1.")
        .register(registry);
  }

  private void gauge(String name, String meaning, Supplier<Number> value) {
    Gauge.builder(PREFIX + name, value).description(meaning).register(registry);
  }

  /** Removes the metrics. Otherwise the registry would ignore those of the next run. */
  @Override
  public void close() {
    Search.in(registry).name(name -> name.startsWith(PREFIX)).meters().forEach(registry::remove);
  }
}
