/**
 * Deliberately defective replicas, used to test the checkers.
 *
 * <p>Threads: mutants are immutable values.
 */
@NullMarked
package io.hotshot4j.sim.mutant;

import org.jspecify.annotations.NullMarked;
