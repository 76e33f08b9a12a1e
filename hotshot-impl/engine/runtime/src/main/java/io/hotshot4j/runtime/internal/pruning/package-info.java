/**
 * Decides which blocks the log keeps. {@code blocklog.BlockLogWriter} deletes the others, and
 * {@code snapshot.SnapshotManager} reports which blocks its snapshots replace. A block is deleted
 * only if a checked snapshot or the application's durable state lets the node restart without it.
 *
 * <p>Threads: see each class.
 */
@NullMarked
package io.hotshot4j.runtime.internal.pruning;

import org.jspecify.annotations.NullMarked;
