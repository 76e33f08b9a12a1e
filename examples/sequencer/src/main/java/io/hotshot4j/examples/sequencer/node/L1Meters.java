package io.hotshot4j.examples.sequencer.node;

import io.hotshot4j.examples.sequencer.http.L1Report;
import io.hotshot4j.examples.sequencer.http.L1Report.Stakes;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;

/** The metrics of following L1. All are 0 on a node that knows nothing of L1. */
record L1Meters(Supplier<L1Report> report) implements MeterBinder {
  @Override
  public void bindTo(MeterRegistry registry) {
    gauge(
        registry,
        "following",
        "1 if this node reads an inbox on L1.",
        it -> it.following() ? 1 : 0);
    gauge(
        registry,
        "active",
        "1 once the chain has an L1 position.",
        it -> it.position() == null ? 0 : 1);
    gauge(
        registry,
        "block",
        "Number of the L1 block in the decided position.",
        it -> it.position() == null ? 0 : it.position().number());
    gauge(
        registry,
        "age.seconds",
        "Age of the L1 block in the decided position.",
        it -> Objects.requireNonNullElse(it.ageSeconds(), 0L));
    gauge(
        registry,
        "delivered",
        "Number of L1 messages that the chain has delivered.",
        it -> it.position() == null ? 0 : it.position().next());
    gauge(
        registry,
        "undelivered",
        "Number of messages in the inbox that are not delivered, finalized or not.",
        L1Report::undelivered);
    gauge(
        registry,
        "missing.signers",
        "Number of members that signed none of this member's recent batches.",
        it -> it.missingSigners().size());
    gauge(
        registry,
        "failing",
        "1 while this node cannot read L1 or sign its batches.",
        it -> it.problem() == null ? 0 : 1);
    stakes(
        registry,
        "seal",
        "Number of the stake table's seal that this node follows.",
        it -> Objects.requireNonNullElse(it.seal(), 0L));
    stakes(registry, "seats", "Number of valid seats in that seal.", Stakes::seats);
    stakes(
        registry,
        "unready",
        "Number of those seats whose nodes are not known to be ready.",
        it -> it.notReady().size());
    stakes(
        registry,
        "pending",
        "1 while the members or their stakes differ from that seal.",
        it -> it.seal() == null || it.current() ? 0 : 1);
    stakes(
        registry,
        "failing",
        "1 while this node cannot read the stake table or refuses it.",
        it -> it.problem() == null ? 0 : 1);
    // A counter holds its object weakly, and the gauges keep this one alive.
    FunctionCounter.builder("hotshot.l1.dropped", this, self -> self.report.get().dropped())
        .description(
            "Malformed answers of the L1 provider, malformed frames and invalid signatures.")
        .register(registry);
  }

  private void stakes(
      MeterRegistry registry, String name, String description, ToLongFunction<Stakes> value) {
    gauge(
        registry,
        "stake." + name,
        description,
        it -> it.stakeTable() == null ? 0 : value.applyAsLong(it.stakeTable()));
  }

  private void gauge(
      MeterRegistry registry, String name, String description, ToLongFunction<L1Report> value) {
    Gauge.builder("hotshot.l1." + name, () -> value.applyAsLong(report.get()))
        .description(description)
        .register(registry);
  }
}
