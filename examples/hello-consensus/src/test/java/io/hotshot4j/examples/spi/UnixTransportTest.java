package io.hotshot4j.examples.spi;

import io.hotshot4j.testkit.TransportTck;
import io.hotshot4j.transport.Transport;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;

class UnixTransportTest extends TransportTck {
  @TempDir private Path directory = Path.of(".");

  @Override
  protected Transport endpoint(int number) {
    return new UnixTransport(peer(number), directory, "node" + number);
  }
}
