/**
 * The NATS transport: connections, sessions, presence and the encoding of messages.
 *
 * <p>Threads: any thread sends. Each of the two connections has a thread that connects, one that
 * writes and one that reads and delivers. One more thread handles sessions and timers.
 */
@NullMarked
package io.hotshot4j.transport.nats.internal;

import org.jspecify.annotations.NullMarked;
