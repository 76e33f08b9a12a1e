/**
 * Inspects the state of a running or stopped sequencer, and adapts the library's chain tools to it.
 * Each job is called from one thread; the programs in {@code cli} print the results.
 */
@NullMarked
package io.hotshot4j.examples.sequencer.state;

import org.jspecify.annotations.NullMarked;
