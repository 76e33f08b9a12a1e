/** Direct connections between members over TLS, with an optional fallback transport. */
module io.hotshot4j.transport.tcp {
  requires static transitive org.jspecify;
  requires transitive io.hotshot4j.api;
  requires io.hotshot4j.transport.netty;
  requires io.hotshot4j.vid;
  requires io.hotshot4j.support;
  requires org.slf4j;

  // The published jar uses the copy in io.hotshot4j.transport.netty instead.
  requires static io.netty.buffer;
  requires static io.netty.common;
  requires static io.netty.transport;

  exports io.hotshot4j.transport.tcp;
}
