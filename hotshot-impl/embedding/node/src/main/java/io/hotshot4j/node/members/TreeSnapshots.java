package io.hotshot4j.node.members;

import io.hotshot4j.api.storage.ConsensusStorage;
import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.EpochHistory;
import io.hotshot4j.node.internal.CertifiedSettlementTree;
import java.util.Optional;
import java.util.function.LongFunction;

/** Checks and makes snapshots of {@link ChainFormat#BLOCK_TREE} while no engine runs. */
public final class TreeSnapshots {
  private TreeSnapshots() {}

  /**
   * Verifies the members' state in a snapshot, and returns the encoded block tree, which the caller
   * has to check against the block. With a DA committee, the snapshot must end with a valid
   * certified settlement tree (the Merkle tree of blocks that members sign for L1).
   */
  public static Bytes verify(Block at, Bytes snapshot, EpochHistory epochs) throws DecodeException {
    Bytes own =
        epochs.latest().genesis().availability().isDispersed()
            ? CertifiedSettlementTree.split(at, snapshot, epochs).own()
            : snapshot;
    return MembersSnapshotCodec.split(ChainFormat.BLOCK_TREE, at, own, epochs).own();
  }

  /**
   * Returns the snapshot at a block that commits to an encoded tree. It also suits a block of
   * {@link ChainFormat#EXECUTED} that has a payload. It does not suit a network with a DA
   * committee, whose snapshots need a certificate.
   *
   * @param copies finds the decided blocks that the storage cannot read
   * @throws DecodeException if a block that is needed is missing or damaged
   */
  public static Bytes create(
      Block at,
      Bytes tree,
      EpochHistory epochs,
      ConsensusStorage storage,
      LongFunction<Optional<Block>> copies)
      throws DecodeException {
    MembersStateLoader stored = new MembersStateLoader(ChainFormat.BLOCK_TREE, storage, copies);
    return MembersSnapshotCodec.of(tree, stored.stateAt(at, epochs));
  }
}
