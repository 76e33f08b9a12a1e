/** Connection code shared by the TCP transports. It has no public API. */
// The modules named in the qualified export are compiled after this one.
@SuppressWarnings("module")
module io.hotshot4j.transport.netty {
  requires static transitive org.jspecify;
  requires io.hotshot4j.api;
  requires io.netty.buffer;
  requires io.netty.common;
  requires io.netty.transport;

  // The published jar contains Netty and has its own descriptor, in pom.xml.
  exports io.hotshot4j.transport.netty.internal to
      io.hotshot4j.transport.cdn,
      io.hotshot4j.transport.tcp;
  exports io.hotshot4j.transport.netty.internal.tls to
      io.hotshot4j.transport.cdn,
      io.hotshot4j.transport.tcp;
}
