package io.hotshot4j.node;

import io.hotshot4j.api.HotShotNode;
import io.hotshot4j.support.internal.warmup.WarmUpWorkload;
import io.hotshot4j.transport.Transport;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * Runs a JIT warm-up when a node first starts its engine. This extension comes first, so it sees
 * the unwrapped transport.
 */
final class WarmUpOnStartExtension implements NodeExtension {
  private final WarmUpWorkload workload;
  private Class<?> transport = Transport.class;
  private volatile Optional<WarmUp> started = Optional.empty();

  /**
   * Creates the extension with the last of the warm-up workloads that other extensions supply,
   * which is that of the highest-level API in use. If there is none, it warms up only the engine.
   */
  WarmUpOnStartExtension(List<WarmUpWorkload> offered) {
    workload = offered.isEmpty() ? new EngineWarmUpWorkload() : offered.getLast();
  }

  @Override
  public Transport wrapTransport(NodeRun run, Transport bare) {
    transport = bare.getClass();
    // Registers the warm-up for closing before the engine exists. Resources close in reverse order,
    // so it is closed after the engine, whose shutdown then does not wait for the warm-up.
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
