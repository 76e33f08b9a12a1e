package io.hotshot4j.node;

import io.hotshot4j.api.HotShotNode;
import io.hotshot4j.api.NodeOptions;
import io.hotshot4j.api.app.Application;
import io.hotshot4j.api.storage.ConsensusStorage;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.l1.L1Follower;
import io.hotshot4j.node.internal.L1StartupTimeBudget;
import io.hotshot4j.transport.Transport;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Adds a service to one node, such as changes of members or posting states to L1.
 *
 * <p>For each {@linkplain NodeRun run} (the lifetime of one engine, which the node may replace),
 * the node calls the methods from {@link #wrapStorage} to {@link #attach} in the order in which
 * they are declared. The calls for two runs never overlap. The extension that was added first wraps
 * first. An exception stops the node.
 */
public interface NodeExtension {
  /**
   * Returns an extension that starts the follower, which reads messages from an inbox contract on
   * L1, with each engine. The application gets the follower from {@link NodeRun#l1Source}, and must
   * tell it how far the chain has read the inbox: in {@code onStart}, or in {@code attach} of a
   * {@code ManagedApplication}. Both precede the follower's check of the inbox, whatever the order
   * of the extensions.
   */
  static NodeExtension following(L1Follower follower) {
    return new NodeExtension() {
      @Override
      public <T> Optional<T> find(Class<T> type) {
        return Stream.of(this, follower).filter(type::isInstance).map(type::cast).findFirst();
      }

      @Override
      public Transport wrapTransport(NodeRun run, Transport transport) {
        return follower.wrap(transport);
      }

      @Override
      public void attach(NodeRun run, HotShotNode engine) {
        try {
          Duration wait =
              L1StartupTimeBudget.limit(
                  run.find(L1StartupTimeBudget.class), Duration.ofSeconds(10));
          run.own(follower.start(engine, run.crypto(), wait));
        } catch (IllegalStateException e) {
          throw new NodeException(String.valueOf(e.getMessage()), e);
        }
      }
    };
  }

  /**
   * Called once when the node starts, before it creates its first transport and engine. The
   * extension may add further extensions, which come after all others, and resources to close.
   */
  default void prepare(Node.Builder node) {}

  /**
   * Returns this extension, or a component that it shares with other extensions, if it is an
   * instance of the given type.
   */
  default <T> Optional<T> find(Class<T> type) {
    return Optional.of(this).filter(type::isInstance).map(type::cast);
  }

  /**
   * Returns the data that this node announces to a CDN server (relay) that builds a new network's
   * genesis from the nodes that connect, or empty bytes. It may be called before the genesis is
   * known. The node uses the first extension's result that is not empty.
   */
  default Bytes memberData(NodeRun run) {
    return Bytes.EMPTY;
  }

  /** Returns the storage for the engine. Closing it must close the given one. */
  default ConsensusStorage wrapStorage(NodeRun run, ConsensusStorage storage) {
    return storage;
  }

  /** Returns the transport for the engine. Closing it must close the given one. */
  default Transport wrapTransport(NodeRun run, Transport transport) {
    return transport;
  }

  /** Returns the application for the engine. */
  default Application wrapApplication(NodeRun run, Application application) {
    return application;
  }

  /**
   * Returns whether this extension keeps state that it derives from every block; false by default.
   * If true, the node refuses to skip ahead to the height of a {@link
   * io.hotshot4j.api.app.DurableApplication}'s database. It also refuses if {@link
   * #wrapApplication} returns a wrapper that is not a {@code DurableApplication}.
   */
  default boolean keepsChainState() {
    return false;
  }

  /** Returns the options for the engine. */
  default NodeOptions options(NodeRun run, NodeOptions options) {
    return options;
  }

  /** Receives the engine right after its start. It may have called the application already. */
  default void attach(NodeRun run, HotShotNode engine) {}

  /**
   * Called before the node closes its engine and transport because the disk is full, another
   * process has the key, or the engine {@linkplain NodeRun#restart restarts}.
   */
  default void onLeave(String reason) {}

  /**
   * Called when the engine fails, also during its start, before the node reports that. The run's
   * other resources are still open. It must not throw.
   */
  default void onEngineFailure(Throwable cause) {}

  /**
   * Frees disk space, after the node has left the network because its disk is full. The consensus
   * storage is closed meanwhile. After a failure, the node calls this again about every 10 seconds.
   */
  default void reclaim() throws IOException {}

  /**
   * Called when the node returns to the network after {@link #onLeave}, before it creates its new
   * transport and engine.
   */
  default void onReturn() {}
}
