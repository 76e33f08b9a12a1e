/**
 * Runs real replicas in rounds, without a queue of timed events. In each round a script defines the
 * connectivity, all deliverable messages arrive, and seats that are still in the round's view time
 * out. This is fast enough to enumerate every scenario of a small network.
 *
 * <p>Threads: a run belongs to one thread; any number of runs may proceed at once.
 */
@NullMarked
package io.hotshot4j.sim.rounds;

import org.jspecify.annotations.NullMarked;
