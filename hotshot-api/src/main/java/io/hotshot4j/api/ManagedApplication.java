package io.hotshot4j.api;

import io.hotshot4j.api.app.Application;
import io.hotshot4j.transport.PeerId;
import io.hotshot4j.transport.Transport;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.NullUnmarked;

/**
 * An application that needs its engine and has resources of its own. If the application factory of
 * hotshot-node's {@code Node} returns one, the node calls these methods, also when extensions wrap
 * it. With a bare engine, the caller does.
 */
public interface ManagedApplication extends Application, AutoCloseable {
  /** Returns the timing that the engine must use in place of the configured one. */
  default Timing timing(Timing configured) {
    return configured;
  }

  /**
   * Returns the transport that the engine must use, for an application with frames of its own.
   * Closing it must close the given one.
   *
   * @param self this node's address
   */
  default Transport wrapTransport(PeerId self, Transport transport) {
    return transport;
  }

  /** Receives the engine right after its start. Must not block. */
  void attach(HotShotNode engine);

  /** Returns a stage that fails if the node must stop. */
  @NullUnmarked
  CompletionStage<Void> failure();

  /** Called after the engine has been closed, or has failed to start. */
  @Override
  void close();
}
