/** The interface for transports, which carry opaque frames between peers. */
module io.hotshot4j.transport {
  requires static transitive org.jspecify;

  exports io.hotshot4j.transport;
}
