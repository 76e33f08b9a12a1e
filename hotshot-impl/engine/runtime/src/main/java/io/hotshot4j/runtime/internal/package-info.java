/**
 * A running node: the replica's event loop, the interpreter of its effects, startup and shutdown.
 *
 * <p>Threads: the replica, its timers and the signing queue share one thread; the application has
 * its own; reads on behalf of peers have their own. Each class documents the methods that other
 * threads may call.
 */
@NullMarked
package io.hotshot4j.runtime.internal;

import org.jspecify.annotations.NullMarked;
