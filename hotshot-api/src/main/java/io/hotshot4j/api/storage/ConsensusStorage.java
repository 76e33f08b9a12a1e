package io.hotshot4j.api.storage;

import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.View;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.NullUnmarked;

/**
 * A node's durable storage. Only one instance may be open per location; a second attempt fails with
 * a message that names the location. That failure is an {@link IOException}, from {@link #recover}
 * at the latest.
 *
 * <p>Threading: {@link #recover} is called once, before anything except {@link
 * #discardSafetyRecord}. One thread calls {@link #append}, {@link #beginAnew} and {@link #prune}.
 * Any thread may read, concurrently with appends. The first decided block may have any height;
 * later heights have no gaps, except at {@link #beginAnew}.
 */
public interface ConsensusStorage extends AutoCloseable {
  /**
   * Marks the safety record (the node's record of what it has signed) as obsolete; called before
   * {@link #recover}. A storage that would refuse to open because the record is missing, damaged or
   * older than its other data must then open anyway, with whatever record it has, if any. Other
   * implementations may ignore this call. The record remains until the next one is appended, which
   * the caller does at once.
   */
  default void discardSafetyRecord() {}

  /**
   * Returns whether the node's key can have signed nothing that this storage has lost; false by
   * default. Only then may a member without a safety record help to bootstrap a network, unless its
   * operator has declared the key as new. It must not be derived from an empty storage, which may
   * follow a lost disk. Called after {@link #recover}.
   *
   * @param isFirstJvm whether no earlier process can have signed with the key in this network,
   *     because this JVM has generated the key or contains all peers. {@code MemoryStorage} returns
   *     this value
   */
  default boolean hasNewKey(boolean isFirstJvm) {
    return false;
  }

  /**
   * Returns the state needed to resume. Truncates a torn final write and reports it in the result's
   * {@code notes}.
   *
   * @throws IOException if the stored data is unusable, in which case the node does not start; the
   *     message must give the problem, its location and a remedy
   */
  RecoveredState recover() throws IOException;

  /**
   * Appends a batch atomically. Stages complete in call order. A batch is readable once its stage
   * completes. The stage fails, and nothing of the batch is stored, if it skips a height or decides
   * a block that is not stored. An append before {@link #recover} or after {@link #close} fails its
   * stage or throws an {@link IllegalStateException}. A failure is permanent: all later appends
   * also fail, a failed sync is never retried, and the node stops. A decision at a height that is
   * already decided is ignored, but may replace an unreadable proof if the batch also replaces that
   * block's record ({@code supersedes}). See also {@link #canPrepend}.
   */
  @NullUnmarked
  CompletionStage<Void> append(WriteBatch batch, Durability durability);

  /**
   * Returns whether {@link #append} also takes older decided blocks; false by default. Such a batch
   * decides consecutive heights that end directly below the lowest one that is kept, and has a
   * block record with {@code supersedes} set for each. These blocks are then kept like any others,
   * whatever was pruned before. If such a batch ends further below, its decisions are ignored and
   * the append succeeds. Without this, a member that begins at a peer's snapshot lacks the blocks
   * below it.
   */
  default boolean canPrepend() {
    return false;
  }

  /**
   * Returns whether {@link #beginAnew} is supported; false by default. Without it, a node whose
   * missing blocks have been pruned by all peers cannot resume from a snapshot automatically.
   * Useful only if the storage keeps snapshots.
   */
  default boolean canBeginAnew() {
    return false;
  }

  /**
   * Restarts the stored chain from one block. In one atomic, synced step, appends a batch that
   * decides a block at any height above the last decided one, and deletes all lower decided blocks
   * and all undecided blocks of lower views. Keeps the safety record (what the node has signed).
   * The stage fails if the height is not above the last decided one. Stages behave as in {@link
   * #append}.
   */
  @NullUnmarked
  default CompletionStage<Void> beginAnew(WriteBatch batch) {
    return CompletableFuture.failedStage(
        new UnsupportedOperationException("this storage does not support beginAnew"));
  }

