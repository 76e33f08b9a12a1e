/**
 * Not meant for embedders: the replica, a pure state machine without threads, clocks or I/O. The
 * runtime and the simulator use it. Its exported types stay compatible, and new ones are internal.
 */
@SuppressWarnings("module") // The runtime and the simulator are compiled later.
module io.hotshot4j.core {
  requires static transitive org.jspecify;
  requires transitive io.hotshot4j.api;

  exports io.hotshot4j.core;
  exports io.hotshot4j.core.message;
  exports io.hotshot4j.core.pacemaker;
  exports io.hotshot4j.core.rules;
  exports io.hotshot4j.core.safety;
  exports io.hotshot4j.core.tree;
  exports io.hotshot4j.core.verify;
  exports io.hotshot4j.core.votes;
  exports io.hotshot4j.core.internal to
      io.hotshot4j.runtime,
      io.hotshot4j.sim;
}
