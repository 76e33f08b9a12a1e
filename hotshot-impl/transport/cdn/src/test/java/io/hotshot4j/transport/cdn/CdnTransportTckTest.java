package io.hotshot4j.transport.cdn;

import io.hotshot4j.testkit.TransportTck;
import io.hotshot4j.transport.PeerId;
import io.hotshot4j.transport.Transport;

class CdnTransportTckTest extends TransportTck {
  private final TckNetwork network = new TckNetwork(plain -> plain);

  @Override
  protected Transport endpoint(int number) {
    return network.endpoint(number);
  }

  @Override
  protected PeerId peer(int number) {
    return Node.peer(number);
  }

  @Override
  protected boolean followsBlockLimit() {
    return true;
  }

  @Override
  protected void raiseBlockLimit(Transport transport, int maxBlockBytes) {
    network.raise(transport, maxBlockBytes);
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
