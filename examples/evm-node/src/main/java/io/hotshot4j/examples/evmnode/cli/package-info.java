/**
 * The {@code evm-node} program and its commands.
 *
 * <p>Threads: the main thread.
 */
@NullMarked
package io.hotshot4j.examples.evmnode.cli;

import org.jspecify.annotations.NullMarked;
