package io.hotshot4j.light;

import static io.hotshot4j.light.SampleEpochs.GENESIS;
import static io.hotshot4j.light.SampleEpochs.PLAIN;
import static io.hotshot4j.light.SampleEpochs.child;
import static io.hotshot4j.light.SampleEpochs.end;
import static io.hotshot4j.light.SampleEpochs.ending;
import static io.hotshot4j.light.SampleEpochs.proof;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.BlockHeader;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CanonicalWriter;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.EpochEnd;
import io.hotshot4j.api.types.Leaf;
import io.hotshot4j.api.types.NextEpoch;
import io.hotshot4j.api.types.Sha256;
import io.hotshot4j.crypto.Ed25519;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The member is key 0, then 1, then 2. Every block has a state in which "k" is "v". */
class CertifiedStateProofTest {
  private static final Bytes VALUE = Bytes.ofUtf8("v");
  private static final Bytes LEAF =
      new CanonicalWriter(0).u8(0).bytes(Bytes.ofUtf8("\0k")).bytes(VALUE).toBytes();
  private static final StateProof STATE = new StateProof(3, List.of(LEAF), List.of(LEAF));
  private static final BlockHeader HEADER =
      PLAIN.withStateCommitment(
          CanonicalWriter.tagged("hotshot4j/state", 0).hash(Sha256.hash(LEAF)).i64(3).sha256());

  private final Block old = child(GENESIS.block(), 1, HEADER);
  private final EpochEnd first = end(ending(old, 1, 1), 0);
  private final Block middle = child(first.block(), 2, HEADER);
  private final EpochEnd second =
      end(
          child(
              middle,
              2,
              HEADER.ending(
                  NextEpoch.of(SampleEpochs.GENESIS.protocolVersion(), SampleEpochs.committee(2)))),
          1);
  private final Block recent = child(second.block(), 3, HEADER);
  private final List<EpochEnd> ends = List.of(first, second);

  private static FinalityVerifier fresh() {
    return new FinalityVerifier(GENESIS, Ed25519.quorumScheme());
  }

  private static CertifiedStateProof signed(List<EpochEnd> ends, Block block, int key) {
    return new CertifiedStateProof(ends, block, Optional.of(proof(block, key)), List.of(), STATE);
  }

  private CertifiedStateProof linked(Block block, Block... links) {
    List<Leaf> leaves = Stream.of(links).map(Block::leaf).toList();
    return new CertifiedStateProof(ends, block, Optional.empty(), leaves, STATE);
  }

  private List<CertifiedStateProof> genuine() {
    return List.of(
        signed(ends, recent, 2),
        linked(second.block()),
        linked(middle),
        linked(old, first.block(), middle));
  }

  private static void assertRefused(
      String expected, CertifiedStateProof proof, FinalityVerifier verifier) {
    String refusal =
        assertThrows(DecodeException.class, () -> proof.verify(verifier, "k")).toString();
    assertTrue(refusal.contains(expected), refusal);
  }

  @Test
  void blocksOfEveryEpochVerifyFromTheGenesisOrACheckpoint() throws DecodeException {
    for (CertifiedStateProof proof : genuine()) {
      assertEquals(proof, CertifiedStateProof.decode(proof.encoded()));
      assertEquals(Optional.of(VALUE), proof.verify(fresh(), "k"));
      for (EpochEnd end : ends) {
        var verifier = new FinalityVerifier(GENESIS, Ed25519.quorumScheme(), Checkpoint.of(end));
        assertEquals(Optional.empty(), proof.verify(verifier, "other"));
      }
    }
  }

  /** A verifier that knows the ends must not skip the copies in the proof. */
  @Test
  @Tag("slow")
  void noAlteredEncodingVerifies() throws DecodeException {
    FinalityVerifier verifier = fresh();
    for (CertifiedStateProof proof :
        List.of(genuine().get(0), genuine().get(3), signed(List.of(), recent, 2))) {
      proof.verify(verifier, "k");
      byte[] intact = proof.encoded().toByteArray();
      for (int i = 0; i <= intact.length; i++) {
        byte[] flipped = Arrays.copyOf(intact, Math.max(intact.length, i + 1));
        flipped[i] ^= (byte) (1 << i % 8);
        for (byte[] altered : List.of(flipped, Arrays.copyOf(intact, i % intact.length))) {
          assertThrows(
              DecodeException.class,
              () -> CertifiedStateProof.decode(Bytes.wrap(altered)).verify(verifier, "k"),
              "byte " + i);
        }
      }
    }
  }

  @Test
  void formerMembersCannotDeceiveAVerifierThatKnowsTheirEnd() throws DecodeException {
    Block forged = SampleBlocks.child(GENESIS.block(), HEADER.stateCommitment(), 2);
    FinalityVerifier verifier = fresh();
    assertEquals(Optional.of(VALUE), signed(List.of(), forged, 0).verify(verifier, "k"));
    assertRefused("not an ancestor", linked(forged, first.block(), middle), verifier);
    assertRefused("epoch 1 has ended", signed(List.of(), forged, 0), verifier);
    assertRefused("not an ancestor", linked(child(first.block(), 1, HEADER)), verifier);
    assertRefused("not an ancestor", linked(child(middle, 2, HEADER)), verifier);
    assertRefused("not from a quorum", signed(ends, recent, 1), verifier);
  }

  @Test
  void everyEndIsNeededOnceAndInOrder() throws DecodeException {
    FinalityVerifier verifier = fresh();
    assertRefused("its epoch is missing", signed(List.of(first), second.block(), 1), verifier);
    signed(ends, recent, 2).verify(verifier, "k");
    assertRefused("epoch 1 is missing", signed(List.of(second), recent, 2), fresh());
    assertRefused("epoch 1 is missing", signed(List.of(), recent, 2), fresh());
    assertRefused("epoch 2 is missing", signed(List.of(first, first, second), recent, 2), verifier);
    assertRefused(
        "do not reach the checkpoint",
        new CertifiedStateProof(List.of(first), old, Optional.empty(), List.of(), STATE),
        new FinalityVerifier(GENESIS, Ed25519.quorumScheme(), Checkpoint.of(second)));
  }

  @Test
  void knownEndsMayBeLeftOutWithoutHelpingFormerMembers() throws DecodeException {
    FinalityVerifier verifier = fresh();
    signed(List.of(first), middle, 1).verify(verifier, "k");
    assertRefused("epoch 2 is missing", signed(List.of(), recent, 2), verifier);
    assertEquals(Optional.of(VALUE), signed(List.of(second), recent, 2).verify(verifier, "k"));
    assertEquals(Optional.of(VALUE), signed(List.of(), recent, 2).verify(verifier, "k"));

    assertRefused("epoch 2 has ended", signed(List.of(), middle, 1), verifier);
    assertRefused("not from a quorum", signed(List.of(), recent, 1), verifier);
    assertRefused("begins above", signed(List.of(), child(old, 3, HEADER), 2), verifier);
    assertRefused(
        "epoch 1 is missing",
        signed(List.of(second), recent, 2),
        new FinalityVerifier(GENESIS, Ed25519.quorumScheme(), Checkpoint.of(second)));
  }

  @Test
  void thePartsMustFitTheHeight() {
    assertThrows(IllegalArgumentException.class, () -> linked(recent));
    assertThrows(IllegalArgumentException.class, () -> linked(old, middle));
    assertThrows(IllegalArgumentException.class, () -> signed(ends, middle, 1));
  }
}
