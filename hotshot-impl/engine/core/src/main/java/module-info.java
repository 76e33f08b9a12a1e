/**
 * The replica, a pure state machine without threads, clocks or I/O. Only the runtime and the
 * simulators use it.
 */
@SuppressWarnings("module") // The runtime and the simulators are compiled later.
module io.hotshot4j.core {
  requires static transitive org.jspecify;
  requires transitive io.hotshot4j.api;

  exports io.hotshot4j.core to
      io.hotshot4j.runtime,
      io.hotshot4j.runtimesim,
      io.hotshot4j.sim;
  exports io.hotshot4j.core.message to
      io.hotshot4j.runtime,
      io.hotshot4j.runtimesim,
      io.hotshot4j.sim;
  exports io.hotshot4j.core.pacemaker to
      io.hotshot4j.runtime,
      io.hotshot4j.runtimesim,
      io.hotshot4j.sim;
  exports io.hotshot4j.core.rules to
      io.hotshot4j.runtime,
      io.hotshot4j.runtimesim,
      io.hotshot4j.sim;
  exports io.hotshot4j.core.safety to
      io.hotshot4j.runtime,
      io.hotshot4j.runtimesim,
      io.hotshot4j.sim;
  exports io.hotshot4j.core.tree to
      io.hotshot4j.runtime,
      io.hotshot4j.runtimesim,
      io.hotshot4j.sim;
  exports io.hotshot4j.core.verify to
      io.hotshot4j.runtime,
      io.hotshot4j.runtimesim,
      io.hotshot4j.sim;
  exports io.hotshot4j.core.votes to
      io.hotshot4j.runtime,
      io.hotshot4j.runtimesim,
      io.hotshot4j.sim;
  exports io.hotshot4j.core.internal to
      io.hotshot4j.runtime,
      io.hotshot4j.sim;
}
