package io.hotshot4j.micrometer;

import io.hotshot4j.api.EpochStatus;
import io.hotshot4j.api.HotShotNode;
import io.hotshot4j.api.NodeEvent;
import io.hotshot4j.api.NodeReadiness.Reason;
import io.hotshot4j.api.NodeState;
import io.hotshot4j.api.NodeStatus;
import io.hotshot4j.api.Role;
import io.hotshot4j.api.StepListener;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.api.types.View;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Flow;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.function.ToDoubleFunction;
import org.jspecify.annotations.Nullable;

/**
 * A node's metrics, with the prefix {@code hotshot.}. Register them with {@code
 * HotShotMeters.of(node).bindTo(registry)}. Gauges report NaN while there is no node.
 *
 * <p>Failed views are counted per leader and equivocations per member. Both counts come from the
 * node's lossy event stream, so they may miss a few events under heavy load. A member's counters
 * are removed when it leaves the committee, except that equivocation counts are kept for up to 100
 * former members.
 */
public final class HotShotMeters implements MeterBinder, Flow.Subscriber<NodeEvent> {
  private final Supplier<Optional<NodeStatus>> status;
  private final Optional<BooleanSupplier> ready;
  private final Optional<Supplier<Optional<EpochStatus>>> epoch;
  private final Map<MeterRegistry, EpochMeters> members = new ConcurrentHashMap<>();
  private final Map<MeterRegistry, StepListener> steps = new ConcurrentHashMap<>();

  /**
   * Supplies the latest engine. Set by {@code of} and {@code following}; empty if a constructor was
   * called directly.
   */
  private volatile Optional<Supplier<HotShotNode>> engine = Optional.empty();

  /** The latest node that was passed to {@link #measure}. */
  private volatile Optional<HotShotNode> measured = Optional.empty();

  // The current view and its leader. Used only by onNext, whose calls never overlap.
  private View view = View.GENESIS;
  private @Nullable PublicKey leader;

  /**
   * Creates metrics without {@code hotshot.ready} for a node that may be replaced. Subscribe them
   * to each new node's events.
   *
   * @param status supplies the current node's status, or empty if there is no node
   */
  public HotShotMeters(Supplier<Optional<NodeStatus>> status) {
    this.status = status;
    this.ready = Optional.empty();
    this.epoch = Optional.empty();
  }

  /**
   * Creates all metrics except the epoch metrics, for a node that may be replaced. Subscribe them
   * to each new node's events.
   *
   * @param status supplies the current node's status, or empty if there is no node
   * @param ready tells whether there is a node and it is {@linkplain HotShotNode#readiness ready}
   */
  public HotShotMeters(Supplier<Optional<NodeStatus>> status, BooleanSupplier ready) {
    this.status = status;
    this.ready = Optional.of(ready);
    this.epoch = Optional.empty();
  }

  /**
   * Creates all metrics for a node that may be replaced. Subscribe them to each new node's events.
   *
   * @param status supplies the current node's status, or empty if there is no node
   * @param ready tells whether there is a node and it is {@linkplain HotShotNode#readiness ready}
   * @param epoch supplies its {@linkplain HotShotNode#epochStatus epoch}, or empty if there is none
   */
  public HotShotMeters(
      Supplier<Optional<NodeStatus>> status,
      BooleanSupplier ready,
      Supplier<Optional<EpochStatus>> epoch) {
    this.status = status;
    this.ready = Optional.of(ready);
    this.epoch = Optional.of(epoch);
  }

  /** Returns metrics for a node, already subscribed to its events. */
  public static HotShotMeters of(HotShotNode node) {
    return following(() -> node);
  }

  /**
   * Returns metrics for a node whose engine may be replaced, such as {@code
   * following(node::engine)}. They subscribe to a new engine's events when they are next read.
   */
  @SuppressWarnings("ReferenceEquality") // A proxy may not equal itself.
  public static HotShotMeters following(Supplier<HotShotNode> latest) {
    AtomicReference<@Nullable HotShotNode> subscribed = new AtomicReference<>();
    AtomicReference<HotShotMeters> meters = new AtomicReference<>();
    Supplier<HotShotNode> engine =
        () -> {
          HotShotNode node = latest.get();
          if (node != subscribed.getAndSet(node)) {
            node.events().subscribe(meters.get());
            Objects.requireNonNull(meters.get()).measure(node);
          }
          return node;
        };
    meters.set(
        new HotShotMeters(
            () -> Optional.of(engine.get().status()),
            () -> engine.get().readiness().isReady(),
            () -> Optional.of(engine.get().epochStatus())));
    Objects.requireNonNull(meters.get()).engine = Optional.of(engine);
    engine.get();
    return Objects.requireNonNull(meters.get());
  }

  /**
   * Returns the metrics of a node's connection to Ethereum: deposits, states posted to L1, stakes,
   * and the account that pays for gas.
   *
   * @param metrics such as {@code () -> ethereum.status().metrics(Instant.now())}
   */
  public static MeterBinder ofEthereum(Supplier<Map<String, Double>> metrics) {
    return new NamedValueMeters(Objects.requireNonNull(metrics, "metrics"));
  }

  /**
   * Returns the metrics of a state machine and of its node's disk: the versions in force, a pending
   * upgrade, and the outcomes of calls and hooks.
   *
   * @param metrics {@code node::metrics} of a {@code ReplicatedState}
   */
  public static MeterBinder ofState(Supplier<Map<String, Double>> metrics) {
    return ofEthereum(metrics);
  }

  /**
   * Returns the metrics of the disk of a node that runs an application.
   *
   * @param metrics {@code node::metrics} of a {@code Node}
   */
  public static MeterBinder ofDisk(Supplier<Map<String, Double>> metrics) {
    return ofEthereum(metrics);
  }

