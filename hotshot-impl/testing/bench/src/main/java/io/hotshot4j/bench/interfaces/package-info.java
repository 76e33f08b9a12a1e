/**
 * The network and the operations that the benchmark {@code interfaces} times. One thread runs them,
 * one after another.
 */
@NullMarked
package io.hotshot4j.bench.interfaces;

import org.jspecify.annotations.NullMarked;
