package io.hotshot4j.api.app;

import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Hash;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.NullUnmarked;

/**
 * An application whose state can be transferred to another node instead of replaying all blocks.
 * Its state commitment must cover the entire state: a snapshot comes from an untrusted peer and is
 * verified only against the commitment in the block header.
 */
public interface SnapshotApplication extends Application {
  /**
   * Serializes the state after a block. Called before any later {@link #onDecide}; the next block
   * is not applied until the stage completes. If it fails, the node reports the error and tries
   * again at a later block, usually the next.
   *
   * <p>With a DA committee, it is called only from protocol version 3 on, right after {@link
   * DispersedApplication#onDecideHeader} and with an empty payload. It must then capture the state
   * before it returns, because later blocks and payloads are applied while the stage is pending. No
   * other snapshot is taken meanwhile, unless a {@link #restore} makes this one obsolete.
   *
   * @return at most {@link io.hotshot4j.api.NodeOptions#maxSnapshotBytes} bytes
   */
  CompletionStage<Bytes> snapshot(DecidedBlock at);

  /**
   * Returns whether a snapshot can be taken after a block; the default is true. If not, one that is
   * due is postponed to the next block for which this returns true. Must be quick, and not throw.
   */
  default boolean canSnapshot(Block at) {
    return true;
  }

  /**
   * Returns the commitment to the state in a snapshot, as {@link #restore} would, without restoring
   * it. It must be computed from the bytes. The node stores, offers and prunes below only a
   * snapshot whose commitment is the one in its block's header. An empty result rejects the
   * snapshot.
   *
   * <p>Called on any thread, possibly before {@link #onStart}. It must not use or change the
   * application's state.
   *
   * @param at the final block after which the snapshot was taken
   * @param snapshot the result of {@link #snapshot}, or untrusted bytes from a peer
   * @throws DecodeException if the bytes do not encode a state
   */
  Optional<Hash> snapshotCommitment(Block at, Bytes snapshot) throws DecodeException;

  /**
   * Checks a peer's snapshot before the node stores or restores it. Use it for data that the state
   * commitment does not cover. If the stage fails, the node tries another peer's snapshot. It may
   * be called before {@link #onStart}, must not change the state, and must complete in limited
   * time.
   */
  @NullUnmarked
  default CompletionStage<Void> checkSnapshot(Block at, Bytes snapshot) {
    return CompletableFuture.allOf();
  }

  /**
   * Replaces the state with a snapshot, but only if its commitment equals the one in the block's
   * header (application rule A5). May be called before {@link #onStart}, which must then return the
   * height of this block.
   *
   * <p>Also called on a running node, between calls to {@link #onDecide}, if all peers have pruned
   * the blocks that it needs next. Delivery then continues with the block after this one. Until the
   * stage completes, the node does not call {@link #build}, {@link #validate} or {@link
   * #objectionToPending}. After a successful restore it uses no {@link StateRef} that was returned
   * before.
   *
   * @param at the final block after which the snapshot was taken; its header contains the expected
   *     state commitment
   * @param snapshot untrusted bytes that a peer claims to be the result of {@link #snapshot}
   * @return the commitment to the state in the snapshot, whether or not it was installed; the stage
   *     fails if the bytes do not encode a state
   */
  CompletionStage<Hash> restore(Block at, Bytes snapshot);
}
