/**
 * Runs an EVM chain with real execution clients and wallets as local processes.
 *
 * <p>Threads: the main thread.
 */
@NullMarked
package io.hotshot4j.examples.evmnode.demo;

import org.jspecify.annotations.NullMarked;
