package io.hotshot4j.transport.tcp.internal.mesh;

import io.hotshot4j.api.crypto.CryptoSuite;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.api.types.Signature;
import io.hotshot4j.api.types.Statement;
import io.hotshot4j.transport.PeerId;
import io.hotshot4j.transport.netty.internal.tls.TlsContext;
import io.hotshot4j.transport.tcp.internal.address.AddressRecord;
import io.hotshot4j.transport.tcp.internal.address.Endpoint;
import io.hotshot4j.transport.tcp.internal.relay.DiffieHellmanCertificate;
import io.hotshot4j.transport.tcp.internal.relay.DiffieHellmanKey;
import io.hotshot4j.transport.tcp.internal.wire.Hello;
import io.hotshot4j.transport.tcp.internal.wire.MeshTrafficLane;
import io.hotshot4j.transport.tcp.internal.wire.MeshWireFormat;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/**
 * Signs this node's transport keys and address records, and verifies those of peers. Thread-safe.
 */
final class KeyAndAddressSignerVerifier {
  final PeerId self;
  private final Genesis genesis;
  private final CryptoSuite crypto;

  /** This process's keys, and the node's signatures over them. */
  record Credentials(
      TlsContext tls,
      Signature signature,
      DiffieHellmanKey exchangeKey,
      DiffieHellmanCertificate certificate) {}

  /** This process's keys before they are signed. */
  record Keys(TlsContext tls, DiffieHellmanKey exchange) {}

  KeyAndAddressSignerVerifier(Genesis genesis, CryptoSuite crypto) {
    this.self = crypto.signer().publicKey().toPeerId();
    this.genesis = genesis;
    this.crypto = crypto;
  }

  /**
   * Signs this process's TLS key and exchange key with the node's key. The signatures are reused
   * for all peers, so outsiders cannot keep a hardware signer busy.
   */
  CompletionStage<Credentials> certify(Keys keys) {
    return sign(Hello.subject(keys.tls().fingerprint()))
        .thenCompose(signature -> certify(keys, signature));
  }

  private CompletionStage<Credentials> certify(Keys keys, Signature ofTlsKey) {
    Hash process = keys.tls().fingerprint();
    Bytes exchangeKey = keys.exchange().encoded();
    return sign(DiffieHellmanCertificate.subject(process, exchangeKey))
        .thenApply(signature -> new DiffieHellmanCertificate(process, exchangeKey, signature))
        .thenApply(signed -> new Credentials(keys.tls(), ofTlsKey, keys.exchange(), signed));
  }

  CompletionStage<AddressRecord> record(long sequence, boolean admitsObservers, List<Endpoint> at) {
    return sign(AddressRecord.subject(sequence, admitsObservers, at))
        .thenApply(signature -> new AddressRecord(self, sequence, admitsObservers, at, signature));
  }

  private CompletionStage<Signature> sign(Hash subject) {
    return crypto.signer().sign(Statement.transportBinding(genesis.domain(), subject));
  }

  Hello hello(Credentials credentials, MeshTrafficLane lane, Optional<PeerId> expected) {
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

  boolean isSigned(PeerId member, DiffieHellmanCertificate certificate) {
    return isSigned(member, certificate.subject(), certificate.signature());
  }

  private boolean isSigned(PeerId key, Hash subject, Signature signature) {
    Statement statement = Statement.transportBinding(genesis.domain(), subject);
    return crypto
        .verifier()
        .verify(new PublicKey(MeshWireFormat.bytesOf(key)), statement, signature);
  }
}
