package io.hotshot4j.node.chain;

import io.hotshot4j.api.storage.WriteBatch;
import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CommitProof;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Membership;
import io.hotshot4j.node.NodeException;
import io.hotshot4j.runtime.internal.shared.StoredRecords;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Backs up and restores the undecided blocks that the proof of the last decided block certifies.
 * The chain continues on top of them. A member that rejoins gets them from a quorum of the others,
 * but if it is forced to rejoin without them, the backup may be the only copy.
 */
final class CertifiedBlocksBackup {
  private CertifiedBlocksBackup() {}

  /**
   * Returns the records of the undecided blocks that the last commit proof certifies. Returns none
   * unless some member of the current epoch is in every quorum, and so could be forced to rejoin
   * from its backup alone, as the others are no quorum. An epoch that begins right after the last
   * block builds on that block and needs none either.
   */
  static List<Bytes> toBackUp(StoredChainView state) {
    List<Bytes> records = new ArrayList<>();
    BlockHeight last = new BlockHeight(state.last());
    Membership present = state.epochs.at(last.next());
    Committee committee = present.committee();
    if (last.isAfter(present.root().height())
        && IntStream.range(0, committee.size()).anyMatch(committee::isInEveryQuorum)) {
      try {
        CommitProof proof = state.block(state.last()).proof();
        for (Bytes record : state.storage.state().undecided()) {
          if (certifies(proof, StoredRecords.block(record).block())) {
            records.add(record);
          }
        }
      } catch (DecodeException e) {
        throw new NodeException(
            "cannot read the last blocks in " + state.home.path() + ": " + e.getMessage(), e);
      }
    }
    return records;
  }

  /**
   * Verifies block records against the proof of the last decided block, and returns the batch that
   * stores them.
   */
  static WriteBatch toRestore(List<Bytes> records, CommitProof proof, ChainVerifier check) {
    List<WriteBatch.BlockRecord> blocks = new ArrayList<>();
    for (Bytes record : records) {
      StoredRecords.Kept kept;
      try {
        kept = StoredRecords.block(record);
      } catch (DecodeException e) {
        throw new NodeException("a certified block of the file: " + e.getMessage(), e);
      }
      Block block = kept.block();
      Optional<String> objection =
          certifies(proof, block)
              ? objectionToPayload(check, kept)
              : Optional.of("it is not in the commit proof of the last decided block");
      if (objection.isPresent()) {
        throw new NodeException("block " + block.height() + " of the file: " + objection.get());
      }
      blocks.add(new WriteBatch.BlockRecord(block.commitment(), block.view(), List.of(record)));
    }
    return new WriteBatch(Optional.empty(), blocks, List.of());
  }

  /**
   * Returns why a block's payload is invalid, if it is. A closing block (one that only serves to
   * make an epoch's last block final) without a payload is accepted unchecked, because it commits
   * to no payload, not even to the empty one.
   */
  private static Optional<String> objectionToPayload(ChainVerifier check, StoredRecords.Kept kept) {
    return kept.block().header().isClosing() && kept.payload().orElse(Bytes.EMPTY).isEmpty()
        ? Optional.empty()
        : check.objectionToPayload(kept);
  }

  private static boolean certifies(CommitProof proof, Block block) {
    return proof.child().equals(block.leaf()) || proof.path().contains(block.leaf());
  }
}
