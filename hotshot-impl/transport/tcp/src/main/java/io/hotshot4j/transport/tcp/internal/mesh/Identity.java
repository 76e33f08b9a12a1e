package io.hotshot4j.transport.tcp.internal.mesh;

import io.hotshot4j.api.crypto.CryptoSuite;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.api.types.Signature;
import io.hotshot4j.api.types.Statement;
import io.hotshot4j.transport.PeerId;
import io.hotshot4j.transport.tcp.internal.address.AddressRecord;
import io.hotshot4j.transport.tcp.internal.address.Endpoint;
import io.hotshot4j.transport.tcp.internal.tls.TlsContext;
import io.hotshot4j.transport.tcp.internal.wire.Hello;
import io.hotshot4j.transport.tcp.internal.wire.Lane;
import io.hotshot4j.transport.tcp.internal.wire.Wire;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/** Signs what this node declares its own, and verifies the same of others. Any thread. */
final class Identity {
  final PeerId self;
  private final Genesis genesis;
  private final CryptoSuite crypto;

  /** This process's TLS key, and the node's signature over it. */
  record Credentials(TlsContext tls, Signature signature) {}

  Identity(Genesis genesis, CryptoSuite crypto) {
    this.self = crypto.signer().publicKey().toPeerId();
    this.genesis = genesis;
    this.crypto = crypto;
  }

  /** One signature serves all connections, so outsiders cannot keep a hardware signer busy. */
  CompletionStage<Credentials> certify(TlsContext tls) {
    return sign(Hello.subject(tls.fingerprint()))
        .thenApply(signature -> new Credentials(tls, signature));
  }

  CompletionStage<AddressRecord> record(long sequence, boolean admitsObservers, List<Endpoint> at) {
    return sign(AddressRecord.subject(sequence, admitsObservers, at))
        .thenApply(signature -> new AddressRecord(self, sequence, admitsObservers, at, signature));
  }

  private CompletionStage<Signature> sign(Hash subject) {
    return crypto.signer().sign(Statement.transportBinding(genesis.domain(), subject));
  }

  Hello hello(Credentials credentials, Lane lane, Optional<PeerId> expected) {
    return new Hello(genesis.hash(), self, credentials.signature(), lane, expected);
  }

  boolean isOfThisNetwork(Hello hello) {
    return hello.genesis().equals(genesis.hash());
  }

  /**
   * Returns whether the key in a hello has signed the TLS key of the connection that it came on.
   */
  boolean isSigned(Hello hello, Hash fingerprint) {
    return isSigned(hello.key(), Hello.subject(fingerprint), hello.signature());
  }

  boolean isSigned(AddressRecord record) {
    return isSigned(record.key(), record.subject(), record.signature());
  }

  private boolean isSigned(PeerId key, Hash subject, Signature signature) {
    Statement statement = Statement.transportBinding(genesis.domain(), subject);
    return crypto.verifier().verify(new PublicKey(Wire.bytesOf(key)), statement, signature);
  }
}
