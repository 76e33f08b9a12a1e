/**
 * Connects a sequencer's node to an execution client.
 *
 * <p>Threads: any; the classes are thread-safe.
 */
@NullMarked
package io.hotshot4j.examples.evmnode.node;

import org.jspecify.annotations.NullMarked;
