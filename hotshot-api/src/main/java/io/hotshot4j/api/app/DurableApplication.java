package io.hotshot4j.api.app;

import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Hash;
import java.util.Optional;

/**
 * An application whose database may be ahead of the node's log. That is the case if the node has
 * lost its storage, or starts on a copy of another node's database. The node then continues from
 * the database, without a replay or a snapshot:
 *
 * <ol>
 *   <li>It marks its record of what it has signed as in doubt, because the storage may have been
 *       rolled back. The mark stays even if the start fails.
 *   <li>It gets the block at the database's height from any peer, and verifies its proof, the last
 *       block of each earlier epoch, and the node's trusted checkpoint.
 *   <li>It compares the block's state commitment with the database's.
 *   <li>It continues its log from that block. It signs nothing until a quorum has reported its
 *       views, or its operator has called {@code NodeBuilder.confirmIntactStorage}. So the network
 *       halts if members with a third of the stake start in this way at once.
 * </ol>
 *
 * <p>If the node's retention, counted from the database's height, or {@link #oldestNeededBlock}
 * covers a block of its log, it keeps that log and fetches the blocks in between.
 *
 * <p>The start fails, and neither changes the database nor deletes a block, if the commitments
 * differ or no peer supplies a needed block within a minute. It also fails in a network with a DA
 * committee, and behind a wrapper that does not implement this interface, such as that of {@code
 * Members}. Both keep state of their own, which the database does not hold.
 */
public interface DurableApplication extends Application {
  /**
   * Returns the state in the database, or empty if that has none. If the genesis declares a state,
   * report it at height 0: without one, the node starts only from a snapshot. The database must
   * store each block's effects and its height in one transaction. Derive the commitment from the
   * stored state itself: a copy of the value in a block header would hide damage, or a forged
   * database.
   *
   * <p>Called at the start, before any snapshot is fetched and before {@link #onStart}, and by
   * {@link #durableHeight}. It must not change the state.
   */
  Optional<DurableState> durableState();

  /** Returns the height of {@link #durableState}, or 0. */
  @Override
  default BlockHeight onStart(BlockHeight lastDecided) {
    return durableState().map(DurableState::height).orElse(BlockHeight.GENESIS);
  }

  /**
   * Returns the height of {@link #durableState}, or 0. Override it if that method is slow, because
   * no block is applied meanwhile.
   */
  @Override
  default Optional<BlockHeight> durableHeight() {
    return Optional.of(durableState().map(DurableState::height).orElse(BlockHeight.GENESIS));
  }

  /** Returns the commitment of {@link #durableState}. */
  @Override
  default Optional<Hash> stateCommitmentAtStart() {
    return durableState().map(DurableState::commitment);
  }
}
