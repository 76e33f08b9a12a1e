/**
 * Inspects the state of a running or stopped sequencer, and adapts the library's tools for checks,
 * backups and exports to it. Each job is called from one thread; the programs in {@code cli} print
 * the results.
 */
@NullMarked
package io.hotshot4j.examples.sequencer.state;

import org.jspecify.annotations.NullMarked;
