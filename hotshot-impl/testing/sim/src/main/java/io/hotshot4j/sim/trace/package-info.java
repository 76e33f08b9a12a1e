/**
 * The events of a run, as a digest for comparing runs and as readable text.
 *
 * <p>Threads: a trace belongs to one simulation.
 */
@NullMarked
package io.hotshot4j.sim.trace;

import org.jspecify.annotations.NullMarked;
