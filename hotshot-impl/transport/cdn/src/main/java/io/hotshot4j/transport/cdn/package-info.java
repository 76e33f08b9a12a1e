/**
 * The CDN server, a relay that bootstraps a network and forwards its frames, and the client that
 * provides a {@link io.hotshot4j.transport.Transport} over it.
 *
 * <p>After bootstrap the server is untrusted: it can delay and drop messages, but not forge them.
 *
 * <p>Threads: a server has the configured number of daemon threads, and one more for TLS
 * handshakes. A client has one. Their names start with {@code hotshot-cdn-}, and they stop on
 * {@code close}. Listeners and dependent stages run on these threads and must not block.
 *
 * <p>The protocol is specified in {@code doc/spec/cdn-protocol.md}.
 */
@NullMarked
package io.hotshot4j.transport.cdn;

import org.jspecify.annotations.NullMarked;
