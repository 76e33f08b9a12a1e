/** Runs a node: its builder, threads, wire format and transaction pool. */
// The simulator module, a target of the qualified exports, is compiled after this one.
@SuppressWarnings("module")
module io.hotshot4j.runtime {
  requires static transitive org.jspecify;
  requires transitive io.hotshot4j.api;
  requires io.hotshot4j.core;
  requires io.hotshot4j.support;
  requires io.hotshot4j.vid;
  requires org.slf4j;
  requires static jdk.jfr;

  // The published jar bundles its own copy of protobuf, which needs java.logging and
  // jdk.unsupported.
  requires static com.google.protobuf;
  requires java.logging;
  requires jdk.unsupported;

  exports io.hotshot4j.runtime;

  // The simulator runs nodes in virtual time.
  exports io.hotshot4j.runtime.internal to
      io.hotshot4j.runtimesim;
  exports io.hotshot4j.runtime.internal.context to
      io.hotshot4j.runtimesim;
  exports io.hotshot4j.runtime.internal.epoch to
      io.hotshot4j.runtimesim;
  exports io.hotshot4j.runtime.internal.lane to
      io.hotshot4j.runtimesim;
  exports io.hotshot4j.runtime.internal.pruning to
      io.hotshot4j.runtimesim;
  exports io.hotshot4j.runtime.internal.shared to
      io.hotshot4j.node,
      io.hotshot4j.program,
      io.hotshot4j.query,
      io.hotshot4j.settlement;
}
