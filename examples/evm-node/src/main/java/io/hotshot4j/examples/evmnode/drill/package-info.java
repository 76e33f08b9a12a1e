/**
 * Tests and measures an EVM chain of real processes.
 *
 * <p>Threads: the main thread, and two for each recorded connection.
 */
@NullMarked
package io.hotshot4j.examples.evmnode.drill;

import org.jspecify.annotations.NullMarked;
