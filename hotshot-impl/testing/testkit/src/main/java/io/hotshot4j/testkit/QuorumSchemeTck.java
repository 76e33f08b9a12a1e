package io.hotshot4j.testkit;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.crypto.CryptoSuite;
import io.hotshot4j.api.crypto.QuorumScheme;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.Member;
import io.hotshot4j.api.types.Signature;
import io.hotshot4j.api.types.SignerSet;
import io.hotshot4j.api.types.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/**
 * Checks the contract of {@link QuorumScheme}. The engine, not the scheme, checks that signers have
 * enough stake, so a proof by one member is as valid as a proof by all.
 */
public abstract class QuorumSchemeTck {
  private static final int MEMBERS = 7;

  /**
   * Returns a member's suite. Each number must always give the same, distinct key.
   *
   * @param number 0 to 9
   */
  protected abstract CryptoSuite suite(int number);

  /** Returns the time limit for one operation. */
  protected Duration patience() {
    return Duration.ofSeconds(20);
  }

  private Committee committee() {
    List<Member> members = new ArrayList<>();
    for (int number = 0; number < MEMBERS; number++) {
      members.add(new Member(suite(number).signer().publicKey(), 1 + number));
    }
    return Committee.of(members);
  }

  private QuorumScheme scheme() {
    return suite(0).quorums();
  }

  private Signature signature(int number, Statement statement) {
    return new Waiting(patience()).result("signing", suite(number).signer().sign(statement));
  }

  private Bytes proof(Statement statement, int... members) {
    SortedMap<Integer, Signature> signatures = new TreeMap<>();
    for (int member : members) {
      signatures.put(member, signature(member, statement));
    }
    return scheme().assemble(committee(), statement, signatures);
  }

  private boolean verifies(Statement statement, SignerSet signers, Bytes proof) {
    return scheme().verify(committee(), statement, signers, proof);
  }

  @Test
  @DisplayName("a proof by any set of members verifies, whatever their stake")
  void everySetOfMembersCanProve() {
    for (int[] members : new int[][] {{0}, {6}, {0, 6}, {1, 2, 4}, {0, 1, 2, 3, 4, 5, 6}}) {
      assertTrue(
          verifies(Statements.vote(), SignerSet.of(members), proof(Statements.vote(), members)),
          () -> "rejected a proof by " + SignerSet.of(members));
    }
  }

  @Test
  @DisplayName("R-09: no proof exceeds maxProofLength, which never shrinks with more signers")
  void proofsKeepTheirGreatestLength() {
    int before = 0;
    for (int size = 1; size <= MEMBERS; size++) {
      int[] members = IntStream.range(MEMBERS - size, MEMBERS).toArray();
      int most = scheme().maxProofLength(size);
      assertTrue(
          proof(Statements.vote(), members).length() <= most, "proof too long; signers: " + size);
      assertTrue(most >= before, "maxProofLength decreased; signers: " + size);
      before = most;
    }
  }

  @Test
  @DisplayName("B-23 to B-26: a proof is valid for only one statement")
  void proofsAreForOneStatement() {
    Bytes proof = proof(Statements.vote(), 0, 2, 5);
    for (Statement other : Statements.others()) {
      assertFalse(verifies(other, SignerSet.of(0, 2, 5), proof), () -> "also valid for " + other);
    }
  }

  @Test
  @DisplayName("B-17: a proof is valid only for its exact set of signers")
  void proofsAreByTheClaimedSigners() {
    Bytes proof = proof(Statements.vote(), 0, 2, 5);
    for (int[] claimed :
        new int[][] {{}, {0}, {0, 2}, {2, 5}, {0, 1, 2, 5}, {0, 2, 5, 6}, {0, 2, 6}, {1, 3, 4}}) {
      assertFalse(
          verifies(Statements.vote(), SignerSet.of(claimed), proof),
          () -> "also valid for signers " + SignerSet.of(claimed));
    }
  }

