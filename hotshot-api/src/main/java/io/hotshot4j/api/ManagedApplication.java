package io.hotshot4j.api;

import io.hotshot4j.api.app.Application;
import io.hotshot4j.transport.PeerId;
import io.hotshot4j.transport.Transport;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.NullUnmarked;

/**
 * An application that needs a reference to the {@code HotShotNode} (the engine) that runs it, and
 * has resources to close. If the application factory of hotshot-node's {@code Node} returns one,
 * the node calls these methods, also when extensions wrap it. Code that starts an engine without
 * {@code Node} must call them itself.
 */
public interface ManagedApplication extends Application, AutoCloseable {
  /** Returns the timing that the engine must use in place of the configured one. */
  default Timing timing(Timing configured) {
    return configured;
  }

  /**
   * Returns the transport that the engine must use, for an application that sends network messages
   * of its own. Closing the result must close the given one.
   *
   * @param self this node's address
   */
  default Transport wrapTransport(PeerId self, Transport transport) {
    return transport;
  }

  /**
   * Returns what to correct in the genesis before this member may bootstrap a network on it, or
   * empty. A network that exists is joined anyway. See {@code NodeBuilder.checkBootstrap}.
   */
  default Optional<String> objectionToBootstrap() {
    return Optional.empty();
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
