package io.hotshot4j.node;

import io.hotshot4j.api.HotShotNode;
import io.hotshot4j.support.internal.warmup.Workload;
import io.hotshot4j.transport.Transport;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * Runs a warm-up in a node's first run. It is the first extension, and so sees the bare transport.
 */
final class WarmUpExtension implements NodeExtension {
  private final Workload workload;
  private Class<?> transport = Transport.class;
  private volatile Optional<WarmUp> started = Optional.empty();

  /** Takes the extensions' workloads. The last one is that of the highest layer. */
  WarmUpExtension(List<Workload> offered) {
    workload = offered.isEmpty() ? new EngineWorkload() : offered.get(offered.size() - 1);
  }

  @Override
  public Transport wrapTransport(NodeRun run, Transport bare) {
    transport = bare.getClass();
    // Owned this early, so that the engine closes first and does not wait for it.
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
