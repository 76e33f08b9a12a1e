/**
 * Records a rollup's inputs on L1. One thread drives the writer, and another polls for finality.
 */
@NullMarked
package io.hotshot4j.adaptor.internal.writer;

import org.jspecify.annotations.NullMarked;
