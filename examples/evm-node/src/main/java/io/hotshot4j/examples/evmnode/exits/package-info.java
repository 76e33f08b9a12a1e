/** Keeps withdrawals claimable after their blocks are pruned. */
@NullMarked
package io.hotshot4j.examples.evmnode.exits;

import org.jspecify.annotations.NullMarked;
