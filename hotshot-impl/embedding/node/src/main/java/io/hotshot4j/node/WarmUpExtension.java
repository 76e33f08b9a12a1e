package io.hotshot4j.node;

import io.hotshot4j.api.HotShotNode;
import io.hotshot4j.support.internal.warmup.WarmUpWorkload;
import io.hotshot4j.transport.Transport;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * Runs a warm-up in a node's first run. This extension comes first, so it sees the unwrapped
 * transport.
 */
final class WarmUpExtension implements NodeExtension {
  private final WarmUpWorkload workload;
  private Class<?> transport = Transport.class;
  private volatile Optional<WarmUp> started = Optional.empty();

  /**
   * Uses the last of the extensions' workloads, which belongs to the highest layer, or the engine's
   * workload if there is none.
   */
  WarmUpExtension(List<WarmUpWorkload> offered) {
    workload = offered.isEmpty() ? new EngineWarmUpWorkload() : offered.get(offered.size() - 1);
  }

  @Override
  public Transport wrapTransport(NodeRun run, Transport bare) {
    transport = bare.getClass();
    // Registered this early so that it is closed after the engine, whose shutdown then does not
    // wait for the warm-up.
    run.own(() -> started.ifPresent(WarmUp::close));
    return bare;
  }

  @Override
  public void attach(NodeRun run, HotShotNode engine) {
    if (started.isEmpty()) {
      started =
          Optional.of(WarmUp.start(engine, transport, Path.of(run.home().orElseThrow()), workload));
    }
  }
}
