/**
 * A sequencer node: its data directory, key and genesis, and its life cycle from waiting for the
 * CDN server to running consensus. The entry point, {@link Sequencer}, is thread-safe.
 */
@NullMarked
package io.hotshot4j.examples.sequencer.node;

import org.jspecify.annotations.NullMarked;
