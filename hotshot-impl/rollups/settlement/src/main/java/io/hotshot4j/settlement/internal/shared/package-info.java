/** Builds the calls to L1 that a rollup's adaptor sends. Not thread-safe. */
@NullMarked
package io.hotshot4j.settlement.internal.shared;

import org.jspecify.annotations.NullMarked;
