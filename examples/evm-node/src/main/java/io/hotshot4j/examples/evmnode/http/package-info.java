/**
 * The routes that an EVM chain adds to a sequencer's API.
 *
 * <p>Threads: those of the HTTP server.
 */
@NullMarked
package io.hotshot4j.examples.evmnode.http;

import org.jspecify.annotations.NullMarked;
