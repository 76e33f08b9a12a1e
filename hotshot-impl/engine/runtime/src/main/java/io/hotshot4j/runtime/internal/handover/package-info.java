/**
 * Hands the blocks and payloads of a member that leaves over to its successors.
 *
 * <p>Threads: the replica thread, unless a method says otherwise.
 */
@NullMarked
package io.hotshot4j.runtime.internal.handover;

import org.jspecify.annotations.NullMarked;
