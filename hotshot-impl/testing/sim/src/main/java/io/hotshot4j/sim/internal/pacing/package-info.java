/**
 * Chooses how the nodes of a simulation pace their blocks, and the time scale of its faults.
 *
 * <p>Threads: immutable.
 */
@NullMarked
package io.hotshot4j.sim.internal.pacing;

import org.jspecify.annotations.NullMarked;
