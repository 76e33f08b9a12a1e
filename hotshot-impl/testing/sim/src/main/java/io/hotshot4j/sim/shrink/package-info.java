/**
 * Minimizes a failing run, so that it is easier to debug.
 *
 * <p>Threads: a shrinker belongs to one thread.
 */
@NullMarked
package io.hotshot4j.sim.shrink;

import org.jspecify.annotations.NullMarked;
