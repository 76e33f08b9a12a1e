package io.hotshot4j.micrometer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.HotShotNode;
import io.hotshot4j.api.NodeEvent;
import io.hotshot4j.api.NodeReadiness;
import io.hotshot4j.api.NodeReadiness.Reason;
import io.hotshot4j.api.NodeState;
import io.hotshot4j.api.NodeStatus;
import io.hotshot4j.api.Role;
import io.hotshot4j.api.StepListener;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.api.types.View;
import io.hotshot4j.crypto.Ed25519;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Flow;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Meters say what the node says, and nothing while there is none. */
class HotShotMetersTest {
  private static final PublicKey LEADER = Ed25519.insecureKeyPair(1).publicKey();

  private final SimpleMeterRegistry registry = new SimpleMeterRegistry();
  private final List<StepListener> listeners = new ArrayList<>();
  private @Nullable NodeStatus status;
  private Reason reason = Reason.READY;
  private final HotShotMeters meters = new HotShotMeters(() -> Optional.ofNullable(status));

  private double gauge(String name) {
    return registry.get(name).gauge().value();
  }

  private static NodeStatus at(long height) {
    return new NodeStatus(
        NodeState.RUNNING,
        Role.MEMBER,
        new View(height + 2),
        LEADER,
        new View(height + 1),
        new View(height),
        new BlockHeight(height),
        Hash.ZERO,
        new BlockHeight(height),
        3,
        7,
        700,
        0,
        5,
        9,
        Optional.empty(),
        Optional.empty(),
        true,
        Optional.empty(),
        new BlockHeight(height),
        7,
        false);
  }

  @Test
  void aStateMachineReportsItsRulesAndWhatItTolerates() {
    var values = new HashMap<>(Map.of("hotshot.state.rules", 2.0, "hotshot.state.tolerated", 0.0));
    var own = new SimpleMeterRegistry();
    HotShotMeters.ofState(() -> values).bindTo(own);
    values.put("hotshot.state.tolerated", 5.0);
    assertEquals(2, own.get("hotshot.state.rules").gauge().value());
    assertEquals(5, own.get("hotshot.state.tolerated").functionCounter().count());
  }

  @Test
  void followTheNode() {
    meters.bindTo(registry);
    assertTrue(Double.isNaN(gauge("hotshot.height.decided")));
    status = at(40);
    assertEquals(40, gauge("hotshot.height.decided"));
    assertEquals(42, gauge("hotshot.view"));
    assertEquals(1, gauge("hotshot.running"));
    assertEquals(7, gauge("hotshot.pool.transactions"));
    assertEquals(5, registry.get("hotshot.views.given.up").functionCounter().count());
    assertEquals(9, registry.get("hotshot.frames.rejected").functionCounter().count());
  }

  @Test
  void followANewEngineAndSubscribeToItOnce() {
    List<Long> subscribed = new ArrayList<>();
    AtomicReference<HotShotNode> latest = new AtomicReference<>(engine(1, subscribed));
    HotShotMeters.following(latest::get).bindTo(registry);
    assertEquals(1, gauge("hotshot.height.decided"));
    latest.set(engine(2, subscribed));
    assertEquals(2, gauge("hotshot.height.decided"));
    assertEquals(4, gauge("hotshot.view"));
    assertEquals(List.of(1L, 2L), subscribed);
  }

  @Test
  void onlyAStallSetsItsGauge() {
    HotShotMeters.of(engine(1, new ArrayList<>())).bindTo(registry);
    for (Reason each : Reason.values()) {
      reason = each;
      assertEquals(each == Reason.STALLED ? 1 : 0, gauge("hotshot.stalled"), each.name());
    }
  }

