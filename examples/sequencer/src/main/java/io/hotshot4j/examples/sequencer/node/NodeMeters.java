package io.hotshot4j.examples.sequencer.node;

import io.hotshot4j.api.HotShotNode;
import io.hotshot4j.api.NodeEvent;
import io.hotshot4j.api.types.Membership;
import io.hotshot4j.examples.sequencer.http.NodeGateway;
import io.hotshot4j.examples.sequencer.live.MemberActivity;
import io.hotshot4j.examples.sequencer.live.MemberPath;
import io.hotshot4j.micrometer.HotShotMeters;
import io.hotshot4j.program.internal.metrics.Meters;
import io.hotshot4j.transport.tcp.MeshStatus;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MultiGauge;
import io.micrometer.core.instrument.Tags;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

/** The metrics of a sequencer: the consensus engine's and its own. Thread-safe. */
final class NodeMeters {
  private final Meters meters = new Meters();
  private final HotShotMeters engine;
  private final NodeGateway node;
  private final MultiGauge paths;

  /** Registers the metrics. They are read from the node at each scrape. */
  NodeMeters(NodeGateway node, Supplier<Optional<MeshStatus>> mesh) {
    this.node = node;
    engine = new HotShotMeters(node::status, () -> node.readiness().ready(), node::epochStatus);
    engine.bindTo(meters.registry());
    HotShotMeters.ofEthereum(
            () -> L1Meters.of(node.l1Position(), node.ethereumStatusOrBlank(), Instant.now()))
        .bindTo(meters.registry());
    Gauge.builder(
            "hotshot.members",
            () -> node.currentEpoch().map(now -> now.committee().size()).orElse(0))
        .description("Number of members in the current epoch.")
        .register(meters.registry());
    Gauge.builder("hotshot.members.present", () -> membersPresent(node))
        .description("Number of reachable members, including this node if it is a member.")
        .register(meters.registry());
    paths =
        MultiGauge.builder("hotshot.member.path")
            .description("1 for the path to each other member: direct, relayed, cdn, nats or none.")
            .register(meters.registry());
    count(mesh, "sent.bytes", "Bytes sent over the mesh.", MeshStatus::sentBytes);
    count(mesh, "received.bytes", "Bytes received over the mesh.", MeshStatus::receivedBytes);
    count(mesh, "dropped.frames", "Frames that the mesh dropped.", MeshStatus::droppedFrames);
    count(
        mesh,
        "refused.connections",
        "Connections that the mesh refused.",
        MeshStatus::refusedConnections);
  }

  private void count(
      Supplier<Optional<MeshStatus>> mesh,
      String name,
      String description,
      Function<MeshStatus, Long> value) {
    // A counter holds its object weakly, and this one lives as long as the registry.
    FunctionCounter.builder("hotshot.mesh." + name, this, _ -> mesh.get().map(value).orElse(0L))
        .description(description)
        .register(meters.registry());
  }

  /** Returns all metrics in the Prometheus text format. */
  synchronized String text() {
    List<MultiGauge.Row<?>> rows = new ArrayList<>();
    node.currentEpoch().ifPresent(now -> addPaths(now, rows));
    paths.register(rows);
    return meters.text();
  }

  private void addPaths(Membership now, List<MultiGauge.Row<?>> rows) {
    List<MemberPath> all = node.paths(now);
    for (int i = 0; i < all.size(); i++) {
      if (all.get(i) != MemberPath.SELF) {
        String member = now.committee().member(i).key().toString();
        rows.add(MultiGauge.Row.of(Tags.of("member", member, "path", all.get(i).label()), 1));
      }
    }
  }

  private static long membersPresent(NodeGateway node) {
    return node.currentEpoch().stream()
        .flatMap(now -> node.activity().members(now, node.key()).stream())
        .filter(MemberActivity::present)
        .count();
  }

  void measure(HotShotNode started) {
    engine.measure(started);
  }

  void onEvent(NodeEvent event) {
    engine.onNext(event);
  }

  void submittedBy(String name, int count) {
    Counter.builder("hotshot.submissions")
        .description("Transactions accepted with a bearer token, by token name.")
        .tag("submitter", name)
        .register(meters.registry())
        .increment(count);
  }

  Meters all() {
    return meters;
  }
}
