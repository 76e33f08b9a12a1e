/**
 * A mesh of direct TLS connections, and a transport that falls back from one transport to another.
 */
@NullMarked
package io.hotshot4j.transport.tcp;

import org.jspecify.annotations.NullMarked;
