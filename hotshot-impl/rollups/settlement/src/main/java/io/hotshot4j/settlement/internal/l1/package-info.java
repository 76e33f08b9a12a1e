/**
 * Writes to contracts on L1 and follows what is final there. The writer, which posts states, is
 * stateless and reads the contract before each step, so a crash, an L1 reorganisation or a second
 * writer causes no gaps or duplicates. The writer and the poller of L1's finality have one thread
 * each, and neither can delay consensus.
 */
@NullMarked
package io.hotshot4j.settlement.internal.l1;

import org.jspecify.annotations.NullMarked;
