/** Runs the same blocks with L1 entries on a sequencer, an EVM chain and a state machine. */
@NullMarked
package io.hotshot4j.examples.evmnode.kinds;

import org.jspecify.annotations.NullMarked;
