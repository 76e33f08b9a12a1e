package io.hotshot4j.runtimesim.app;

import io.hotshot4j.api.HotShotException;
import io.hotshot4j.api.HotShotNode;
import io.hotshot4j.api.NodeOptions;
import io.hotshot4j.api.Timing;
import io.hotshot4j.api.app.Application;
import io.hotshot4j.api.app.DecidedBlock;
import io.hotshot4j.api.app.SnapshotApplication;
import io.hotshot4j.api.crypto.CryptoSuite;
import io.hotshot4j.runtime.internal.NodeRuntime;
import io.hotshot4j.runtime.internal.context.NodeComponents;
import io.hotshot4j.runtimesim.disk.DiskFaults;
import io.hotshot4j.runtimesim.disk.Platter;
import io.hotshot4j.runtimesim.disk.SimDisk;
import io.hotshot4j.runtimesim.disk.SimWriting;
import io.hotshot4j.runtimesim.kit.NodeClock;
import io.hotshot4j.runtimesim.kit.SimScheduling;
import io.hotshot4j.runtimesim.kit.Universe;
import io.hotshot4j.runtimesim.net.SimTransport;
import io.hotshot4j.sim.kit.Dice;
import io.hotshot4j.sim.kit.VirtualTime;
import io.hotshot4j.storage.internal.DiskStorage;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** One member of a run: its disk, its application, and the node that runs on them, if one does. */
final class Member<A extends Application> implements SimTransport.Outgoing {
  /** Small, so that old blocks are really deleted within a run. */
  private static final long SEGMENT_BYTES = 8_000;

  private static final long MOST_THREAD_DELAY = 5 * VirtualTime.MILLI;
  private static final int EVENTS_SHOWN = 4;
  private static final NodeOptions OPTIONS =
      NodeOptions.defaults()
          .withTiming(
              Timing.defaults()
                  .withViewTimeout(Duration.ofMillis(500))
                  .withProposeTimes(Duration.ZERO, Duration.ofMillis(200)));
  private static final NodeOptions WITH_SNAPSHOTS =
      OPTIONS.withSnapshotEvery(10).withRetainedBlocks(4);

  private final Run<A> run;
  private final Universe universe;
  private final int index;
  private final CryptoSuite crypto;
  private final Dice dice;
  private final NodeClock clock;
  private final List<String> events = new ArrayList<>();
  private Platter platter = new Platter();
  private @Nullable A application;
  private @Nullable Parts running;
  private @Nullable HotShotNode node;
  private int starts;
  private long height;
  private long highest;

  /** What ends with the process. */
  private record Parts(
      SimDisk disk, SimWriting writing, SimTransport transport, SimScheduling scheduling) {
    void kill() {
      disk.stop();
      writing.kill();
      transport.kill();
      scheduling.kill();
    }
  }

  Member(Run<A> run, int index, CryptoSuite crypto, Dice dice) {
    this.run = run;
    this.universe = run.universe;
    this.index = index;
    this.crypto = crypto;
    this.dice = dice;
    this.clock = new NodeClock(universe, dice.split());
  }

  /** Starts a node unless one runs. */
  void start() {
    if (running != null) {
      return;
    }
    run.history.restarts += starts++ > 0 ? 1 : 0;
    Application checked =
        nextApplication() instanceof SnapshotApplication able
            ? new CheckedSnapshotApplication(able, this, run.history)
            : new CheckedApplication(Objects.requireNonNull(application), this, run.history);
    DiskFaults faults = new DiskFaults(universe, dice.split(), () -> crash(true));
    Parts parts =
        new Parts(
            new SimDisk(platter, faults),
            new SimWriting(universe, faults::latencyNanos),
            new SimTransport(universe, dice.split(), run.net, index, this),
            new SimScheduling(universe, dice.split(), clock, MOST_THREAD_DELAY));
    running = parts;
    NodeComponents components =
        new NodeComponents(
            run.genesis,
            crypto,
            parts.transport(),
            DiskStorage.open(
                parts.disk(), SEGMENT_BYTES, () -> (int) dice.number(), parts::writing),
            checked,
            checked instanceof SnapshotApplication ? WITH_SNAPSHOTS : OPTIONS);
    parts.scheduling().onHostThread("start-" + index, () -> start(components, parts));
  }

