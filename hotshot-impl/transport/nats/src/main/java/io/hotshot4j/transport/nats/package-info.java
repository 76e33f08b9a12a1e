/**
 * A {@link io.hotshot4j.transport.Transport} over a NATS cluster that the operator runs.
 *
 * <p>The servers and their other clients are untrusted: they can read, delay and drop frames, but
 * not forge or replay them.
 *
 * <p>Threads: a transport has its own daemon threads, whose names start with {@code hotshot-nats-}
 * and which stop on {@code close}. Listeners and dependent stages run on these threads and must not
 * block.
 *
 * <p>The protocol is specified in {@code doc/spec/nats.md}.
 */
@NullMarked
package io.hotshot4j.transport.nats;

import org.jspecify.annotations.NullMarked;
