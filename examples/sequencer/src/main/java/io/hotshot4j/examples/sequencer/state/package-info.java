/**
 * Operations on the state of a running or stopped sequencer: inspect, check, back up, restore,
 * export and import. Each is called from one thread; the programs in {@code cli} print the results.
 */
@NullMarked
package io.hotshot4j.examples.sequencer.state;

import org.jspecify.annotations.NullMarked;
