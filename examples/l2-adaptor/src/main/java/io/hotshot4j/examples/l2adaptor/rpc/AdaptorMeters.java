package io.hotshot4j.examples.l2adaptor.rpc;

import io.hotshot4j.ethereum.internal.l1.BatchWriter;
import io.hotshot4j.ethereum.internal.l1.FinalityPoller;
import io.hotshot4j.examples.l2adaptor.feed.Progress;
import io.hotshot4j.program.internal.metrics.Meters;
import io.javalin.http.Context;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.Timer;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.function.ToDoubleFunction;
import tools.jackson.databind.JsonNode;

/** The adaptor's metrics. Reading them calls neither the rollup node nor L1. Thread-safe. */
final class AdaptorMeters implements AutoCloseable {
  private static final String PREFIX = "hotshot.adaptor.";

  private final Meters meters = new Meters();
  private final Map<List<String>, Timer> calls = new ConcurrentHashMap<>();

  AdaptorMeters(Backend backend, SyncState sync) {
    Progress feed = backend.progress();
    gauge("ready", "1 while /readyz returns 200.", () -> sync.problem().isEmpty() ? 1 : 0);
    gauge("block", "Number of the rollup node's last block.", feed::head);
    gauge("feed.height", "HotShot height below which all blocks are executed.", feed::reached);
    gauge(
        "feed.lag",
        "Decided HotShot blocks that are not yet executed.",
        () -> Math.max(0, feed.networkHeight() + 1 - feed.reached()));
    gauge("pool.transactions", "Transactions in the pool.", backend.outbox()::size);
    backend.writer().ifPresent(this::watch);
    backend.settlement().ifPresent(this::watch);
  }

  private void watch(BatchWriter writer) {
    gauge(
        "writer.height",
        "HotShot height below which everything is written to L1.",
        writer::writtenUntil);
    gauge("writer.gas.day", "L1 gas used in the last 24 hours.", writer::gasUsedToday);
    gauge(
        "writer.balance.ether",
        "Balance of the writer's account on L1; NaN until it has been read.",
        () -> writer.balance().map(wei -> wei.doubleValue() / 1e18).orElse(Double.NaN));
    gauge(
        "writer.low",
        "1 while that balance does not cover a day at the current gas price.",
        () -> writer.isLow() ? 1 : 0);
    count("writer.batches", "Batches written to L1.", writer, BatchWriter::batches);
    count(
        "writer.state.updates",
        "Light client updates without a batch.",
        writer,
        BatchWriter::stateUpdates);
    gauge(
        "writer.failing",
        "1 while batches cannot be written to L1.",
        () -> writer.problem().isEmpty() ? 0 : 1);
  }

  private void watch(FinalityPoller settlement) {
    gauge(
        "l1.failing",
        "1 while the finalized state cannot be read from L1.",
        () -> settlement.problem().isEmpty() ? 0 : 1);
    gauge(
        "l1.finalized.height",
        "HotShot height below which everything is in a finalized L1 block.",
        settlement::finalizedUntil);
  }

  void watch(Sockets sockets, Subscriptions subscriptions) {
    gauge("sockets", "Open WebSocket connections.", sockets::size);
    gauge("subscriptions", "Active subscriptions.", subscriptions::size);
    count(
        "sockets.dropped",
        "WebSocket clients disconnected because too much was queued for them.",
        subscriptions,
        Subscriptions::disconnects);
  }

  private <T> void count(String name, String meaning, T source, ToDoubleFunction<T> value) {
    FunctionCounter.builder(PREFIX + name, source, value)
        .description(meaning)
        .register(meters.registry());
  }

  private void gauge(String name, String meaning, Supplier<Number> value) {
    Gauge.builder(PREFIX + name, value).description(meaning).register(meters.registry());
  }

  /** Counts and times calls. Unknown methods share a tag, since clients choose their names. */
  Requests.Handler measured(Requests.Handler methods) {
    return (method, parameters) -> {
      long start = System.nanoTime();
      List<String> tags = List.of("unknown", "error");
      try {
        JsonNode result = methods.call(method, parameters);
        tags = List.of(method, "ok");
        return result;
      } catch (RpcError e) {
        if (e.body().path("code").intValue(0) != RpcError.METHOD_NOT_FOUND) {
          tags = List.of(method, "error");
        }
        throw e;
      } finally {
        calls
            .computeIfAbsent(tags, this::timer)
            .record(System.nanoTime() - start, TimeUnit.NANOSECONDS);
      }
    };
  }

  private Timer timer(List<String> tags) {
    return Timer.builder(PREFIX + "calls")
        .description("JSON-RPC calls.")
        .tags("method", tags.get(0), "outcome", tags.get(1))
        .register(meters.registry());
  }

  void answer(Context context) {
    context.contentType(Meters.TYPE).result(meters.text());
  }

  @Override
  public void close() {
    meters.close();
  }
}
