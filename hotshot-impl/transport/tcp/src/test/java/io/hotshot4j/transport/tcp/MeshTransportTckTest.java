package io.hotshot4j.transport.tcp;

import io.hotshot4j.testkit.TransportTck;
import io.hotshot4j.transport.PeerId;
import io.hotshot4j.transport.Transport;

class MeshTransportTckTest extends TransportTck {
  private final Networks network = new Networks(10);

  @Override
  protected Transport endpoint(int number) {
    return network.mesh(number);
  }

  @Override
  protected PeerId peer(int number) {
    return Networks.peer(number);
  }

  @Override
  protected boolean followsBlockLimit() {
    return true;
  }

  @Override
  protected boolean changesTopics() {
    return true;
  }

  @Override
  protected void closeNetwork() {
    network.close();
  }
}
