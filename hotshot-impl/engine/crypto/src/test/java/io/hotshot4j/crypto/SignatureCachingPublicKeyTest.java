package io.hotshot4j.crypto;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.crypto.CryptoSuite;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CanonicalWriter;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Signature;
import io.hotshot4j.api.types.SignerSet;
import io.hotshot4j.api.types.SigningDomain;
import io.hotshot4j.api.types.Statement;
import io.hotshot4j.api.types.View;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Somebody wants a forged signature to pass for one that was verified before. */
class SignatureCachingPublicKeyTest {
  private final List<KeyPair> pairs =
      IntStream.range(0, 3).mapToObj(Ed25519::insecureKeyPair).toList();
  private final Committee committee = Committee.ofEqualStake(Ed25519.publicKeys(pairs));
  private final CryptoSuite suite = Ed25519.suite(pairs.get(0));
  private int checks;

  /** Says yes to signatures that begin with the message. */
  private final SignatureCachingPublicKey key =
      new SignatureCachingPublicKey((message, signature) -> {
        checks++;
        return signature.slice(0, message.length()).equals(message);
      });

  private static Bytes signature(String message, int filler) {
    Bytes text = Bytes.ofUtf8(message);
    byte[] rest = new byte[64 - text.length()];
    rest[0] = (byte) filler;
    return new CanonicalWriter(64).raw(text).raw(Bytes.wrap(rest)).toBytes();
  }

  @Test
  void aValidSignatureIsCheckedOnceAndAnInvalidOneEachTime() {
    Bytes good = signature("a", 0);
    for (int i = 0; i < 3; i++) {
      assertTrue(key.verify(Bytes.ofUtf8("a"), good));
    }
    assertEquals(1, checks);
    for (int i = 0; i < 3; i++) {
      assertFalse(key.verify(Bytes.ofUtf8("b"), good), "it is of another message");
    }
    assertEquals(4, checks);
    assertTrue(key.verify(Bytes.ofUtf8("a"), signature("a", 1)));
    assertEquals(5, checks, "other bytes are another signature");
  }

  @Test
  void theLastOnesAreRemembered() {
    for (int i = 0; i <= SignatureCachingPublicKey.REMEMBERED; i++) {
      assertTrue(key.verify(Bytes.ofUtf8("a"), signature("a", i)));
    }
    checks = 0;
    for (int i = SignatureCachingPublicKey.REMEMBERED; i > 0; i--) {
      assertTrue(key.verify(Bytes.ofUtf8("a"), signature("a", i)));
    }
    assertEquals(0, checks);
    assertTrue(key.verify(Bytes.ofUtf8("a"), signature("a", 0)));
    assertEquals(1, checks, "the oldest made room");
  }

  /** The suite's verifier and its certificates share what is known, and nothing else. */
  @Test
  void aKnownSignatureIsWorthNothingElsewhere() {
    Statement said = vote(1);
    List<Signature> signatures = pairs.stream().map(pair -> pair.sign(said.encoded())).toList();
    for (int i = 0; i < 3; i++) {
      assertTrue(suite.verifier().verify(pairs.get(i).publicKey(), said, signatures.get(i)));
    }
    Bytes proof = join(signatures, 0, 1);
    SignerSet both = SignerSet.of(0, 1);
    assertTrue(suite.quorums().verify(committee, said, both, proof));
    assertFalse(suite.quorums().verify(committee, vote(2), both, proof), "another statement");
    assertFalse(suite.quorums().verify(committee, said, SignerSet.of(0, 2), proof), "another key");
    assertFalse(suite.quorums().verify(committee, said, both, join(signatures, 1, 0)), "swapped");
    assertFalse(suite.quorums().verify(committee, said, both, join(signatures, 0, 0)), "one twice");
    assertFalse(suite.verifier().verify(pairs.get(1).publicKey(), said, signatures.getFirst()));
  }

  private static Statement vote(long view) {
    return Statement.vote(
        new SigningDomain(1, 0, Hash.ZERO), Epoch.FIRST, new View(view), Hash.ZERO);
  }

  private static Bytes join(List<Signature> signatures, int one, int other) {
    return new CanonicalWriter(128)
        .raw(signatures.get(one).encoded())
        .raw(signatures.get(other).encoded())
        .toBytes();
  }
}
