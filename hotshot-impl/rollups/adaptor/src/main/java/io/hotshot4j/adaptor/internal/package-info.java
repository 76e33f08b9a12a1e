/**
 * The parts of a rollup's adaptor that do not depend on its transactions' format: the loop that
 * delivers blocks to the rollup node, the storage and resubmission of pending transactions, and the
 * batches for L1. Each class states which threads use it.
 */
@NullMarked
package io.hotshot4j.adaptor.internal;

import org.jspecify.annotations.NullMarked;
