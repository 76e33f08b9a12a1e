package io.hotshot4j.settlement.types;

import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CanonicalWriter;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.support.internal.ethereum.AbiWriter;
import io.hotshot4j.support.internal.ethereum.Keccak;
import java.util.List;

/**
 * The statement that members sign for contracts: a block is final, and so are all below it. Each
 * height has exactly one correct state. The contracts fix the components.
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
  private static final Hash TYPE =
      text(
          "FinalizedState(uint64 epoch,uint64 height,bytes32 leaf,bytes32 blocks,"
              + "uint64 timestampMillis,uint64 nextEpoch,bytes32 nextCommittee)");
  private static final Hash DOMAIN_TYPE =
      text("EIP712Domain(string name,string version,bytes32 salt)");
  private static final Hash NAME = text("HotShot");
  private static final Hash VERSION = text("1");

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

  /** Returns the epoch of the height above a block. */
  public static Epoch epochAfter(Block block) {
    Epoch epoch = block.leaf().epoch();
    return block.header().end().isPresent() ? epoch.next() : epoch;
  }

  /** Returns the EIP-712 hash that members of the network with this genesis hash sign. */
  public Hash signingHash(Hash genesis) {
    Hash domain =
        Keccak.hash(
            new CanonicalWriter(4 * Hash.LENGTH)
                .hash(DOMAIN_TYPE)
                .hash(NAME)
                .hash(VERSION)
                .hash(genesis)
                .toBytes());
    return Keccak.hash(
        new CanonicalWriter(2 + 2 * Hash.LENGTH)
            .u8(0x19)
            .u8(0x01)
            .hash(domain)
            .hash(hash())
            .toBytes());
  }

  /** Returns the hash that the light client contract stores. */
  public Hash hash() {
    AbiWriter fields = new AbiWriter().word(TYPE);
    words().forEach(fields::word);
    return Keccak.hash(fields.toBytes());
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

  private static Hash text(String text) {
    return Keccak.hash(Bytes.ofUtf8(text));
  }
}
