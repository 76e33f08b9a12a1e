package io.hotshot4j.transport.nats;

import io.hotshot4j.testkit.TransportLifecycleTck;
import io.hotshot4j.transport.PeerId;
import io.hotshot4j.transport.Transport;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.RegisterExtension;

@Tag("slow")
class NatsLifecycleTckTest extends TransportLifecycleTck {
  @RegisterExtension static final TckNetwork NETWORK = new TckNetwork();

  @Override
  protected Transport endpoint(int number) {
    return NETWORK.endpoint(number);
  }

  @Override
  protected PeerId peer(int number) {
    return Nodes.peer(number);
  }
}
