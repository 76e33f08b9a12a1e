/**
 * TLS 1.3 over Netty sockets, using the JDK's engine and a certificate that is generated for each
 * process.
 */
@NullMarked
package io.hotshot4j.transport.netty.internal.tls;

import org.jspecify.annotations.NullMarked;
