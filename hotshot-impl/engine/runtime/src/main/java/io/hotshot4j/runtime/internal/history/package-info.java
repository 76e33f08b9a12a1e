/**
 * Fetches the retained blocks below the snapshot at which a member restarts its log.
 *
 * <p>Threads: the loop {@code history}, unless a method says otherwise.
 */
@NullMarked
package io.hotshot4j.runtime.internal.history;

import org.jspecify.annotations.NullMarked;
