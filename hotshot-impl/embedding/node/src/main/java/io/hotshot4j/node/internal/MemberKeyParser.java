package io.hotshot4j.node.internal;

import io.hotshot4j.api.crypto.Verifier;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Member;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.crypto.Secp256k1;
import java.util.Optional;

/** Converts and checks the public keys that a user gives, for the scheme of a verifier. */
public final class MemberKeyParser {
  private MemberKeyParser() {}

  /** Parses a key. It is compressed if the scheme is secp256k1, and otherwise left as it is. */
  public static PublicKey parse(String hex, Verifier scheme) {
    return compressed(hex, scheme).orElseGet(() -> PublicKey.parse(hex));
  }

  /** Returns the compressed secp256k1 key, if the scheme accepts only that form. */
  private static Optional<PublicKey> compressed(String hex, Verifier scheme) {
    try {
      Bytes given = Bytes.ofHex(hex.strip());
      return given.length() < 64
              || (given.length() == 64 && scheme.isValidKey(new PublicKey(given)))
          ? Optional.empty()
          : Optional.of(Secp256k1.publicKey(given)).filter(scheme::isValidKey);
    } catch (IllegalArgumentException _) {
      return Optional.empty(); // The caller reports the key as it was given.
    }
  }

  /** Returns a message about the first member whose key the scheme refuses. */
  public static Optional<String> problem(Genesis genesis, Verifier scheme) {
    return genesis.committee().members().stream()
        .map(Member::key)
        .filter(key -> !scheme.isValidKey(key))
        .findFirst()
        .map(key ->
            "The genesis lists %s, which is not a valid public key; %s"
                .formatted(key, remedy(key, scheme)));
  }

  private static String remedy(PublicKey key, Verifier scheme) {
    return compressed(key.toString(), scheme).isPresent()
        ? "convert it to 33 bytes with Secp256k1.publicKey"
        : "copy it again. If the network has another signature scheme, give the node a suite of"
            + " that scheme";
  }
}
