/**
 * Invariant checkers. They observe everything that honest nodes do, know which members are
 * Byzantine, and throw a {@link io.hotshot4j.sim.kit.Violation} when an invariant is violated.
 *
 * <p>Threads: checkers belong to one simulation.
 */
@NullMarked
package io.hotshot4j.sim.check;

import org.jspecify.annotations.NullMarked;
