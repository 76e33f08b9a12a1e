package io.hotshot4j.examples.sequencer.node;

import io.hotshot4j.api.HotShotNode;
import io.hotshot4j.api.NodeReadiness;
import io.hotshot4j.examples.sequencer.http.NodeGateway.Readiness;
import java.time.Duration;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Tracks whether the consensus engine is running and ready, and if not, what it waits for.
 * Thread-safe.
 */
final class RunState {
  private final LongSupplier nanoClock;
  private final QueryLag lag = new QueryLag();
  private volatile Supplier<Optional<String>> trouble = Optional::empty;
  private @Nullable HotShotNode node;
  private @Nullable Health health;
  private String waitingFor;
  private Optional<TransportProblems> obstacles = Optional.empty();
  private boolean connected;
  private boolean suspended;
  private boolean ended;

  RunState(String waitingFor, LongSupplier nanoClock) {
    this.waitingFor = waitingFor;
    this.nanoClock = nanoClock;
  }

  /**
   * Sets the source of query database and block execution failures. The node is unready while it
   * returns one.
   */
  void needs(Supplier<Optional<String>> queries) {
    trouble = queries;
  }

  /**
   * Returns whether the query database is so far behind the chain that submitters must slow down.
   */
  boolean isBacklogged() {
    return lag.isBacklogged();
  }

  QueryLag lag() {
    return lag;
  }

  /** Samples the query database's lag, if the engine runs. See {@link QueryLag#observe}. */
  synchronized void observeQueries(long stored, boolean isAvailable, Duration limit) {
    if (node != null) {
      long decided = node.status().decidedHeight().value();
      lag.observe(stored, decided, isAvailable, limit, nanoClock.getAsLong());
    }
  }

  synchronized void waitingFor(String what) {
    if (!suspended) {
      waitingFor = what;
    }
  }

  /**
   * Records that the CDN server (the relay) has admitted this node, or that the node needs none.
   * {@code what} is what the node waits for next.
   */
  synchronized void connected(String what) {
    connected = !suspended;
    waitingFor(what);
  }

  synchronized void disconnected(String what) {
    connected = false;
    waitingFor(what);
  }

  /**
   * Updates the reported reason why the relay is unreachable, unless the node has connected or
   * stopped.
   */
  synchronized void stillDisconnected(String what) {
    if (!connected && !ended) {
      waitingFor(what);
    }
  }

  /** Sets the source of transport problems, which explain unreadiness but do not cause it. */
  synchronized void explainBy(TransportProblems ofTransports) {
    obstacles = Optional.of(ofTransports);
  }

  /**
   * Records that the consensus engine has started. Returns false, and records nothing, if {@link
   * #suspend} was called meanwhile.
   */
  synchronized boolean start(HotShotNode running, Health judge) {
    if (suspended) {
      return false;
    }
    node = running;
    health = judge;
    judge.judge(running, nanoClock.getAsLong());
    return true;
  }

  /** Records that the node has left the network temporarily. */
  synchronized void suspend(String why) {
    suspended = true;
    connected = false;
    waitingFor = why;
    node = null;
    health = null;
    lag.reset();
  }

  synchronized void resume() {
    suspended = false;
  }

  /** Records that the node has stopped for good. Returns false if it already had. */
  synchronized boolean end(String why) {
    boolean isFirst = !ended;
    ended = true;
    waitingFor = why;
    return isFirst;
  }

  /** Returns why the node accepts no transactions; empty if it does. */
  synchronized Optional<String> refusal() {
    return ended || suspended ? Optional.of(waitingFor) : Optional.empty();
  }

  synchronized Optional<HotShotNode> running() {
    return Optional.ofNullable(node);
  }

  Readiness readiness() {
    Readiness engine = ofEngine();
    String rest = engine.ready() ? "; still running as " : "; also ";
    return trouble
        .get()
        .filter(why -> engine.ready() || !engine.detail().contains(why))
        .map(why ->
            new Readiness(false, isOnlyTheApplication() ? why : why + rest + engine.detail()))
        .orElse(engine);
  }

  /** Returns whether the node is ready, or is a removed member that has caught up. */
  boolean followsChain() {
    return readiness().ready() || hasReason(NodeReadiness.Reason.REMOVED);
  }

  private synchronized boolean hasReason(NodeReadiness.Reason reason) {
    return node != null && node.readiness().reason() == reason;
  }

  /**
   * Returns whether consensus is unready because its application is. The engine's explanation then
   * only repeats the application's last report, which may be outdated.
   */
  private boolean isOnlyTheApplication() {
    return hasReason(NodeReadiness.Reason.APPLICATION_NOT_READY);
  }

  /**
   * Returns the consensus engine's readiness or, before it runs, what the node is waiting for.
   * Unlike {@link #readiness}, it ignores the failure source set by {@link #needs}.
   */
  synchronized Readiness ofEngine() {
    Readiness engine = judged().orElseGet(() -> new Readiness(false, waitingFor));
    if (engine.ready() || ended || suspended || obstacles.isEmpty()) {
      return engine;
    }
    boolean lacksQuorum = node != null && !node.status().connected();
    return new Readiness(false, obstacles.get().explain(engine.detail(), lacksQuorum));
  }

  /**
   * Returns the readiness according to {@link Health} and {@link QueryLag}; empty unless the engine
   * runs and is {@link #connected}.
   */
  private Optional<Readiness> judged() {
    if (ended || !connected || node == null || health == null) {
      return Optional.empty();
    }
    return Optional.of(withLag(health.judge(node, nanoClock.getAsLong())));
  }

  private Readiness withLag(Readiness engine) {
    return lag.describe()
        .map(
            why -> new Readiness(engine.ready() && !lag.isOutdated(), engine.detail() + "; " + why))
        .orElse(engine);
  }

  /** Returns a catch-up progress line for the log, if the node is far behind and one is due. */
  synchronized Optional<String> progress() {
    return health == null ? Optional.empty() : health.progress();
  }
}
