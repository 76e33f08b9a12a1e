/** A rollup program with its L1 and its users, as the benchmark {@code calls} runs them. */
@NullMarked
package io.hotshot4j.bench.rollup;

import org.jspecify.annotations.NullMarked;
