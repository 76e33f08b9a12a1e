/**
 * Takes a running node from one epoch into the next.
 *
 * <p>Threads: the replica thread, unless a method says otherwise.
 */
@NullMarked
package io.hotshot4j.runtime.internal.epochswitch;

import org.jspecify.annotations.NullMarked;
