/**
 * Runs a replicated state machine as a rollup that settles on Ethereum and has a bridge for ether.
 */
@NullMarked
package io.hotshot4j.rollup;

import org.jspecify.annotations.NullMarked;
