package io.hotshot4j.state;

import io.hotshot4j.api.HotShotException;
import io.hotshot4j.api.HotShotNode;
import io.hotshot4j.api.storage.StateBackend;
import io.hotshot4j.node.NodeExtension;
import io.hotshot4j.node.NodeRun;
import io.hotshot4j.node.members.Members;
import io.hotshot4j.state.internal.app.StateApplication;
import io.hotshot4j.state.internal.front.Frontend;
import io.hotshot4j.state.internal.front.Setting;
import io.hotshot4j.state.internal.front.SystemScheduler;
import io.hotshot4j.state.machine.StateMachine;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Gives each run of a node its own application and frontend, on the same backend. */
final class StateRuns<R> implements NodeExtension {
  /** The parts of a run that has started. They refuse calls once it has ended. */
  record Started<R>(StateApplication<R> application, Frontend<R> frontend) {}

  private record Opened<R>(
      StateApplication<R> application, SystemScheduler scheduler, Duration lifetime) {}

  /** The extension with which the application shares its part of headers. */
  volatile Optional<Members> members = Optional.empty();

  private volatile @Nullable Opened<R> opened;
  private volatile @Nullable Started<R> started;

  void open(
      NodeRun run,
      StateMachine<R> machine,
      StateBackend backend,
      long cacheBytes,
      Duration lifetime) {
    if (run.genesis().availability().isDispersed()) {
      throw new HotShotException(
          "The genesis has a DA committee, but a state machine needs every payload on every node."
              + " Remove 'daCommittee' from the genesis, or implement DispersedApplication");
    }
    StateApplication<R> application =
        new StateApplication<>(
            machine, backend, run.genesis(), run.crypto(), cacheBytes, System::nanoTime);
    run.own(application::close);
    members.ifPresent(sharing -> application.readHeadersWith(sharing::applicationData));
    opened = new Opened<>(application, run.own(new SystemScheduler(run.id().toString())), lifetime);
    // After the engine is closed, and while the scheduler can still fail the pending calls.
    run.own(
        () -> Optional.ofNullable(started).ifPresent(it -> it.frontend().stop(Optional.empty())));
  }

  StateApplication<R> application() {
    return Objects.requireNonNull(opened).application();
  }

  @Override
  public void attach(NodeRun run, HotShotNode engine) {
    Opened<R> parts = Objects.requireNonNull(opened);
    Setting<R> setting =
        new Setting<>(
            run.genesis(),
            run.crypto().signer(),
            parts.application(),
            engine,
            parts.scheduler(),
            parts.lifetime(),
            run.options().pool());
    started = new Started<>(parts.application(), Frontend.start(setting));
  }

  Started<R> latest() {
    return Objects.requireNonNull(started);
  }
}
