/**
 * Limits, TLS, access control and error responses of an HTTP server. The code runs on the server's
 * threads.
 */
@NullMarked
package io.hotshot4j.program.internal.http;

import org.jspecify.annotations.NullMarked;
