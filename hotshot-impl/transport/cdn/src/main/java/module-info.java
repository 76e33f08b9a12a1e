/** Relay server and client over TCP. */
module io.hotshot4j.transport.cdn {
  requires static transitive org.jspecify;
  requires transitive io.hotshot4j.api;
  requires org.slf4j;

  // The published jar has a copy of its own, which needs these two.
  requires static io.netty.buffer;
  requires static io.netty.common;
  requires static io.netty.transport;
  requires java.logging;
  requires jdk.unsupported;

  exports io.hotshot4j.transport.cdn;
}
