package io.hotshot4j.transport.nats.internal;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CanonicalReader;
import io.hotshot4j.api.types.CanonicalWriter;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.api.types.Signature;
import io.hotshot4j.api.types.SigningDomain;
import io.hotshot4j.api.types.Statement;
import io.hotshot4j.transport.PeerId;

/**
 * The session keys of one process, signed by its node's key. Anyone can replay a certificate, so it
 * does not show that the process still runs.
 *
 * @param exchangeKey the X25519 key from which pairwise keys are derived
 * @param broadcastKey the Ed25519 key that signs broadcasts for receivers that get no individual
 *     MAC tag
 */
record SessionCertificate(
    PublicKey key, Bytes exchangeKey, Bytes broadcastKey, Signature signature) {
  static final int KEY_LENGTH = 32;

  static SessionCertificate read(CanonicalReader reader) throws DecodeException {
    Bytes key = reader.bytes(PeerId.MAX_LENGTH, "length of a public key");
    if (key.isEmpty()) {
      throw new DecodeException("a public key must not be empty");
    }
    return new SessionCertificate(
        new PublicKey(key),
        reader.raw(KEY_LENGTH),
        reader.raw(KEY_LENGTH),
        new Signature(reader.bytes(Signature.MAX_LENGTH, "length of a signature")));
  }

  CanonicalWriter write(CanonicalWriter writer) {
    return writeKeys(writer).bytes(signature.encoded());
  }

  private CanonicalWriter writeKeys(CanonicalWriter writer) {
    return writer.bytes(key.encoded()).raw(exchangeKey).raw(broadcastKey);
  }

  Hash hash() {
    return writeKeys(CanonicalWriter.tagged("hotshot4j/nats/session", 160)).sha256();
  }

  SessionId session() {
    Hash hash = hash();
    return new SessionId(hash.prefix(), hash.secondPrefix());
  }

  Statement statement(SigningDomain domain) {
    return Statement.transportBinding(domain, hash());
  }
}
