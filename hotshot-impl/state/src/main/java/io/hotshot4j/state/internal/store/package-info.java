/**
 * Keeps the decided versions of the trie in a backend. The application thread writes, and any
 * thread reads.
 */
@NullMarked
package io.hotshot4j.state.internal.store;

import org.jspecify.annotations.NullMarked;
