package io.hotshot4j.transport.tcp;

import io.hotshot4j.testkit.TransportLifecycleTck;
import io.hotshot4j.transport.PeerId;
import io.hotshot4j.transport.Transport;

class MeshLifecycleTckTest extends TransportLifecycleTck {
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
  protected void closeNetwork() {
    network.close();
  }
}
