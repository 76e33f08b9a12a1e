package io.hotshot4j.program.internal.recovery;

import io.hotshot4j.api.HotShotNode;
import io.hotshot4j.api.NodeReadiness;
import io.hotshot4j.api.NodeStatus;
import io.hotshot4j.api.RecoveryPlan;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.api.types.View;
import io.hotshot4j.light.Checkpoint;
import io.hotshot4j.program.internal.http.Json;
import io.hotshot4j.program.internal.http.Parameters;
import io.hotshot4j.program.internal.http.Throttle;
import io.hotshot4j.program.internal.recovery.NodeReport.Plan;
import io.hotshot4j.program.internal.recovery.NodeReport.Safety;
import io.hotshot4j.program.internal.recovery.NodeReport.State;
import io.javalin.config.RoutesConfig;
import java.io.UncheckedIOException;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;

/** Builds the {@link NodeReport} that a running node serves to the {@code recover} command. */
public record Reporter(PublicKey key, ExternalState externalState) {
  static final String PATH = "/v0/status/recovery";

  /**
   * Registers the HTTP route that serves a node's {@link NodeReport}. It is throttled, because a
   * report reads the block at the requested height.
   */
  public static void serve(RoutesConfig routes, Throttle large, LongFunction<NodeReport> reports) {
    routes.get(
        PATH,
        large.around(
            it -> Json.write(it, reports.apply(Parameters.query(it, "height", View.MAX_VALUE)))));
  }

  /**
   * Returns the node's current report, including its block at {@code askedHeight}. {@code isReady}
   * and {@code detail} are what the program shows at {@code /readyz}.
   */
  public NodeReport report(HotShotNode engine, boolean isReady, String detail, long askedHeight) {
    boolean isHeld = engine.readiness().reason() == NodeReadiness.Reason.HELD;
    NodeStatus status = engine.status();
    return NodeReport.of(
        key,
        engine.epochs().latest(),
        new Checkpoint(status.decidedHeight(), status.decidedLeaf()),
        status.highQcView(),
        externalState,
        block(engine, askedHeight),
        safety(status),
        isHeld ? State.HELD : isReady ? State.READY : State.NOT_READY,
        engine.recovery().map(Reporter::plan).orElse(null),
        detail);
  }

  private static Plan plan(RecoveryPlan plan) {
    return new Plan(
        plan.isFromBackups(),
        new Checkpoint(plan.height(), plan.leaf()).toString(),
        plan.absent().stream().map(PublicKey::toString).toList());
  }

  private static Safety safety(NodeStatus status) {
    return status
        .rejoining()
        .map(it ->
            it.floor().map(floor -> Safety.below(floor, status.decidedView())).orElse(Safety.LOST))
        .orElse(Safety.INTACT);
  }

  private static @Nullable String block(HotShotNode engine, long height) {
    try {
      return height == 0
          ? null
          : engine
              .decided(new BlockHeight(height))
              .map(it -> NodeReport.name(it.block()).toString())
              .orElse(null);
    } catch (UncheckedIOException _) {
      return null; // A damaged block must not make a survivor look unreachable.
    }
  }
}
