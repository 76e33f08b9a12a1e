/** A replicated state machine in one method, built on the public API of the engine. */
@SuppressWarnings("module") // The rollup and the simulator are built after this module.
module io.hotshot4j.state {
  requires static transitive org.jspecify;
  requires transitive io.hotshot4j.crypto;
  requires transitive io.hotshot4j.light;
  requires transitive io.hotshot4j.runtime;
  requires transitive java.sql;
  requires transitive io.hotshot4j.storage;
  requires io.hotshot4j.transport.memory;
  requires transitive io.hotshot4j.l1;
  requires io.hotshot4j.ethereum;
  requires io.hotshot4j.support;
  requires transitive io.hotshot4j.node;
  requires org.slf4j;

  exports io.hotshot4j.state;
  exports io.hotshot4j.state.machine;
  exports io.hotshot4j.state.receipt;
  exports io.hotshot4j.state.request;
  exports io.hotshot4j.state.typed;
  exports io.hotshot4j.state.internal.app to
      io.hotshot4j.runtimesim;
  exports io.hotshot4j.state.internal.bridge to
      io.hotshot4j.rollup;
  exports io.hotshot4j.state.internal.front to
      io.hotshot4j.runtimesim;
  exports io.hotshot4j.state.internal.wire to
      io.hotshot4j.runtimesim;
  exports io.hotshot4j.state.internal.store to
      io.hotshot4j.runtimesim;
}
