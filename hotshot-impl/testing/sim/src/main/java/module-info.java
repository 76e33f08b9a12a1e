/** Seeded simulation of networks of real replicas in virtual time. */
@SuppressWarnings("module") // The simulator of whole nodes is compiled later.
module io.hotshot4j.sim {
  requires static transitive org.jspecify;
  requires transitive io.hotshot4j.core;

  exports io.hotshot4j.sim to
      io.hotshot4j.runtimesim;
  exports io.hotshot4j.sim.adversary to
      io.hotshot4j.runtimesim;
  exports io.hotshot4j.sim.check to
      io.hotshot4j.runtimesim;
  exports io.hotshot4j.sim.disk to
      io.hotshot4j.runtimesim;
  exports io.hotshot4j.sim.kit to
      io.hotshot4j.runtimesim;
  exports io.hotshot4j.sim.mutant to
      io.hotshot4j.runtimesim;
  exports io.hotshot4j.sim.net to
      io.hotshot4j.runtimesim;
  exports io.hotshot4j.sim.plan to
      io.hotshot4j.runtimesim;
  exports io.hotshot4j.sim.rounds to
      io.hotshot4j.runtimesim;
  exports io.hotshot4j.sim.shrink to
      io.hotshot4j.runtimesim;
  exports io.hotshot4j.sim.trace to
      io.hotshot4j.runtimesim;
  exports io.hotshot4j.sim.twins to
      io.hotshot4j.runtimesim;
  exports io.hotshot4j.sim.world to
      io.hotshot4j.runtimesim;
  exports io.hotshot4j.sim.internal.pacing to
      io.hotshot4j.runtimesim;
}
