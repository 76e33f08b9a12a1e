/**
 * A log-structured index from transaction hashes to positions in the chain: recent entries in
 * memory, older ones in sorted, immutable files. One thread writes, any thread looks up, and files
 * are written on background threads.
 */
@NullMarked
package io.hotshot4j.query.internal.index;

import org.jspecify.annotations.NullMarked;
