/**
 * Every behaviour of four members up to a view, one of them Byzantine, within one epoch or across
 * the boundary between two, by breadth-first search over the real {@link
 * io.hotshot4j.core.Replica}. {@code hotshot-impl/testing/explore/README.md} says what is explored
 * and why the reductions are sound; begin with {@link io.hotshot4j.explore.Explorer}.
 *
 * <p>Threads: an exploration belongs to one thread.
 */
@NullMarked
package io.hotshot4j.explore;

import org.jspecify.annotations.NullMarked;
