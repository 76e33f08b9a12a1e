/** Delivers finalized L1 blocks and messages from L1 to any HotShot application. */
@SuppressWarnings("module") // The digit is part of the name, not a version.
module io.hotshot4j.l1 {
  requires static transitive org.jspecify;
  requires transitive io.hotshot4j.api;
  requires transitive io.hotshot4j.ethereum;
  requires io.hotshot4j.support;
  requires java.net.http;
  requires org.bouncycastle.provider;
  requires org.slf4j;

  exports io.hotshot4j.l1;
  exports io.hotshot4j.l1.internal to
      io.hotshot4j.engine,
      io.hotshot4j.node,
      io.hotshot4j.rollup,
      io.hotshot4j.settlement,
      io.hotshot4j.spring,
      io.hotshot4j.state;
}