  /**
   * Returns the decided block at a height, or empty if it is undecided or pruned.
   *
   * @throws java.io.UncheckedIOException if reading fails; the request fails but the node continues
   */
  Optional<StoredBlock> decided(BlockHeight height);

  /**
   * Returns a leaf's block record, decided or not, or empty if it was never stored or is pruned.
   *
   * @throws java.io.UncheckedIOException if reading fails, as in {@link #decided}
   */
  Optional<Bytes> block(Hash leaf);

  /**
   * Allows the storage to delete undecided blocks below this view and decided blocks below this
   * height. The safety record (what the node has signed) is never deleted. The view applies only to
   * blocks that are already stored: a new epoch may reuse views, so later blocks may have lower
   * views or share one.
   */
  void prune(View view, BlockHeight height);

  /**
   * Replaces the application snapshot. On return it survives power loss; a crash during the call
   * leaves the previous one. Called between {@link #recover} and {@link #close}, by one thread at a
   * time, concurrently with other methods, and may block on the disk. Safety never depends on a
   * snapshot, so the default implementation does nothing. Empty bytes withdraw the stored snapshot;
   * the storage may then report none.
   *
   * @throws IOException if the snapshot cannot be stored; the storage remains usable
   */
  default void keepSnapshot(Bytes snapshot) throws IOException {}

  /**
   * Returns the latest snapshot, if any.
   *
   * @throws IOException if it is damaged or unreadable; the node continues without it
   */
  default Optional<Bytes> snapshot() throws IOException {
    return Optional.empty();
  }

  /**
   * Returns the store for the chunks of streamed snapshots; empty by default. A storage that has
   * one must also implement {@link #keepSnapshot}, which records the latest complete file. May be
   * called before {@link #recover}.
   */
  default Optional<SnapshotStore> snapshotStore() {
    return Optional.empty();
  }

  /**
   * Returns whether this storage keeps the epoch ends (each epoch's last block and its proof)
   * passed to {@link #keepEnd}; false by default. If not, the node reads the ends of past epochs
   * from the decided blocks. It then prunes nothing above the first end, and uses no snapshot taken
   * after that end.
   */
  default boolean keepsEnds() {
    return false;
  }

  /**
   * Appends an epoch end (an epoch's last block and its proof) to those stored. On return it
   * survives power loss; a crash during the call leaves the earlier ones. Neither {@link #prune}
   * nor {@link #beginAnew} deletes ends. Called between {@link #recover} and {@link #close}, by one
   * thread at a time, concurrently with other methods, and may block on the disk. A node that
   * discovers another chain with the same genesis appends that chain's conflicting end of the first
   * epoch, so the storage must not check the order.
   *
   * @param end an {@linkplain io.hotshot4j.api.types.EpochEnd#encoded encoded end}
   * @throws IOException if it cannot be stored, in which case the node stops
   */
  default void keepEnd(Bytes end) throws IOException {}

  /**
   * Returns the stored epoch ends (each epoch's last block and its proof) in the order in which
   * they were appended. Called after {@link #recover}.
   *
   * @throws IOException if they are damaged or unreadable, in which case the node does not start
   */
  default List<Bytes> ends() throws IOException {
    return List.of();
  }

  /**
   * Returns a message for the operator if the storage's files were deleted or replaced while it was
   * open; empty by default. From then on the storage writes nothing, and leaves the stages of
   * appends incomplete until {@link #close}. The node is then unready and casts no vote, but keeps
   * running, because the open files may be the only copy. Any thread may call this, and often, so
   * it must be quick.
   */
  default Optional<String> lostFiles() {
    return Optional.empty();
  }

  /**
   * Flushes all appended batches and releases the storage location. Any thread may call this,
   * repeatedly and without {@link #recover}.
   */
  @Override
  void close();
}
