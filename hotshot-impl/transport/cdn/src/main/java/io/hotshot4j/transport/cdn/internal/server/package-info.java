/**
 * The server. Threads: the state of a connection is confined to its event loop; state that
 * connections share is in {@code SharedServerState}, under its lock.
 */
@NullMarked
package io.hotshot4j.transport.cdn.internal.server;

import org.jspecify.annotations.NullMarked;
