package io.hotshot4j.examples.ethereum;

import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CanonicalWriter;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.support.internal.ethereum.AbiWriter;
import io.hotshot4j.support.internal.ethereum.EthereumCommittee;
import io.hotshot4j.support.internal.ethereum.Keccak;

/**
 * A fact about a network that its members sign for contracts: what is final at a height and below.
 * There is one true one for each height, so members sign any that they have decided, at any time.
 *
 * @param epoch whose committee signs it
 * @param height of the block
 * @param leaf commitment of the block's leaf
 * @param blocks root over the leaves at all heights below, the first one being genesis
 * @param timestampMillis when the block was proposed
 * @param nextEpoch whose committee signs the next height
 * @param nextCommittee hash of that committee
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
   * @param blocks the root over the leaves below the block
   * @param next the committee that signs the next height
   */
  public static FinalizedState at(Block block, Hash blocks, EthereumCommittee next) {
    return new FinalizedState(
        block.leaf().epoch().value(),
        block.height().value(),
        block.commitment(),
        blocks,
        block.header().timestampMillis(),
        epochAfter(block).value(),
        next.hash());
  }

  /** Returns the epoch of the height above a block. */
  public static Epoch epochAfter(Block block) {
    Epoch epoch = block.leaf().epoch();
    return block.header().end().isPresent() ? epoch.next() : epoch;
  }

  /** What members of the network with this genesis sign: EIP-712 with the genesis as salt. */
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

  /** The hash that the light client contract keeps of it. */
  public Hash hash() {
    AbiWriter fields = new AbiWriter().word(TYPE);
    return Keccak.hash(write(fields).toBytes());
  }

  /** Appends it as an argument of a contract's function. */
  public AbiWriter write(AbiWriter writer) {
    return writer
        .number(epoch)
        .number(height)
        .word(leaf)
        .word(blocks)
        .number(timestampMillis)
        .number(nextEpoch)
        .word(nextCommittee);
  }

  private static Hash text(String text) {
    return Keccak.hash(Bytes.ofUtf8(text));
  }
}
