/**
 * The loop that feeds the replica, with its timers and its back pressure.
 *
 * <p>Threads: the replica thread, unless a method says otherwise.
 */
@NullMarked
package io.hotshot4j.runtime.internal.loop;

import org.jspecify.annotations.NullMarked;
