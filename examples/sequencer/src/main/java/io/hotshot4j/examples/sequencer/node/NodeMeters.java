package io.hotshot4j.examples.sequencer.node;

import io.hotshot4j.api.EpochStatus;
import io.hotshot4j.api.HotShotNode;
import io.hotshot4j.api.types.Membership;
import io.hotshot4j.examples.sequencer.http.NodeGateway;
import io.hotshot4j.examples.sequencer.live.MemberActivity;
import io.hotshot4j.examples.sequencer.metrics.Meters;
import io.hotshot4j.micrometer.HotShotMeters;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Gauge;
import java.util.Optional;

/** The metrics of a sequencer: the engine's and its own. Thread-safe. */
final class NodeMeters {
  private final Meters meters = new Meters();
  private final HotShotMeters engine;

  /** Registers the metrics. They are read from the node at each scrape. */
  NodeMeters(NodeGateway node) {
    engine = new HotShotMeters(node::status, () -> node.readiness().ready(), () -> epoch(node));
    engine.bindTo(meters.registry());
    Gauge.builder(
            "hotshot.members",
            () -> node.currentEpoch().map(now -> now.committee().size()).orElse(0))
        .description("Number of members in the current epoch.")
        .register(meters.registry());
    Gauge.builder("hotshot.members.present", () -> membersPresent(node))
        .description("Number of reachable members, including this node if it is a member.")
        .register(meters.registry());
  }

  private static long membersPresent(NodeGateway node) {
    return node.currentEpoch().stream()
        .flatMap(now -> node.activity().members(now, node.key()).stream())
        .filter(MemberActivity::present)
        .count();
  }

  /** The engine's status, except that a sequencer may have more to do before it leaves. */
  private record Status(
      Membership membership, Optional<Change> change, boolean mayLeave, boolean isSupported)
      implements EpochStatus {}

  private static Optional<EpochStatus> epoch(NodeGateway node) {
    return node.epochStatus()
        .map(now -> new Status(now.membership(), now.change(), node.mayLeave(), now.isSupported()));
  }

  void follow(HotShotNode running) {
    running.events().subscribe(engine);
  }

  void submittedBy(String name) {
    Counter.builder("hotshot.submissions")
        .description("Transactions accepted with a bearer token, by token name.")
        .tag("submitter", name)
        .register(meters.registry())
        .increment();
  }

  Meters all() {
    return meters;
  }
}