  @Test
  @DisplayName("B-19: signer indices outside the committee yield false, never an exception")
  void signersBeyondTheCommitteeProveNothing() {
    Bytes proof = proof(Statements.vote(), 0, 2, 5);
    for (int[] claimed : new int[][] {{0, 2, MEMBERS}, {MEMBERS}, {4095}, {0, 2, 5, 4095}}) {
      assertFalse(
          verifies(Statements.vote(), SignerSet.of(claimed), proof),
          () -> "accepted signers " + SignerSet.of(claimed));
    }
  }

  @Test
  @DisplayName("B-18: one member's signature does not count for another")
  void oneSignatureCountsOnce() {
    Statement vote = Statements.vote();
    expectNoProof(signature(0, vote), signature(0, vote), "accepted the same signature twice");
    expectNoProof(signature(1, vote), signature(2, vote), "accepted swapped signatures");
  }

  @Test
  @DisplayName("a non-member's signature, or one on another statement, invalidates a proof")
  void foreignSignaturesSpoilAProof() {
    Statement vote = Statements.vote();
    expectNoProof(signature(0, vote), signature(9, vote), "accepted a non-member's signature");
    for (Statement other : Statements.others()) {
      expectNoProof(signature(0, vote), signature(1, other), "accepted a signature on " + other);
    }
  }

  @Test
  @DisplayName("B-24: a proof is bound to one committee and its order")
  void proofsAreByOneCommittee() {
    Bytes proof = proof(Statements.vote(), 0, 2, 5);
    List<Member> reversed = new ArrayList<>(committee().members());
    Collections.reverse(reversed);
    assertFalse(
        scheme().verify(Committee.of(reversed), Statements.vote(), SignerSet.of(0, 2, 5), proof),
        "also valid with the members in another order");
    Committee smaller = Committee.of(committee().members().subList(0, 3));
    assertFalse(
        scheme().verify(smaller, Statements.vote(), SignerSet.of(0, 2, 5), proof),
        "also valid for a smaller committee");
  }

  @Test
  @DisplayName("B-20, B-28: an altered, truncated or extended proof is invalid")
  void proofsAreNotMalleable() {
    Bytes genuine = proof(Statements.vote(), 0, 2, 5);
    SignerSet signers = SignerSet.of(0, 2, 5);
    byte[] bytes = genuine.toByteArray();
    for (int bit = 0; bit < 8 * bytes.length; bit += 7) {
      byte[] changed = bytes.clone();
      changed[bit / 8] ^= (byte) (1 << bit % 8);
      int flipped = bit;
      assertFalse(
          verifies(Statements.vote(), signers, Bytes.wrap(changed)),
          () -> "still valid with bit " + flipped + " flipped");
    }
    for (int length : new int[] {0, 1, bytes.length - 1, bytes.length + 1, 2 * bytes.length}) {
      byte[] resized = java.util.Arrays.copyOf(bytes, length);
      assertFalse(
          verifies(Statements.vote(), signers, Bytes.wrap(resized)),
          () -> "still valid with " + length + " bytes");
    }
  }

  @Test
  @DisplayName("B-28: a malformed proof yields false, never an exception")
  void garbageIsNoProof() {
    Random random = new Random(6);
    for (int i = 0; i < 200; i++) {
      byte[] bytes = new byte[random.nextInt(scheme().maxProofLength(3) + 10)];
      random.nextBytes(bytes);
      assertFalse(verifies(Statements.vote(), SignerSet.of(0, 2, 5), Bytes.wrap(bytes)));
      assertFalse(
          verifies(Statements.vote(), SignerSet.NONE, Bytes.wrap(bytes)), "accepted no signers");
    }
    assertFalse(
        verifies(Statements.vote(), SignerSet.NONE, Bytes.EMPTY), "accepted an empty proof");
  }

  /** A scheme may also refuse to assemble what is no proof. */
  private void expectNoProof(Signature ofMember0, Signature ofMember1, String what) {
    SortedMap<Integer, Signature> signatures = new TreeMap<>(Map.of(0, ofMember0, 1, ofMember1));
    Bytes proof;
    try {
      proof = scheme().assemble(committee(), Statements.vote(), signatures);
    } catch (IllegalArgumentException _) {
      return;
    }
    assertFalse(verifies(Statements.vote(), SignerSet.of(0, 1), proof), what);
  }
}
