package io.hotshot4j.api.app;

import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.Hash;
import java.io.IOException;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.NullUnmarked;

/**
 * An application whose state is transferred in chunks, so that it can be larger than the heap. The
 * node keeps the chunks on disk, verifies each one on arrival, and restores only a complete
 * snapshot.
 *
 * <p>The chunks must be a function of the state alone, and the verifier must accept no others. A
 * download can then continue from another member or after a restart. The state commitment must
 * cover the entire state.
 *
 * <p>A chunk that the verifier rejects must leave the verifier unchanged. The storage must have a
 * {@code snapshotStore()}, as the bundled ones do.
 *
 * <p>To move from {@link SnapshotApplication} to this interface, implement both. The node can then
 * restart from its old snapshot, but takes, serves and downloads only streamed ones. It takes the
 * first of them at the next block.
 */
public interface StreamingSnapshotApplication extends Application {
  /** The maximum size of a chunk: 2 MiB. */
  int MAX_CHUNK_BYTES = 2 << 20;

  /**
   * Opens the state after a block for reading. Called on the application thread, before any later
   * {@link #onDecide}. The node reads and closes the result on another thread while it applies
   * later blocks, which must not affect the chunks. The node reports any failure. If opening fails,
   * it tries again at a later block, usually the next. If reading fails, it skips this snapshot.
   */
  SnapshotChunks openSnapshot(DecidedBlock at) throws IOException;

  /**
   * Estimates the size of a snapshot of the current state, in bytes, so that {@linkplain
   * io.hotshot4j.api.NodeOptions#AUTOMATIC automatic} snapshots of a large state are rare from the
   * start. The node assumes at least the size of its last snapshot. Called on the application
   * thread after each block, so it must be fast.
   */
  default long snapshotBytes() {
    return 0;
  }

  /**
   * Returns a new verifier for the chunks of the state with this commitment. Called on any thread,
   * possibly before {@link #onStart}. It must not use the application's state.
   */
  SnapshotVerifier snapshotVerifier(Hash stateCommitment);

  /**
   * Replaces the state with a snapshot, atomically: after a failure or a crash, the state is the
   * old one or the new one (application rule A5). Called on the application thread, which it may
   * block, at the same points as {@link SnapshotApplication#restore}. If a chunk cannot be read,
   * the call fails and the state is the old one. After a restore, {@link #onStart} returns the
   * height of this block.
   *
   * @param at the final block after which the snapshot was taken
   * @param chunks the verified chunks, which the node closes once the stage has completed
   */
  @NullUnmarked
  CompletionStage<Void> restore(Block at, SnapshotChunks chunks);
}
