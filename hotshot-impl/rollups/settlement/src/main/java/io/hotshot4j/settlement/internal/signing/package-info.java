/**
 * Signs finalized states and exchanges the signatures over the node's transport. Every node also
 * keeps each committee's signatures on the last block of its epoch, because contracts may need them
 * long after the signers have destroyed their keys.
 *
 * <p>The thread of {@code SignatureExchange} does the work. Transport threads only queue messages,
 * and other threads read immutable results.
 */
@NullMarked
package io.hotshot4j.settlement.internal.signing;

import org.jspecify.annotations.NullMarked;
