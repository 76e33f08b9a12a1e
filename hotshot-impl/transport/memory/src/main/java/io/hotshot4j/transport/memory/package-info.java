/**
 * A network inside one JVM, for nodes that share a process, tests and socket-free benchmarks.
 *
 * <p>Threads: each endpoint has one daemon thread, named {@code hotshot-memory-} followed by the
 * peer id. It runs all callbacks of that endpoint and stops on {@code close}. Sending runs on the
 * caller's thread and never blocks.
 */
@NullMarked
package io.hotshot4j.transport.memory;

import org.jspecify.annotations.NullMarked;
