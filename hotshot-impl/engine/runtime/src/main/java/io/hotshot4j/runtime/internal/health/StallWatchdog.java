package io.hotshot4j.runtime.internal.health;

import io.hotshot4j.api.NodeReadiness;
import io.hotshot4j.api.NodeReadiness.Reason;
import io.hotshot4j.api.NodeStatus;
import io.hotshot4j.api.app.Application;
import io.hotshot4j.runtime.internal.context.NodeContext;
import io.hotshot4j.runtime.internal.lane.Loop;
import io.hotshot4j.support.internal.text.FailureText;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/**
 * Checks twice a second whether the node is stalled, logs each stall once, and adds stalls and the
 * application's {@code unreadyReason} to the node's readiness. Any thread.
 */
public final class StallWatchdog {
  private static final long PERIOD_NANOS = 500_000_000L;
  private static final long MIN_LIMIT_NANOS = 10_000_000_000L;

  private final NodeContext node;
  private final CallbackTracker callbacks;
  private final long limitNanos;
  private final Loop checks;
  private final Loop questions;
  private volatile Supplier<Optional<String>> undecided = Optional::empty;
  private volatile Optional<String> ownReason = Optional.empty();

  // On the loop of the checks.
  private final Set<String> loggedMethods = new HashSet<>();
  private boolean stalled;

  /** Starts to watch the callbacks, so that a start that hangs is explained too. */
  public StallWatchdog(NodeContext node, CallbackTracker callbacks) {
    this.node = node;
    this.callbacks = callbacks;
    // A leader's build may take half of the view timeout.
    long build = node.components().options().timing().viewTimeout().toNanos() / 2;
    limitNanos = Math.max(MIN_LIMIT_NANOS, build);
    checks = node.scheduling().backgroundLoop("watchdog", this::check, node::fail);
    questions = node.scheduling().backgroundLoop("readiness", this::ask, node::fail);
    node.onClose(checks::close);
    node.onClose(questions::close);
    checks.start();
  }

  /**
   * Starts the remaining checks, once the node runs.
   *
   * @param application the application without any wrapper of the node's
   */
  public void start(Application application, StallDetector stalls, Supplier<NodeStatus> status) {
    undecided =
        () -> stalls.check(status.get(), limitNanos, Math.min(limitNanos, callbacks.viewNanos()));
    // Most applications keep the default, and need no thread that asks them.
    if (WatchedApplication.overrides(application, "unreadyReason")) {
      ownReason = Optional.of("the application has not reported its readiness yet");
      questions.start();
    }
  }

  /**
   * Polls the application's {@code unreadyReason}. Runs on a loop of its own, because the
   * application may block it.
   */
  private long ask() {
    try {
      ownReason =
          Objects.requireNonNull(
              node.components().application().unreadyReason(), "it returned null");
    } catch (RuntimeException | AssertionError | LinkageError e) {
      // Failure policy: a broken health check makes the node unready, but does not stop it.
      ownReason = Optional.of("unreadyReason failed: " + FailureText.describe(e));
    }
    return PERIOD_NANOS;
  }

  private long check() {
    node.net().connection().log();
    List<CallbackTracker.Overdue> overdue = callbacks.overdue(limitNanos);
    for (CallbackTracker.Overdue call : overdue) {
      if (loggedMethods.add(call.method())) {
        node.reporter()
            .warn(
                "stalled: "
                    + call.describe()
                    + ". Unblock the call, or restart the node"
                    + call.stack());
      }
    }
    loggedMethods.retainAll(overdue.stream().map(CallbackTracker.Overdue::method).toList());
    Optional<String> work = undecided.get();
    if (!stalled && overdue.isEmpty()) {
      work.ifPresent(why -> node.reporter().warn("stalled: " + why));
    }
    boolean before = stalled;
    stalled = work.isPresent() || !overdue.isEmpty();
    if (before && !stalled && node.net().connection().isConnected()) {
      node.reporter().info("no longer stalled");
    }
    return PERIOD_NANOS;
  }

  /**
   * Returns the node's readiness: {@code compared}, which reflects its progress relative to other
   * nodes, combined with any stall or problem of the application.
   */
  public NodeReadiness readiness(NodeReadiness compared) {
    Reason reason = compared.reason();
    if (reason == Reason.NOT_RUNNING) {
      return compared;
    }
    // Report overdue callbacks and the application's own reason first, because they may cause
    // all other problems.
    Optional<String> own = ownReason;
    List<CallbackTracker.Overdue> overdue = callbacks.overdue(limitNanos);
    if (!overdue.isEmpty()) {
      return stall(overdue.getFirst().describe() + own.map(why -> "; " + why).orElse(""));
    }
    if (own.isPresent() && reason != Reason.REJOINING && reason != Reason.NOT_CONNECTED) {
      return NodeReadiness.of(Reason.APPLICATION_NOT_READY, own.get());
    }
    return compared.isReady() || reason == Reason.RETRIEVING
        ? undecided.get().map(StallWatchdog::stall).orElse(compared)
        : compared;
  }

  private static NodeReadiness stall(String why) {
    return NodeReadiness.of(Reason.STALLED, "stalled: " + why);
  }
}
