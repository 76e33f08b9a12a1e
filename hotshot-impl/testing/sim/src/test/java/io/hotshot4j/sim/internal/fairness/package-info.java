/** Tests of the simulation of censoring members, and the program behind {@code sim/run}. */
@NullMarked
package io.hotshot4j.sim.internal.fairness;

import org.jspecify.annotations.NullMarked;
