package io.hotshot4j.sim.world;

import io.hotshot4j.core.message.Message;
import io.hotshot4j.sim.net.SimNetwork;

/** Sends a node's outgoing messages. An honest node's sender does not alter them. */
public interface Mouth {
  /** Sends a message to all other nodes. */
  void broadcast(Message message);

  /** Sends a message to one node. */
  void send(int to, Message message);

  /** Returns the sender of an honest node. */
  static Mouth open(SimNetwork network, int node) {
    return new Mouth() {
      @Override
      public void broadcast(Message message) {
        network.broadcast(node, message);
      }

      @Override
      public void send(int to, Message message) {
        network.send(node, to, message);
      }
    };
  }
}
