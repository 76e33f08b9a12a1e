/**
 * Forwards this node's transactions to the next leaders, and limits what peers forward to it. The
 * queues and quotas of forwards are in {@code pool}, because they share its lock and its memory.
 *
 * <p>Threads: the replica thread, unless a method says otherwise.
 */
@NullMarked
package io.hotshot4j.runtime.internal.forwarding;

import org.jspecify.annotations.NullMarked;