  /**
   * Records the durations of a node's steps (such as building and validating), the members' votes,
   * the transactions that it skips because the application fails on them, and whether it is
   * stalled. Call it for each new node if you have used a constructor.
   */
  public void measure(HotShotNode node) {
    measured = Optional.of(node);
    node.addStepListener(
        new StepListener() {
          @Override
          public void onStep(Step step, long nanos) {
            steps.values().forEach(each -> each.onStep(step, nanos));
          }

          @Override
          public void onVote(PublicKey member) {
            steps.values().forEach(each -> each.onVote(member));
          }

          @Override
          public void onSkipped(Hash transaction) {
            steps.values().forEach(each -> each.onSkipped(transaction));
          }

          @Override
          public void onStoodBack(Step cause) {
            steps.values().forEach(each -> each.onStoodBack(cause));
          }
        });
  }

  /** Registers the metrics. They may be bound to several registries, and update all of them. */
  @Override
  public void bindTo(MeterRegistry target) {
    EpochMeters perEpoch = new EpochMeters(target, epoch.orElse(Optional::empty));
    if (epoch.isPresent()) {
      perEpoch.bind();
    }
    engine.ifPresent(node -> perEpoch.bindPresence(() -> node.get().unreachableMembers()));
    members.put(target, perEpoch);
    steps.put(target, new StepMeters(target, perEpoch));
    gauge(
        target,
        "height.decided",
        "Height of the last decided block.",
        s -> s.decidedHeight().value());
    gauge(
        target,
        "height.applied",
        "Height of the last applied block.",
        s -> s.appliedHeight().value());
    gauge(
        target,
        "height.certified",
        "Height of the highest known certified block; a lower bound for the network's progress.",
        s -> s.certifiedHeight().value());
    gauge(target, "view", "The node's current view.", s -> s.view().value());
    gauge(
        target,
        "views.failed.consecutively",
        "Views that timed out since the last decided block.",
        NodeStatus::consecutiveTimeouts);
    gauge(
        target,
        "running",
        "1 while the node is running.",
        s -> flag(s.state() == NodeState.RUNNING));
    gauge(
        target,
        "member",
        "1 for a voting member, 0 for an observer.",
        s -> flag(s.role() == Role.MEMBER));
    gauge(
        target, "connected", "1 while a quorum of members is reachable.", s -> flag(s.connected()));
    ready.ifPresent(isReady ->
        Gauge.builder("hotshot.ready", isReady, each -> flag(each.getAsBoolean()))
            .description("1 if the node is ready to serve clients, otherwise 0.")
            .strongReference(true)
            .register(target));
    gauge(
        target,
        "stalled",
        "1 while a block or a call of the application is overdue.",
        _ -> flag(measured.filter(it -> it.readiness().reason() == Reason.STALLED).isPresent()));
    gauge(target, "peers", "Number of reachable peers.", NodeStatus::peersPresent);
    gauge(target, "pool.transactions", "Transactions in the pool.", NodeStatus::poolTransactions);
    gauge(
        target,
        "pool.waiting",
        "Transactions in the pool that are waiting to be decided.",
        NodeStatus::waitingTransactions);
    gauge(
        target,
        "pool.bytes",
        "Total size of the pool's transactions, in bytes.",
        NodeStatus::poolBytes);
    count(
        target, "views.given.up", "Views in which this node timed out.", NodeStatus::viewsTimedOut);
    count(
        target,
        "frames.rejected",
        "Inbound frames rejected as malformed, invalid or over a limit.",
        NodeStatus::framesRejected);
  }

  private static double flag(boolean value) {
    return value ? 1 : 0;
  }

  private void gauge(
      MeterRegistry target, String name, String what, ToDoubleFunction<NodeStatus> value) {
    Gauge.builder("hotshot." + name, status, now -> valueOf(now, value, Double.NaN))
        .description(what)
        .strongReference(true)
        .register(target);
  }

  private void count(
      MeterRegistry target, String name, String what, ToDoubleFunction<NodeStatus> value) {
    FunctionCounter.builder("hotshot." + name, status, now -> valueOf(now, value, 0))
        .description(what)
        .register(target);
  }

  private static double valueOf(
      Supplier<Optional<NodeStatus>> status, ToDoubleFunction<NodeStatus> value, double otherwise) {
    return status.get().map(value::applyAsDouble).orElse(otherwise);
  }

  // ---------------------------------------------------------------- the node's events

  @Override
  public void onSubscribe(Flow.Subscription subscription) {
    subscription.request(Long.MAX_VALUE);
  }

  @Override
  public void onNext(NodeEvent event) {
    members.values().forEach(each -> each.onEvent(event));
    switch (event) {
      case NodeEvent.ViewEntered entered -> {
        view = entered.view();
        leader = entered.leader();
      }
      case NodeEvent.ViewTimedOut timedOut when timedOut.view().equals(view) ->
          Optional.ofNullable(leader)
              .ifPresent(key -> members.values().forEach(each -> each.countLeaderFailure(key)));
      case NodeEvent.Equivocation equivocation ->
          members.values().forEach(each -> each.countContradiction(equivocation.culprit()));
      case NodeEvent.ViewTimedOut _,
          NodeEvent.BlockDecided _,
          NodeEvent.ForkSeen _,
          NodeEvent.ConnectionChanged _,
          NodeEvent.ChangeDue _,
          NodeEvent.EpochBegun _,
          NodeEvent.VersionUnknown _,
          NodeEvent.Trouble _ -> {}
    }
  }

  @Override
  public void onError(Throwable failure) {}

  @Override
  public void onComplete() {}
}
