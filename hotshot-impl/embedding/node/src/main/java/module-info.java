/** A complete node for any application, built on the public API of the engine. */
@SuppressWarnings("module") // The modules that the internal package is exported to are built later.
module io.hotshot4j.node {
  requires static transitive org.jspecify;
  requires transitive io.hotshot4j.crypto;
  requires transitive io.hotshot4j.runtime;
  requires transitive io.hotshot4j.storage;
  requires io.hotshot4j.light;
  requires transitive io.hotshot4j.l1;
  requires io.hotshot4j.ethereum;
  requires io.hotshot4j.support;
  requires io.hotshot4j.transport.memory;
  requires static io.hotshot4j.transport.cdn;
  requires static io.hotshot4j.transport.tcp;
  requires io.hotshot4j.vid;
  requires java.sql;
  requires org.bouncycastle.provider;
  requires org.slf4j;

  exports io.hotshot4j.node;
  exports io.hotshot4j.node.members;
  exports io.hotshot4j.node.chain;
  exports io.hotshot4j.node.internal to
      io.hotshot4j.runtimesim,
      io.hotshot4j.settlement;
}
