/**
 * Sets up a rollup: activates rules 2, and compares an adaptor with its contract. One thread at a
 * time uses each object.
 */
@NullMarked
package io.hotshot4j.examples.l2adaptor.setup;

import org.jspecify.annotations.NullMarked;