  private void start(NodeComponents components, Parts parts) {
    try {
      HotShotNode started = NodeRuntime.start(components, parts.scheduling());
      node = started;
      started
          .termination()
          .thenAccept(end -> onFailure(parts, "stopped", end.cause().orElse(null)));
    } catch (HotShotException e) {
      onFailure(parts, "did not start", e);
    }
  }

  private void onFailure(Parts parts, String what, @Nullable Throwable cause) {
    if (parts.equals(running)) {
      broke(Rule.NO_FAILURE, height, "the node " + what + ": " + cause, cause);
    }
  }

  private A nextApplication() {
    if (run.settings.restarted.isEmpty()) {
      discardApplication();
    }
    A crashed = application;
    application =
        crashed == null
            ? run.settings.application.get()
            : run.settings.restarted.orElseThrow().apply(crashed);
    return application;
  }

  private void discardApplication() {
    A discarded = application;
    application = null;
    if (discarded instanceof AutoCloseable closeable) {
      try {
        closeable.close();
      } catch (Exception e) {
        // Failure policy: a finding like any other, so that the other members are still closed.
        broke(Rule.NO_FAILURE, height, "close failed: " + e, e);
      }
    }
  }

  /** Kills the process. With the power, writes that were not synced may be lost too. */
  void crash(boolean power) {
    if (running != null) {
      note((power ? "loses power" : "is killed") + " at height " + height);
      kill();
      if (power) {
        platter = Platter.of(platter.survivors(Platter.Loss.ANY_SUBSET, true, dice));
      }
    }
  }

  /** Kills the process and discards its storage and its application. */
  void wipe() {
    kill();
    discardApplication();
    platter = new Platter();
  }

  private void kill() {
    Parts parts = running;
    running = null;
    node = null;
    if (parts != null) {
      parts.kill();
    }
  }

  Optional<HotShotNode> node() {
    return Optional.ofNullable(node);
  }

  /** Whether it runs, may vote, and has applied the block of this height. */
  boolean isReadyAt(long target) {
    return height >= target && node != null && node.status().rejoining().isEmpty();
  }

  int index() {
    return index;
  }

  long height() {
    return height;
  }

  /** The highest height it has applied, before or after a restart. */
  long highest() {
    return highest;
  }

  boolean hasRestarted() {
    return starts > 1;
  }

  Object state() {
    return run.settings.state.isEmpty()
        ? ""
        : run.settings.state.get().apply(Objects.requireNonNull(application));
  }

  void reached(long applied) {
    height = applied;
    highest = Math.max(highest, applied);
  }

  void applied(DecidedBlock block) {
    reached(block.height().value());
    run.history.height = Math.max(run.history.height, height);
    universe.trace.add(block.block().commitment().prefix());
    universe.log(() -> "node " + index + ": applies " + block.block());
  }

  /** Remembers an event for the report of a failure. */
  void note(String event) {
    events.add("%6d ms  %s".formatted(universe.time.nowNanos() / VirtualTime.MILLI, event));
    universe.log(() -> "node " + index + ": " + event);
  }

  void broke(Rule rule, long at, String details) {
    broke(rule, at, details, null);
  }

  void broke(Rule rule, long at, String details, @Nullable Throwable cause) {
    List<String> last = events.subList(Math.max(0, events.size() - EVENTS_SHOWN), events.size());
    run.fail(
        "%s was violated on node %d at height %d, seed %d:\n%sLast events of node %d:\n%s"
            .formatted(
                rule,
                index,
                at,
                run.seed,
                details.indent(2),
                index,
                String.join("\n", last).indent(2)),
        cause);
  }

  @Override
  public boolean leaves(ByteBuffer frame) {
    return true;
  }

  @Override
  public void left() {}
}
