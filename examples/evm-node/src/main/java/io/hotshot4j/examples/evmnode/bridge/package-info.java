/**
 * The commands that fund the chain's bridge on L1, and move coins through it. They keep no state: a
 * transaction's hash is enough to continue. All run on the caller's thread.
 */
@NullMarked
package io.hotshot4j.examples.evmnode.bridge;

import org.jspecify.annotations.NullMarked;
