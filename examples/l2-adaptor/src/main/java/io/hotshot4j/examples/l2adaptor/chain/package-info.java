/**
 * Derives a rollup's inputs from its namespace, as {@code doc/spec/rollup.md} specifies. Nothing
 * here does I/O or reads a clock. Values are immutable; one thread at a time uses a {@link
 * io.hotshot4j.examples.l2adaptor.chain.Derivation}.
 */
@NullMarked
package io.hotshot4j.examples.l2adaptor.chain;

import org.jspecify.annotations.NullMarked;
