/**
 * The building blocks of every simulation: a virtual clock, seeded randomness, cheap signatures,
 * and the exception that checkers throw.
 *
 * <p>Threads: simulations share none of these objects.
 */
@NullMarked
package io.hotshot4j.sim.kit;

import org.jspecify.annotations.NullMarked;
