/**
 * Decides which blocks the log keeps. {@code blocklog.BlockLogWriter} deletes the others, and
 * {@code snapshot.SnapshotManager} reports which blocks its snapshots replace.
 *
 * <p>Threads: see each class.
 */
@NullMarked
package io.hotshot4j.runtime.internal.pruning;

import org.jspecify.annotations.NullMarked;
