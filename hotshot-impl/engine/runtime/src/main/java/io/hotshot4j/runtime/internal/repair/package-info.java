/**
 * Replaces decided blocks that a running node cannot read: from peers, or by a snapshot if they
 * have pruned them. The search itself is in {@code blocksearch}, because {@code start} needs it
 * before the replica exists. The interface {@code application.DamagedBlockFetcher} asks for a
 * repair.
 *
 * <p>Threads: the replica thread, unless a method says otherwise.
 */
@NullMarked
package io.hotshot4j.runtime.internal.repair;

import org.jspecify.annotations.NullMarked;
