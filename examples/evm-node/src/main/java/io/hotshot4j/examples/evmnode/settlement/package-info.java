/**
 * Settles the chain on L1: posts the members' finalized states to a light client, follows what is
 * final there, and proves execution blocks to a contract. The writer and the follower each have one
 * thread, and neither can delay consensus. The subcommands run on the caller's thread.
 */
@NullMarked
package io.hotshot4j.examples.evmnode.settlement;

import org.jspecify.annotations.NullMarked;
