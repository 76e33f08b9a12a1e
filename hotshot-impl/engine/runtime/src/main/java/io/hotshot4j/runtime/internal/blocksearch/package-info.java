/**
 * Asks peers for one decided block that the storage lacks or cannot read. Both {@code start} and
 * {@code repair} use it.
 *
 * <p>Threads: one at a time, unless a method says otherwise.
 */
@NullMarked
package io.hotshot4j.runtime.internal.blocksearch;

import org.jspecify.annotations.NullMarked;
