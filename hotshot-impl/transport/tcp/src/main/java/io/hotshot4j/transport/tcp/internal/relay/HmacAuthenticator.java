package io.hotshot4j.transport.tcp.internal.relay;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CanonicalWriter;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.transport.PeerId;
import io.hotshot4j.transport.tcp.internal.wire.MeshWireFormat;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/** Computes and verifies the HMAC tags of one direction of a relayed path. Not thread-safe. */
final class HmacAuthenticator {
  private static final String HMAC = "HmacSHA256";

  /** One end of a path, with the nonce that it has chosen for it. */
  record End(PeerId member, DiffieHellmanCertificate certificate, Hash nonce) {
    private void write(CanonicalWriter writer) {
      writer.bytes(MeshWireFormat.bytesOf(member)).hash(certificate.subject()).hash(nonce);
    }
  }

  private final Mac mac;

  HmacAuthenticator(Bytes secret, End from, PeerId relay, End to) {
    CanonicalWriter context = CanonicalWriter.tagged("hotshot4j/mesh/path", 256);
    from.write(context);
    to.write(context);
    context.bytes(MeshWireFormat.bytesOf(relay));
    this.mac = hmac(hmac(secret.toByteArray()).doFinal(context.toBytes().toByteArray()));
  }

  private static Mac hmac(byte[] key) {
    try {
      Mac mac = Mac.getInstance(HMAC);
      mac.init(new SecretKeySpec(key, HMAC));
      return mac;
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("every JVM has " + HMAC, e);
    }
  }

  /** Returns the tag of a payload with this SHA-256 hash. */
  Hash tag(RelayEnvelope.Kind kind, long sequence, Hash digest) {
    Bytes input =
        new CanonicalWriter(RelayEnvelope.HEADER_BYTES)
            .u8(RelayEnvelope.code(kind))
            .i64(sequence)
            .hash(digest)
            .toBytes();
    return Hash.of(mac.doFinal(input.toByteArray()));
  }

  boolean verifies(RelayEnvelope.Sealed sealed, Hash digest) {
    Hash expected = tag(sealed.kind(), sealed.sequence(), digest);
    return MessageDigest.isEqual(expected.toByteArray(), sealed.tag().toByteArray());
  }
}
