package io.hotshot4j.settlement.types;

import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.ethereum.internal.types.AbiWriter;
import io.hotshot4j.ethereum.internal.types.StateHashes;
import java.util.List;

/**
 * The statement that members sign for L1 contracts: a block is final, and so are all below it. Each
 * height has exactly one correct state. The components must match the contracts' struct.
 *
 * @param epoch the epoch whose committee signs the state
 * @param height the height of the block
 * @param leaf the commitment of the block's leaf
 * @param blocks the state commitment in the block's header, or the root over the leaves at all
 *     lower heights; in a network of sequencers these are equal
 * @param timestampMillis when the block was proposed
 * @param nextEpoch the epoch whose committee signs the next height
 * @param nextCommittee the hash of that committee
 */
public record FinalizedState(
    long epoch,
    long height,
    Hash leaf,
    Hash blocks,
    long timestampMillis,
    long nextEpoch,
    Hash nextCommittee) {

  /**
   * Returns the state at a decided block. At the last block of an epoch it names the next epoch.
   *
   * @param nextCommittee the hash of the committee that signs the next height
   */
  public static FinalizedState at(Block block, Hash blocks, Hash nextCommittee) {
    return new FinalizedState(
        block.leaf().epoch().value(),
        block.height().value(),
        block.commitment(),
        blocks,
        block.header().timestampMillis(),
        epochAfter(block).value(),
        nextCommittee);
  }

  /** Returns the epoch of the block that follows this one. */
  public static Epoch epochAfter(Block block) {
    Epoch epoch = block.leaf().epoch();
    return block.header().end().isPresent() ? epoch.next() : epoch;
  }

  /** Returns the EIP-712 hash that members of the network with this genesis hash sign. */
  public Hash signingHash(Hash genesis) {
    return StateHashes.signingHash(genesis, words());
  }

  /** Returns the hash that the light client contract stores. */
  public Hash hash() {
    return StateHashes.hash(words());
  }

  /** Returns the state as an argument of a contract's function: seven words of 32 bytes. */
  public List<Hash> words() {
    return List.of(
        word(epoch),
        word(height),
        leaf,
        blocks,
        word(timestampMillis),
        word(nextEpoch),
        nextCommittee);
  }

  private static Hash word(long number) {
    return Hash.of(new AbiWriter().number(number).toBytes().toByteArray());
  }
}
