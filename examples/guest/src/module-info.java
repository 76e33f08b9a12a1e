/** An application that uses its own versions of protobuf and Netty. */
module guest {
  requires com.google.protobuf;
  requires io.hotshot4j;
  requires io.hotshot4j.adaptor;
  requires io.hotshot4j.engine;
  requires io.hotshot4j.rollup;
  requires io.hotshot4j.settlement;
  requires io.hotshot4j.transport.cdn;
  requires io.hotshot4j.transport.tcp;
  requires io.netty.common;
  requires io.netty.transport;
}
