/** Settles a network's decisions on Ethereum. */
@SuppressWarnings("module") // The rollup and the adaptor are built after this module.
module io.hotshot4j.settlement {
  requires static transitive org.jspecify;
  requires transitive io.hotshot4j.node;
  requires io.hotshot4j.light;
  requires io.hotshot4j.support;
  requires java.net.http;
  requires org.bouncycastle.provider;
  requires org.slf4j;

  exports io.hotshot4j.settlement;
  exports io.hotshot4j.settlement.types;
  exports io.hotshot4j.settlement.internal.l1 to
      io.hotshot4j.rollup,
      io.hotshot4j.runtimesim;
  exports io.hotshot4j.settlement.internal.shared to
      io.hotshot4j.adaptor;
}
