/** Runs a replicated state machine as a rollup on Ethereum. */
module io.hotshot4j.rollup {
  requires static transitive org.jspecify;
  requires transitive io.hotshot4j.settlement;
  requires transitive io.hotshot4j.state;
  requires transitive io.hotshot4j.transport.tcp;
  requires io.hotshot4j.support;
  requires org.slf4j;
  requires java.net.http;

  exports io.hotshot4j.rollup;
}
