package io.hotshot4j.crypto;

import io.hotshot4j.api.crypto.Claim;
import io.hotshot4j.api.crypto.EquivocationProof;
import io.hotshot4j.api.crypto.Verifier;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Membership;
import io.hotshot4j.api.types.Statement;
import io.hotshot4j.api.types.View;
import io.hotshot4j.fuzz.Laws;
import java.util.List;
import java.util.Map;

/** Proofs of equivocation in a secp256k1 network, and that scheme's private keys. */
public final class EvidenceFuzz {
  private static final Secp256k1Key KEY =
      Secp256k1Key.of(Bytes.ofHex("01".repeat(32)).toByteArray());
  private static final Membership EPOCH =
      Membership.of(
          Genesis.of(Committee.ofEqualStake(List.of(KEY.publicKey()))).withProtocolVersion(1));
  private static final EquivocationProof GENUINE = EquivocationProof.of(timeout(1), timeout(2));
  private static final Verifier VERIFIER = Secp256k1.verifier();

  private EvidenceFuzz() {}

  private static Claim timeout(long highQc) {
    Statement statement =
        Statement.timeout(EPOCH.domain(), EPOCH.epoch(), new View(3), new View(highQc));
    return new Claim(KEY.publicKey(), statement, KEY.sign(statement.encoded()));
  }

  /** One execution. */
  public static void fuzzerTestOneInput(byte[] data) {
    Laws.canonical(data, 10, EquivocationProof::decode, EquivocationProof::encoded)
        .ifPresent(proof -> {
          Laws.require(
              proof.objectionTo(EPOCH, VERIFIER).isEmpty() == proof.equals(GENUINE),
              "only the genuine proof is accepted");
          Laws.require(
              VERIFIER.isValidKey(proof.culprit()) || !proof.equals(GENUINE),
              "the member's key is valid");
        });
    try {
      Laws.require(
          VERIFIER.isValidKey(Secp256k1Key.decode(data).publicKey()), "a decoded key is valid");
    } catch (Pkcs8Exception e) {
      Laws.requireReason(e);
    }
  }

  /** Real encodings, by name. */
  public static Map<String, byte[]> seeds() {
    return Map.of("proof", GENUINE.encoded().toByteArray(), "key", KEY.encode());
  }
}
