package io.hotshot4j.light;

import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CanonicalReader;
import io.hotshot4j.api.types.CanonicalWriter;
import io.hotshot4j.api.types.CommitProof;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.EpochEnd;
import io.hotshot4j.api.types.Leaf;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A {@link StateProof} with everything that a wallet needs to verify it from the genesis:
 *
 * <pre>{@code
 * var verifier = new FinalityVerifier(genesis, Ed25519.quorumScheme());
 * Optional<Bytes> balance = CertifiedStateProof.decode(bytes).verify(verifier, "balance/alice");
 * }</pre>
 *
 * <p>It proves the state after {@link #block}, not that this block is recent: check its height or
 * timestamp. Keep the verifier, because former members cannot deceive one that has seen their epoch
 * end. Send its latest epoch with each request, and the node leaves out the proofs of epoch ends
 * that the verifier already has.
 *
 * @param ends the consecutive ends of epochs up to the last one, from the first that the verifier
 *     lacks or earlier
 * @param block the block whose header commits to the state
 * @param finality the block's commit proof; present only if the block is above the last end
 * @param links otherwise the leaves between the block and the last end, in ascending order
 * @param state the proof against the block's header
 */
public record CertifiedStateProof(
    List<EpochEnd> ends,
    Block block,
    Optional<CommitProof> finality,
    List<Leaf> links,
    StateProof state) {
  private static final int FORMAT = 1;

  /** Throws an {@link IllegalArgumentException} unless the parts fit the block's height. */
  public CertifiedStateProof {
    ends = List.copyOf(ends);
    links = List.copyOf(links);
    long below = belowLastEnd(ends, block);
    if (finality.isPresent() != (below < 0) || links.size() != Math.max(0, below - 1)) {
      throw new IllegalArgumentException(
          "a block above the last end needs a commit proof, and any other the leaves up to that end");
    }
  }

  private static long belowLastEnd(List<EpochEnd> ends, Block block) {
    return ends.isEmpty() ? -1 : ends.getLast().block().height().value() - block.height().value();
  }

  /** Like {@link #verify(FinalityVerifier, Bytes)}, for the UTF-8 encoding of a key. */
  public Optional<Bytes> verify(FinalityVerifier verifier, String key) throws DecodeException {
    return verify(verifier, Bytes.ofUtf8(key));
  }

  /**
   * Returns the value of a key in the state after the block, or empty if the key is absent. The
   * verifier keeps the valid ends of epochs. If it already knows a later end than this proof has,
   * ask for a new proof.
   *
   * @throws DecodeException unless the block is final, and the state's proof {@linkplain
   *     StateProof#verify(io.hotshot4j.api.types.BlockHeader, Bytes) is valid} for that key
   */
  public Optional<Bytes> verify(FinalityVerifier verifier, Bytes key) throws DecodeException {
    Optional<Bytes> value = state.verify(block.header(), key);
    Optional<String> objection = follow(verifier).or(() -> objectionToBlock(verifier));
    if (objection.isPresent()) {
      throw new DecodeException(
          "the block at height " + block.height() + " is not proven final: " + objection.get());
    }
    return value;
  }

  private Optional<String> follow(FinalityVerifier verifier) {
    EpochFollower follower = verifier.follow();
    Epoch next = ends.isEmpty() ? block.leaf().epoch() : ends.getFirst().epoch();
    if (next.compareTo(follower.next()) > 0) {
      return Optional.of(
          "the end of epoch %s is missing; ask for a proof from that epoch"
              .formatted(follower.next()));
    }
    for (EpochEnd end : ends) {
      Optional<String> objection =
          end.epoch().equals(next)
              ? follower.add(end).or(() -> verifier.objectionToCopy(end))
              : Optional.of("the end of epoch " + next + " is missing");
      if (objection.isPresent()) {
        return objection;
      }
      next = next.next();
    }
    Epoch known = verifier.epochs().latest().epoch();
    if (known.compareTo(next) > 0) {
      return Optional.of("epoch " + next + " has ended since; ask a current node for a new proof");
    }
    return verifier
        .missingCheckpoint()
        .map(checkpoint -> "its ends of epochs do not reach the checkpoint " + checkpoint);
  }

  /**
   * Returns why the block is not proven final, or empty if it is. A block of an ended epoch must be
   * linked to the last epoch end, because a former committee can certify any block of its epoch but
   * cannot forge that link.
   */
  private Optional<String> objectionToBlock(FinalityVerifier verifier) {
    if (finality.isPresent()) {
      return block.header().end().isPresent()
          ? Optional.of("the end of its epoch is missing")
          : verifier.objectionTo(block, finality.get());
    }
    Leaf end = ends.getLast().block().leaf();
    Leaf top = block.leaf();
    boolean isLinked = true;
    for (Leaf link : links) {
      isLinked &= link.isChildOf(top);
      top = link;
    }
    return isLinked && (end.equals(top) || end.isChildOf(top))
        ? Optional.empty()
        : Optional.of("it is not an ancestor of the end of epoch " + end.epoch());
  }

  /** Returns the canonical encoding. */
  public Bytes encoded() {
    CanonicalWriter writer = new CanonicalWriter(4096).u8(FORMAT).i32(ends.size());
    ends.forEach(end -> writer.bytes(end.encoded()));
    block.write(writer);
    finality.ifPresent(proof -> proof.write(writer));
    links.forEach(link -> link.write(writer));
    return state.write(writer).toBytes();
  }

  /** Decodes the result of {@link #encoded}, without verifying it. */
  public static CertifiedStateProof decode(Bytes encoded) throws DecodeException {
    CanonicalReader reader = new CanonicalReader(encoded);
    int format = reader.u8();
    if (format != FORMAT) {
      throw new DecodeException("unsupported proof format " + format + "; expected " + FORMAT);
    }
    List<EpochEnd> ends = new ArrayList<>();
    for (int left = reader.count(reader.remaining(), "number of ends"); left > 0; left--) {
      ends.add(EpochEnd.decode(reader.bytes(reader.remaining(), "length of an end")));
    }
    Block block = Block.read(reader);
    long below = belowLastEnd(ends, block);
    Optional<CommitProof> finality =
        below < 0 ? Optional.of(CommitProof.read(reader)) : Optional.empty();
    List<Leaf> links = new ArrayList<>();
    while (links.size() < below - 1) {
      links.add(Leaf.read(reader));
    }
    StateProof state = StateProof.read(reader);
    reader.end();
    return new CertifiedStateProof(ends, block, finality, links, state);
  }
}
