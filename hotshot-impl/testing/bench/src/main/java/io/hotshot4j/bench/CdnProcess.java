package io.hotshot4j.bench;

import io.hotshot4j.api.types.Availability;
import io.hotshot4j.transport.cdn.CdnServer;

/** The CDN in a process of its own. Prints its port and ends when its standard input does. */
final class CdnProcess {
  private CdnProcess() {}

  /** Arguments: how many replicas, and how many of them keep payloads, or 0 for all. */
  public static void main(String[] arguments) throws Exception {
    Availability availability = new Availability(Integer.parseInt(arguments[1]));
    try (CdnServer server = Relay.serveCdn(Integer.parseInt(arguments[0]), availability)) {
      System.out.println(server.port());
      while (System.in.read() >= 0) {
        // Nothing is expected; the end is what counts.
      }
    }
  }
}
