/**
 * Keeps the decided versions of the trie in a backend. The application thread commits blocks,
 * another writes flushes, and any thread reads.
 */
@NullMarked
package io.hotshot4j.state.internal.store;

import org.jspecify.annotations.NullMarked;
