/**
 * The simulated network, which can drop, delay, duplicate and reorder messages.
 *
 * <p>Threads: a network belongs to one simulation.
 */
@NullMarked
package io.hotshot4j.sim.net;

import org.jspecify.annotations.NullMarked;
