/**
 * How traffic grows with the number of members: whole nodes in virtual time, with real signatures
 * and the real frames, so that every byte is one that a network would carry. The same nodes measure
 * the time to finality on a wide-area network, and serve this module's regression tests.
 *
 * <p>Threads: one, whatever the number of nodes.
 */
@NullMarked
package io.hotshot4j.bench.traffic;

import org.jspecify.annotations.NullMarked;
