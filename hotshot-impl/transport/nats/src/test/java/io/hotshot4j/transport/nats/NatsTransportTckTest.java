package io.hotshot4j.transport.nats;

import io.hotshot4j.testkit.TransportTck;
import io.hotshot4j.transport.PeerId;
import io.hotshot4j.transport.Transport;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.RegisterExtension;

@Tag("slow")
class NatsTransportTckTest extends TransportTck {
  @RegisterExtension static final TckNetwork NETWORK = new TckNetwork();

  @Override
  protected Transport endpoint(int number) {
    return NETWORK.endpoint(number);
  }

  @Override
  protected PeerId peer(int number) {
    return Nodes.peer(number);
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
  protected boolean keepsOrder() {
    return true;
  }
}