  private HotShotNode engine(long height, List<Long> subscribed) {
    Flow.Publisher<NodeEvent> events = _ -> subscribed.add(height);
    return (HotShotNode)
        Proxy.newProxyInstance(
            HotShotNode.class.getClassLoader(),
            new Class<?>[] {HotShotNode.class},
            (_, method, arguments) ->
                switch (method.getName()) {
                  case "status" -> at(height);
                  case "events" -> events;
                  case "epochStatus" -> EpochMetersTest.WITHOUT_CHANGE;
                  case "readiness" -> NodeReadiness.of(reason, "");
                  case "addStepListener" -> listeners.add((StepListener) arguments[0]);
                  default -> throw new UnsupportedOperationException();
                });
  }

  @Test
  void everyRegistryIsUpdated() {
    var second = new SimpleMeterRegistry();
    meters.measure(engine(1, new ArrayList<>()));
    List.of(registry, second, second).forEach(meters::bindTo);
    listeners.getFirst().onStep(StepListener.Step.SIGN, 1);
    listeners.getFirst().onVote(LEADER);
    meters.onNext(new NodeEvent.Equivocation(1, LEADER, new View(3), "two votes"));
    for (SimpleMeterRegistry each : List.of(registry, second)) {
      assertEquals(1, each.get("hotshot.step").tag("step", "sign").timer().count());
      assertEquals(1, each.get("hotshot.votes").counter().count());
      assertEquals(1, each.get("hotshot.contradictions").counter().count());
    }
  }

  @Test
  void readinessIsAGauge() {
    new HotShotMeters(() -> Optional.ofNullable(status), () -> status != null).bindTo(registry);
    assertEquals(0, gauge("hotshot.ready"));
    status = at(40);
    assertEquals(1, gauge("hotshot.ready"));
  }

  @Test
  void failuresAreTheLeaders() {
    meters.onNext(new NodeEvent.ViewTimedOut(1, new View(1)));
    meters.bindTo(registry);
    meters.onNext(new NodeEvent.ViewEntered(2, new View(3), LEADER, "qc"));
    meters.onNext(new NodeEvent.ViewTimedOut(3, new View(2)));
    assertTrue(registry.find("hotshot.leader.failures").counters().isEmpty(), "another view");
    meters.onNext(new NodeEvent.ViewTimedOut(4, new View(3)));
    meters.onNext(new NodeEvent.Equivocation(5, LEADER, new View(3), "two votes"));
    assertEquals(
        1, registry.get("hotshot.leader.failures").tag("leader", LEADER + "").counter().count());
    assertEquals(
        1, registry.get("hotshot.contradictions").tag("member", LEADER + "").counter().count());
  }

  @Test
  void stepsAreHistogramsAndVotesAreCountedWhileTheirMemberStays() {
    meters.measure(engine(1, new ArrayList<>()));
    meters.bindTo(registry);
    listeners.getFirst().onStep(StepListener.Step.SIGN, 50_000_000);
    listeners.getFirst().onVote(LEADER);
    listeners.getFirst().onStoodBack(StepListener.Step.SYNC);
    assertEquals(1, registry.get("hotshot.turns.given.up").tag("step", "sync").counter().count());
    listeners.getFirst().onSkipped(Hash.ZERO);
    assertEquals(1, registry.get("hotshot.transactions.skipped").counter().count());

    var buckets =
        registry.get("hotshot.step").tag("step", "sign").timer().takeSnapshot().histogramCounts();
    assertEquals(
        64e6, Stream.of(buckets).filter(it -> it.count() > 0).findFirst().orElseThrow().bucket());
    assertEquals(1, registry.get("hotshot.votes").tag("member", LEADER + "").counter().count());

    Committee next = Committee.ofEqualStake(List.of(Ed25519.insecureKeyPair(2).publicKey()));
    meters.onNext(new NodeEvent.EpochBegun(1, Epoch.FIRST.next(), new BlockHeight(2), next, 1));
    assertEquals(
        List.of(0.0),
        registry.get("hotshot.votes").counters().stream().map(it -> it.count()).toList());
  }
}
