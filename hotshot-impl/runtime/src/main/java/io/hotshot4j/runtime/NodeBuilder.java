package io.hotshot4j.runtime;

import io.hotshot4j.api.HotShotNode;
import io.hotshot4j.api.NodeOptions;
import io.hotshot4j.api.app.Application;
import io.hotshot4j.api.crypto.CryptoSuite;
import io.hotshot4j.api.storage.ConsensusStorage;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.runtime.internal.NodeComponents;
import io.hotshot4j.runtime.internal.NodeRuntime;
import io.hotshot4j.runtime.internal.lane.SystemScheduling;
import io.hotshot4j.transport.Transport;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Collects the parts of a node. Not thread-safe; good for one node. */
public final class NodeBuilder {
  /** The most that {@link #spinWait} takes. */
  public static final Duration LONGEST_SPIN_WAIT = Duration.ofMillis(10);

  private final Genesis genesis;
  private @Nullable CryptoSuite crypto;
  private @Nullable Transport transport;
  private @Nullable ConsensusStorage storage;
  private @Nullable Application application;
  private NodeOptions options = NodeOptions.defaults();
  private Duration spinWait = Duration.ZERO;
  private boolean started;

  NodeBuilder(Genesis genesis) {
    this.genesis = genesis;
  }

  /** Signs as this node and verifies everybody; the same suite on every member. Needed. */
  public NodeBuilder crypto(CryptoSuite suite) {
    crypto = suite;
    return this;
  }

  /** Moves frames; not started yet. The node starts it and closes it. Needed. */
  public NodeBuilder transport(Transport frames) {
    transport = frames;
    return this;
  }

  /** Remembers; not recovered yet. The node recovers it and closes it. Needed. */
  public NodeBuilder storage(ConsensusStorage memory) {
    storage = memory;
    return this;
  }

  /** The replicated state machine. Needed. */
  public NodeBuilder application(Application stateMachine) {
    application = stateMachine;
    return this;
  }

  /** The node's own settings; {@link NodeOptions#defaults} unless given. */
  public NodeBuilder options(NodeOptions settings) {
    options = Objects.requireNonNull(settings, "options");
    return this;
  }

  /**
   * How long the replica's thread stays awake for the next message before it parks; zero unless
   * given. It trades processor time for latency, most of all in a virtual machine: up to one
   * processor is busy for as long as messages follow each other within this time. The thread gives
   * way to others meanwhile. It begins to spin after several such waits in a row and stops after
   * one or two longer ones, so an idle network costs nothing.
   *
   * @param limit from zero to {@link #LONGEST_SPIN_WAIT}
   */
  public NodeBuilder spinWait(Duration limit) {
    if (limit.isNegative() || limit.compareTo(LONGEST_SPIN_WAIT) > 0) {
      throw new IllegalArgumentException(
          "spin wait is " + limit + ", not 0 to " + LONGEST_SPIN_WAIT.toMillis() + " ms");
    }
    spinWait = limit;
    return this;
  }

  /**
   * Starts the node; returns once it has recovered, the application has caught up with its storage
   * and the transport listens. If that fails, transport and storage are closed and no thread is
   * left.
   *
   * @throws IllegalStateException if parts are missing, the message lists them all, or if this
   *     builder has started a node before
   * @throws io.hotshot4j.api.HotShotException if the node cannot start with these parts
   */
  public HotShotNode start() {
    CryptoSuite suite = crypto;
    Transport frames = transport;
    ConsensusStorage memory = storage;
    Application stateMachine = application;
    if (suite == null || frames == null || memory == null || stateMachine == null) {
      throw new IllegalStateException(
          "A node needs all of its parts, and these are missing: " + missing());
    }
    if (started) {
      throw new IllegalStateException(
          "This builder has started a node already: every node needs a builder and parts of its"
              + " own");
    }
    started = true;
    String name = suite.signer().publicKey().toPeerId().toString();
    return NodeRuntime.start(
        new NodeComponents(genesis, suite, frames, memory, stateMachine, options),
        new SystemScheduling(name, spinWait));
  }

  private String missing() {
    List<String> missing = new ArrayList<>();
    if (crypto == null) {
      missing.add("crypto");
    }
    if (transport == null) {
      missing.add("transport");
    }
    if (storage == null) {
      missing.add("storage");
    }
    if (application == null) {
      missing.add("application");
    }
    return String.join(", ", missing);
  }
}
