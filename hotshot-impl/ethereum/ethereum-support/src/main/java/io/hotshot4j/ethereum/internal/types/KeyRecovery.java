package io.hotshot4j.ethereum.internal.types;

import io.hotshot4j.api.types.Hash;
import java.util.Optional;

/**
 * Recovers the signers of Ethereum signatures. Every implementation must give exactly the results
 * of {@link EthereumSignature#signer}, because the members of one network may use different ones.
 * Thread-safe.
 */
public interface KeyRecovery {
  /** The library's own recovery, in pure Java. */
  KeyRecovery JAVA = (hash, signature) -> signature.signer(hash);

  /** Returns the address that signed the hash; empty if there is none. */
  Optional<EthereumAddress> signer(Hash hash, EthereumSignature signature);

  /** Returns whether recovery from this hash and signature yields {@code account}. */
  default boolean isSigner(EthereumAddress account, Hash hash, EthereumSignature signature) {
    return signer(hash, signature).filter(account::equals).isPresent();
  }
}
