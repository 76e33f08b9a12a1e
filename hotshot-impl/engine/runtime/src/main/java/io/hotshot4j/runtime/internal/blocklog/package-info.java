/**
 * Writes blocks to the log, and makes decisions durable before they are reported.
 *
 * <p>Threads: the replica thread, unless a method says otherwise.
 */
@NullMarked
package io.hotshot4j.runtime.internal.blocklog;

import org.jspecify.annotations.NullMarked;
