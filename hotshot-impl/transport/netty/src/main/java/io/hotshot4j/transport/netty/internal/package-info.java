/**
 * Connection code for TCP transports, independent of any protocol: length-prefixed framing, memory
 * and connection limits, send queues, dialing, heartbeats and event loops.
 *
 * <p>Threads: the event loop of a connection, unless a class or method says otherwise.
 */
@NullMarked
package io.hotshot4j.transport.netty.internal;

import org.jspecify.annotations.NullMarked;
