package io.hotshot4j.examples.sequencer.metrics;

import io.hotshot4j.api.types.Membership;
import io.hotshot4j.program.internal.cli.Version;
import io.hotshot4j.program.internal.http.Errors;
import io.hotshot4j.program.internal.http.HttpBounds;
import io.hotshot4j.program.internal.http.TrustedProxies;
import io.hotshot4j.program.internal.http.VersionRoute;
import io.hotshot4j.program.internal.metrics.Meters;
import io.hotshot4j.transport.cdn.CdnServer;
import io.hotshot4j.transport.cdn.CdnServerStatus;
import io.javalin.Javalin;
import io.javalin.http.Context;
import io.javalin.util.JavalinBindException;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.function.ToDoubleFunction;

/** Serves a CDN server's metrics at {@code /metrics} on a separate port. */
public final class CdnMeters implements AutoCloseable {
  private final Meters meters = new Meters();
  private final CdnServer relay;
  private final Javalin server;

  /**
   * Starts an HTTP server for the relay's metrics.
   *
   * @param address the address to listen on; port 0 selects a free port
   * @throws IOException if the address cannot be bound
   */
  public CdnMeters(CdnServer relay, InetSocketAddress address) throws IOException {
    this.relay = relay;
    gauge("connections", "Number of open connections.", CdnServerStatus::connections);
    gauge("members", "Number of connected members.", CdnServerStatus::connected);
    gauge("members.expected", "Number of members in the current epoch.", CdnServerStatus::expected);
    gauge("observers", "Number of connected observers.", CdnServerStatus::observers);
    gauge("started", "1 after the start signal, otherwise 0.", s -> s.started() ? 1 : 0);
    epochGauge("epoch", "Latest epoch that the server has verified", now -> now.epoch().value());
    epochGauge(
        "protocol.version", "Protocol version of the latest epoch", Membership::protocolVersion);
    count("frames", "Frames received from nodes.", CdnServerStatus::relayedFrames);
    count("bytes", "Bytes of frames received from nodes.", CdnServerStatus::relayedBytes);
    count(
        "frames.dropped",
        "Frames dropped because the recipient was disconnected or buffer space ran out.",
        CdnServerStatus::droppedFrames);
    count("connections.refused", "Connections refused.", CdnServerStatus::refusedConnections);
    count(
        "clients.slow",
        "Connections closed because the node did not keep up.",
        CdnServerStatus::slowClients);
    server =
        Javalin.create(config -> {
          HttpBounds.configure(config, TrustedProxies.NONE);
          config.jetty.host = address.getAddress().getHostAddress();
          config.jetty.port = address.getPort();
          config.routes.get("/metrics", this::answer);
          config.routes.head("/metrics", this::answer);
          new VersionRoute("hotshot4j-cdn-server", Version.current()).register(config.routes);
          Errors.register(config.routes);
        });
    try {
      server.start();
    } catch (JavalinBindException e) {
      meters.close();
      throw new IOException("cannot listen on " + address, e);
    }
  }

  /** Returns the port that the metrics server listens on. */
  public int port() {
    return server.port();
  }

  private void gauge(String name, String what, ToDoubleFunction<CdnServerStatus> value) {
    Gauge.builder("hotshot.cdn." + name, relay, r -> value.applyAsDouble(r.status()))
        .description(what)
        .register(meters.registry());
  }

  private void epochGauge(String name, String what, ToDoubleFunction<Membership> value) {
    Gauge.builder(
            "hotshot.cdn." + name, relay, r -> r.membership().map(value::applyAsDouble).orElse(0.0))
        .description(what + "; 0 until the server has a genesis.")
        .register(meters.registry());
  }

  private void count(String name, String what, ToDoubleFunction<CdnServerStatus> value) {
    FunctionCounter.builder("hotshot.cdn." + name, relay, r -> value.applyAsDouble(r.status()))
        .description(what)
        .register(meters.registry());
  }

  private void answer(Context context) {
    context.header("Vary", "Accept-Encoding").contentType(Meters.TYPE).result(meters.text());
  }

  @Override
  public void close() {
    server.stop();
    meters.close();
  }
}
