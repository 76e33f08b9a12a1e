/**
 * The parameters that a seed generates: the scenario, the enabled kinds of faults, and their
 * intensities.
 *
 * <p>Threads: configurations are values; plans belong to one simulation.
 */
@NullMarked
package io.hotshot4j.sim.plan;

import org.jspecify.annotations.NullMarked;
