package io.hotshot4j.examples.sequencer.state;

import io.hotshot4j.api.storage.Durability;
import io.hotshot4j.api.storage.StoredBlock;
import io.hotshot4j.api.storage.WriteBatch;
import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CommitProof;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.EpochHistory;
import io.hotshot4j.api.types.Membership;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.examples.sequencer.node.SequencerException;
import io.hotshot4j.examples.sequencer.node.StateDirectory;
import io.hotshot4j.runtime.StoredRecords;
import io.hotshot4j.storage.FileStorage;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Backs up and restores the blocks that the proof of the last decided block certifies. The chain
 * continues on top of them. A member that rejoins gets them from a quorum of the others, but after
 * a forced rejoin the backup may be the only copy.
 */
final class CertifiedBlocks {
  private CertifiedBlocks() {}

  /** Returns the members without which the others are not a quorum. */
  static Stream<PublicKey> indispensable(Committee committee) {
    return IntStream.range(0, committee.size())
        .filter(committee::isInEveryQuorum)
        .mapToObj(index -> committee.member(index).key());
  }

  /**
   * Returns their records, or none if no member of the present epoch can need a forced rejoin. An
   * epoch that begins after the last block builds on that block and needs none.
   */
  static List<Bytes> toBackUp(StoredState state) {
    List<Bytes> records = new ArrayList<>();
    BlockHeight last = new BlockHeight(state.last());
    Membership present = state.epochs().at(last.next());
    if (last.isAfter(present.root().height())
        && indispensable(present.committee()).findAny().isPresent()) {
      try {
        CommitProof proof = StoredRecords.proof(state.block(state.last()).proof());
        for (Bytes record : state.storage().state().undecided()) {
          if (certifies(proof, StoredRecords.block(record).block())) {
            records.add(record);
          }
        }
      } catch (DecodeException e) {
        throw new SequencerException(
            "cannot read the last blocks in " + state.directory().path() + ": " + e.getMessage(),
            e);
      }
    }
    return records;
  }

  /** Verifies the records and adds them to a directory that has the decided blocks. */
  static void restore(List<Bytes> records, Path path, EpochHistory epochs) throws IOException {
    if (records.isEmpty()) {
      return;
    }
    try (StateDirectory directory = StateDirectory.open(path);
        FileStorage storage = FileStorage.open(directory.consensus())) {
      StoredBlock last = storage.recover().lastDecided().flatMap(storage::decided).orElseThrow();
      CommitProof proof = StoredRecords.proof(last.proof());
      List<WriteBatch.BlockRecord> blocks = new ArrayList<>();
      for (Bytes record : records) {
        StoredRecords.Kept kept = StoredRecords.block(record);
        Block block = kept.block();
        Optional<String> objection =
            certifies(proof, block)
                ? objectionToPayload(epochs, kept)
                : Optional.of("it is not in the commit proof of the last decided block");
        if (objection.isPresent()) {
          throw new SequencerException(
              "block " + block.height() + " of the file: " + objection.get());
        }
        blocks.add(new WriteBatch.BlockRecord(block.commitment(), block.view(), List.of(record)));
      }
      WriteBatch batch = new WriteBatch(Optional.empty(), blocks, List.of());
      storage.append(batch, Durability.SYNCED).toCompletableFuture().join();
    } catch (DecodeException e) {
      throw new SequencerException("a certified block of the file: " + e.getMessage(), e);
    } catch (CompletionException e) {
      throw new SequencerException("cannot write to " + path + ": " + e.getCause(), e);
    }
  }

  /** A closing block commits to no payload, not even to the empty one. */
  private static Optional<String> objectionToPayload(EpochHistory epochs, StoredRecords.Kept kept) {
    return kept.block().header().isClosing() && kept.payload().orElse(Bytes.EMPTY).isEmpty()
        ? Optional.empty()
        : ChainCheck.objectionToPayload(epochs, kept);
  }

  private static boolean certifies(CommitProof proof, Block block) {
    return proof.child().equals(block.leaf()) || proof.path().contains(block.leaf());
  }
}
