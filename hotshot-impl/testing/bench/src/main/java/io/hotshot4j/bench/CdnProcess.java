package io.hotshot4j.bench;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.transport.cdn.CdnServer;

/** The CDN in a process of its own. Prints its port and ends when its standard input does. */
final class CdnProcess {
  private CdnProcess() {}

  /** The argument is the genesis in hexadecimal. */
  public static void main(String[] arguments) throws Exception {
    try (CdnServer server = Relay.serveCdn(Genesis.decode(Bytes.ofHex(arguments[0])))) {
      System.out.println(server.port());
      while (System.in.read() >= 0) {
        // Nothing is expected; the end is what counts.
      }
    }
  }
}
