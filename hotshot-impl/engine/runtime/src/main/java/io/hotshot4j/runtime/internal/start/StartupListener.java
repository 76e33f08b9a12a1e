package io.hotshot4j.runtime.internal.start;

import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.runtime.internal.context.NodeContext;
import io.hotshot4j.transport.InboundHandler;
import io.hotshot4j.transport.Topic;
import java.util.Set;
import java.util.function.BooleanSupplier;

/**
 * Directs the transport's frames, first to the steps of a start that need the peers, and then to
 * the running node. It starts the transport when that is first needed.
 */
public final class StartupListener {
  private final NodeContext node;
  private final StartupLoop loop;
  private final TransportStart transport;
  private final BooleanSupplier hasChain;
  private boolean listening;
  private Set<Topic> topics = Set.of();

  StartupListener(NodeContext node, StartupLoop loop, BooleanSupplier hasChain) {
    this.node = node;
    this.loop = loop;
    this.transport = new TransportStart(node);
    this.hasChain = hasChain;
  }

  /**
   * Starts the transport with the startup loop as its handler, before the replica exists, unless
   * that has been done.
   *
   * @param mayGoOn whether startup may continue before the transport has connected
   */
  void listenEarly(boolean mayGoOn) {
    if (!listening) {
      startTransport(loop, mayGoOn);
      loop.start();
      listening = true;
    } else if (!mayGoOn) {
      transport.await();
    }
  }

  /**
   * Asks the peers whether the current epoch has ended, and stores the proofs of ended epochs that
   * they send.
   *
   * @return whether a peer has shown a valid quorum certificate, which proves that the network is
   *     not new
   */
  boolean inquire() {
    listenEarly(false); // Silence counts as an answer only once the transport has started.
    EpochEndPoll epochEndPoll = new EpochEndPoll(node);
    loop.add(epochEndPoll);
    epochEndPoll.settle(loop);
    loop.remove(epochEndPoll);
    return epochEndPoll.sawCertificate();
  }

  /**
   * Directs all further frames to the running node's handler, starting the transport if necessary.
   * A node that has a chain does not wait for the transport to reach its server, unless the node is
   * a quorum by itself: only the server can detect that another process uses the same key.
   */
  public void listen(InboundHandler frames) {
    boolean isAlone =
        decidesAlone(node.epochs().current().epoch()) || decidesAlone(node.epochs().latest());
    if (listening) {
      listenEarly(!isAlone);
      loop.open(frames);
      subscribe();
    } else {
      startTransport(frames, hasChain.getAsBoolean() && !isAlone);
    }
  }

  private boolean decidesAlone(Epoch epoch) {
    return SecondBootstrapDetector.decidesAlone(
        node.components(), node.epochs().parts(epoch).membership());
  }

  /**
   * Updates the transport's topic subscriptions if the replica's current epoch needs different
   * topics.
   */
  public void subscribe() {
    if (!topics.equals(node.topics())) {
      topics = node.topics();
      node.components().transport().subscribe(topics);
    }
  }

  private void startTransport(InboundHandler handler, boolean mayGoOn) {
    topics = node.topics();
    transport.begin(topics, handler);
    if (mayGoOn) {
      transport.awaitBriefly();
    } else {
      transport.await();
    }
  }
}
