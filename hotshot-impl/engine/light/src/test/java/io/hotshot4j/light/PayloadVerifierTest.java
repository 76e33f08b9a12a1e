package io.hotshot4j.light;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.types.Availability;
import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.BlockHeader;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Membership;
import io.hotshot4j.api.types.Payload;
import io.hotshot4j.api.types.Sha256;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.api.types.View;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class PayloadVerifierTest {
  private static final Genesis ALL = new SampleBlocks().genesis().withMaxTransactions(2);
  private static final Genesis DISPERSED = ALL.withAvailability(Availability.committee(3));
  private static final Payload SENT = payload("sent");
  private static final Payload PHANTOM = payload("phant");

  private static Payload payload(String... contents) {
    return Payload.of(
        List.of(contents).stream()
            .map(text -> new NamespacedTransaction(7, Bytes.ofUtf8(text)).toTransaction())
            .toList());
  }

  /** A header that commits to one payload and was voted for with shares of another. */
  private static BlockHeader header(Payload committed, Payload dispersed) {
    return new BlockHeader(
        NamespaceTree.of(committed).commitment(),
        committed.encoded().length(),
        committed.transactions().size(),
        dispersed.encoded().isEmpty() ? Hash.ZERO : Sha256.hash(dispersed.encoded()),
        0,
        Hash.ZERO,
        Bytes.EMPTY);
  }

  private static Optional<Payload> verified(Genesis genesis, BlockHeader header, Payload payload) {
    return new PayloadVerifier(Membership.of(genesis), Sha256::hash)
        .payload(header, payload.encoded())
        .map(NamespaceTree::payload);
  }

  @Test
  void thePayloadMatchesBothCommitments() {
    assertEquals(Optional.of(SENT), verified(DISPERSED, header(SENT, SENT), SENT));
    assertEquals(Optional.empty(), verified(DISPERSED, header(PHANTOM, SENT), PHANTOM));
    assertEquals(Optional.empty(), verified(DISPERSED, header(PHANTOM, SENT), SENT));
    assertEquals(Optional.empty(), verified(DISPERSED, header(SENT, SENT), PHANTOM));
  }

  @Test
  void theEmptyPayloadIsNotDispersed() {
    BlockHeader empty = header(Payload.EMPTY, Payload.EMPTY);
    assertEquals(Optional.of(Payload.EMPTY), verified(DISPERSED, empty, Payload.EMPTY));
    assertEquals(Optional.empty(), verified(DISPERSED, empty, SENT));
  }

  @Test
  void whereAllKeepPayloadsTheHeaderIsEnough() {
    assertTrue(new PayloadVerifier(Membership.of(ALL), Sha256::hash).isVouchedFor());
    assertFalse(new PayloadVerifier(Membership.of(DISPERSED), Sha256::hash).isVouchedFor());
    assertEquals(Optional.of(SENT), verified(ALL, header(SENT, Payload.EMPTY), SENT));
    assertEquals(Optional.empty(), verified(ALL, header(SENT, Payload.EMPTY), PHANTOM));
  }

  @Test
  void aLaterEpochHasItsOwnLimits() {
    Membership first = Membership.of(ALL);
    var raise = first.nextEpoch(4, ALL.committee(), ALL.limits().withMaxTransactions(3));
    Block ending =
        Block.extending(
            first.root().leaf(), new View(1), first.epoch(), ALL.header().ending(raise));
    var second = new PayloadVerifier(first.next(ending), Sha256::hash);
    Payload three = payload("a", "b", "c");
    Payload four = payload("a", "b", "c", "d");
    assertTrue(second.payload(header(three, three), three.encoded()).isPresent());
    assertFalse(second.payload(header(four, four), four.encoded()).isPresent());
  }

  @Test
  void whatNoMemberCountsAsAPayloadIsNone() {
    Payload tooMany = payload("a", "b", "c");
    assertEquals(Optional.empty(), verified(ALL, header(tooMany, tooMany), tooMany));
    Payload cut = Payload.of(List.of(Transaction.of(Bytes.ofUtf8("12345678"))));
    BlockHeader header = header(cut, cut);
    Bytes damaged = cut.encoded().slice(0, cut.encoded().length() - 1);
    assertEquals(
        Optional.empty(),
        new PayloadVerifier(Membership.of(ALL), Sha256::hash).payload(header, damaged));
  }
}
