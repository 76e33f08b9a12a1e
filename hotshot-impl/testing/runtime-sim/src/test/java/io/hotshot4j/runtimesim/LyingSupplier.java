package io.hotshot4j.runtimesim;

import io.hotshot4j.api.HotShotNode;
import io.hotshot4j.api.app.DecidedBlock;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CommitProof;
import io.hotshot4j.api.types.Leaf;
import io.hotshot4j.core.message.RangeResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The ways in which a member that has the blocks can spoil its answers to range requests. */
enum LyingSupplier {
  HONEST,
  SILENT,
  DENIES,
  DROPS_PAYLOADS,
  SENDS_ONE_BLOCK,
  DROPS_PROOF,
  PADS_PROOF;

  private static final int PADDING = 150;

  /** Returns what the member sends in place of a range. */
  Optional<RangeResponse> spoil(RangeResponse range, HotShotNode member) {
    List<RangeResponse.Entry> blocks = range.blocks();
    if (this == SILENT || blocks.isEmpty()) {
      return Optional.of(range).filter(_ -> this != SILENT);
    }
    Optional<CommitProof> proof = range.proof();
    switch (this) {
      case DENIES -> {
        blocks = List.of();
        proof = Optional.empty();
      }
      case DROPS_PAYLOADS ->
          blocks =
              blocks.stream().map(it -> new RangeResponse.Entry(it.block(), Bytes.EMPTY)).toList();
      case SENDS_ONE_BLOCK -> {
        blocks = blocks.subList(0, 1);
        proof = member.decided(blocks.getFirst().block().height()).map(DecidedBlock::proof);
      }
      case DROPS_PROOF -> proof = Optional.empty();
      case PADS_PROOF -> proof = proof.map(it -> pad(it, member));
      default -> {}
    }
    return Optional.of(new RangeResponse(range.decided(), blocks, proof));
  }

  /** Proves a block with the certificate of a much later one, which needs no keys. */
  private static CommitProof pad(CommitProof proof, HotShotNode member) {
    List<Leaf> path = new ArrayList<>();
    CommitProof padded = proof;
    for (long at = proof.subject().height().value(); path.size() < PADDING; ) {
      Optional<CommitProof> above = member.decided(new BlockHeight(at)).map(DecidedBlock::proof);
      if (above.isEmpty()
          || !above.get().childQc().epoch().equals(proof.childQc().epoch())
          || path.size() + above.get().path().size() > CommitProof.MAX_PATH) {
        break;
      }
      path.addAll(above.get().path());
      padded = new CommitProof(path, above.get().child(), above.get().childQc());
      at += above.get().path().size();
    }
    return padded;
  }
}
