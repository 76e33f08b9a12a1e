package io.hotshot4j.settlement.internal.signing;

import io.hotshot4j.transport.PeerId;

/** Sends {@link Message}s to other nodes, without a guarantee of delivery. Thread-safe. */
interface Peers {
  void send(PeerId to, Message message);

  void broadcast(Message message);
}
