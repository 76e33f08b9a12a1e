/**
 * The HTTP API under {@code /v0}. Handlers run on the server's threads; they read the query
 * database and call the node through {@code NodeGateway}, and never wait for consensus. Every
 * failure is a JSON object {@code {status, code, message}}; it reveals no internals.
 */
@NullMarked
package io.hotshot4j.examples.sequencer.http;

import org.jspecify.annotations.NullMarked;
