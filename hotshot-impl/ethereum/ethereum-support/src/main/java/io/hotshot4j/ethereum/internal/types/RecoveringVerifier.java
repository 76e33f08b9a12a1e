package io.hotshot4j.ethereum.internal.types;

import io.hotshot4j.api.crypto.Claim;
import io.hotshot4j.api.crypto.Verifier;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.api.types.Signature;
import io.hotshot4j.api.types.Statement;
import java.util.BitSet;
import java.util.List;

/**
 * A verifier with which a program gives the library a faster {@link KeyRecovery}. A state machine's
 * node or replay that has this verifier uses that recovery for the requests of wallets.
 *
 * @param delegate verifies all other signatures
 */
public record RecoveringVerifier(Verifier delegate, KeyRecovery recovery) implements Verifier {
  @Override
  public boolean verify(PublicKey key, Statement statement, Signature signature) {
    return delegate.verify(key, statement, signature);
  }

  @Override
  public BitSet verifyAll(List<Claim> claims) {
    return delegate.verifyAll(claims);
  }

  @Override
  public boolean isValidKey(PublicKey key) {
    return delegate.isValidKey(key);
  }

  @Override
  public void forget(PublicKey key) {
    delegate.forget(key);
  }

  @Override
  public Verifier forClients() {
    return delegate.forClients();
  }
}
