package io.hotshot4j.transport.cdn;

import io.hotshot4j.testkit.TransportTck;
import io.hotshot4j.transport.PeerId;
import io.hotshot4j.transport.Transport;
import org.junit.jupiter.api.Tag;

@Tag("slow")
class CdnTlsTransportTckTest extends TransportTck {
  private final TckNetwork network = new TckNetwork(server -> server.key(TestServer.KEY));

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
