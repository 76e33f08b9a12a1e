/**
 * Runs a network of real replicas in one thread, with virtual time, an unreliable network, disks
 * that lose unsynced writes, Byzantine members, and invariant checkers. A seed always produces the
 * same run. Start with {@link io.hotshot4j.sim.Simulation}.
 *
 * <p>Threads: a simulation belongs to one thread; any number of simulations may run at once.
 */
@NullMarked
package io.hotshot4j.sim;

import org.jspecify.annotations.NullMarked;
