package io.hotshot4j.state.internal.app;

import io.hotshot4j.api.crypto.Verifier;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.SigningDomain;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.state.internal.store.Lru;
import io.hotshot4j.state.internal.wire.Envelope;

/** Decodes requests and verifies each signature once, for the pool and the block. Any thread. */
public final class Signatures {
  private static final int REMEMBERED = 32_768;

  final Verifier verifier;
  private final SigningDomain domain;
  private final Lru<Hash, Boolean> valid = new Lru<>(REMEMBERED, any -> 1);

  Signatures(Genesis genesis, Verifier verifier) {
    this.domain = genesis.domain();
    this.verifier = verifier;
  }

  /** Returns the request in a transaction, if its client has signed it for this network. */
  public Envelope open(Transaction transaction) throws DecodeException {
    Envelope request = Envelope.decode(transaction);
    if (valid.get(transaction.hash()) == null) {
      if (!request.isSigned(domain, verifier)) {
        throw new DecodeException(
            request + " is not signed by its client for the network " + domain.genesis());
      }
      valid.put(transaction.hash(), true);
    }
    return request;
  }
}
