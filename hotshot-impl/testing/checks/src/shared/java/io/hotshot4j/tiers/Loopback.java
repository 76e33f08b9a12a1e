package io.hotshot4j.tiers;

import java.io.IOException;
import java.net.BindException;
import java.net.InetSocketAddress;
import java.net.Socket;
import org.junit.jupiter.api.Assumptions;

/** Linux has all of 127.0.0.0/8 as loopback addresses, and macOS only 127.0.0.1. */
public final class Loopback {
  private Loopback() {}

  /** Skips the calling test on a host that has only 127.0.0.1. */
  public static void assumeSecondAddress() throws IOException {
    try (Socket socket = new Socket()) {
      socket.bind(new InetSocketAddress("127.0.0.2", 0));
    } catch (BindException _) {
      Assumptions.abort("the host does not support a second loopback address");
    }
  }
}
