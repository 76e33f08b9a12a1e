/** Ethereum's encodings, and the HTTP and L1 clients. */
@SuppressWarnings("module") // The modules named in the qualified exports are compiled later.
module io.hotshot4j.ethereum {
  requires static transitive org.jspecify;
  requires transitive io.hotshot4j.support;
  requires transitive java.net.http;
  requires org.bouncycastle.provider;
  requires org.slf4j;

  exports io.hotshot4j.ethereum;
  exports io.hotshot4j.ethereum.internal.http to
      io.hotshot4j.adaptor,
      io.hotshot4j.client,
      io.hotshot4j.engine,
      io.hotshot4j.l1,
      io.hotshot4j.program,
      io.hotshot4j.rollup,
      io.hotshot4j.runtimesim,
      io.hotshot4j.settlement,
      io.hotshot4j.spring;
  exports io.hotshot4j.ethereum.internal.l1 to
      io.hotshot4j.adaptor,
      io.hotshot4j.l1,
      io.hotshot4j.program,
      io.hotshot4j.rollup,
      io.hotshot4j.runtimesim,
      io.hotshot4j.settlement;
  exports io.hotshot4j.ethereum.internal.shared to
      io.hotshot4j.engine,
      io.hotshot4j.l1,
      io.hotshot4j.node,
      io.hotshot4j.program,
      io.hotshot4j.rollup,
      io.hotshot4j.settlement,
      io.hotshot4j.state;
  exports io.hotshot4j.ethereum.internal.types to
      io.hotshot4j.adaptor,
      io.hotshot4j.client,
      io.hotshot4j.engine,
      io.hotshot4j.l1,
      io.hotshot4j.node,
      io.hotshot4j.program,
      io.hotshot4j.rollup,
      io.hotshot4j.runtimesim,
      io.hotshot4j.server,
      io.hotshot4j.settlement,
      io.hotshot4j.state;
}
