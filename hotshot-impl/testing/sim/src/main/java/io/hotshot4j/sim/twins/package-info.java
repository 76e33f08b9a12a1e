/**
 * Twins (Bano et al., 2020) produces Byzantine behavior from honest code. A member runs as two
 * instances with one key, and a scenario sets the leader and the connectivity of each view. Each
 * twin proposes, votes and times out as if the other did not exist.
 *
 * <p>Threads: scenarios are values; a run belongs to one thread.
 */
@NullMarked
package io.hotshot4j.sim.twins;

import org.jspecify.annotations.NullMarked;
