/** Consensus storage in files, which survives power loss, and in memory. */
// The simulator module, the target of the qualified export, is compiled after this one.
@SuppressWarnings("module")
module io.hotshot4j.storage {
  requires static transitive org.jspecify;
  requires transitive io.hotshot4j.api;
  requires io.hotshot4j.support;
  requires org.slf4j;

  exports io.hotshot4j.storage;

  // The simulator runs this storage on a simulated disk.
  exports io.hotshot4j.storage.internal to
      io.hotshot4j.runtimesim;
  exports io.hotshot4j.storage.internal.shared to
      io.hotshot4j.node,
      io.hotshot4j.program;
}
