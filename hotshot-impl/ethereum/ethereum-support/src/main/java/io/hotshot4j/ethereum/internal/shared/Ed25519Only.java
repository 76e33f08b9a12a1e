package io.hotshot4j.ethereum.internal.shared;

import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Member;
import java.util.Optional;
import java.util.function.Function;

/**
 * Checks that a network uses Ed25519 keys, for features whose formats or contracts support no
 * others.
 */
public final class Ed25519Only {
  private static final int KEY_BYTES = 32;

  private Ed25519Only() {}

  /** Returns an error message if a member's key is not an Ed25519 key, and otherwise empty. */
  public static Optional<String> objection(String feature, Genesis genesis) {
    return genesis.committee().members().stream()
        .map(Member::key)
        .filter(key -> key.encoded().length() != KEY_BYTES)
        .findFirst()
        .map(key ->
            "%s supports only Ed25519, but the member %s has another signature scheme"
                .formatted(feature, key));
  }

  /** Throws the exception made by {@code failure} if a member's key is not an Ed25519 key. */
  public static void require(
      String feature, Genesis genesis, Function<String, RuntimeException> failure) {
    Optional<String> objection = objection(feature, genesis);
    if (objection.isPresent()) {
      throw failure.apply(objection.get());
    }
  }
}
