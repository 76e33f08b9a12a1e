package io.hotshot4j.support.internal.genesis;

import io.hotshot4j.api.types.Genesis;
import java.security.SecureRandom;

/** Tells a new network from any other with the same members, so that no signature fits both. */
public final class RandomChainId {
  private RandomChainId() {}

  /** Returns a copy of a genesis with a random chain id, of the 53 bits that JSON parsers keep. */
  public static Genesis applyTo(Genesis genesis) {
    return genesis.withChainId(new SecureRandom().nextLong(1, 1L << 53));
  }
}
