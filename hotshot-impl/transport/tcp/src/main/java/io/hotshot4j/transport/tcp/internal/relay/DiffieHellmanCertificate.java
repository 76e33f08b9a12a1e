package io.hotshot4j.transport.tcp.internal.relay;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CanonicalReader;
import io.hotshot4j.api.types.CanonicalWriter;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Signature;
import io.hotshot4j.transport.tcp.internal.wire.MeshWireFormat;

/**
 * Binds an {@link DiffieHellmanKey} to a member.
 *
 * @param process the hash of the TLS key of the same process
 * @param signature of the member's key over the {@linkplain #subject subject}
 */
public record DiffieHellmanCertificate(Hash process, Bytes exchangeKey, Signature signature) {
  private static final int KEY_BYTES = 128;

  /** Returns what the member signs. */
  public static Hash subject(Hash process, Bytes exchangeKey) {
    return CanonicalWriter.tagged("hotshot4j/mesh/exchange-key", Hash.LENGTH + KEY_BYTES)
        .hash(process)
        .bytes(exchangeKey)
        .sha256();
  }

  public Hash subject() {
    return subject(process, exchangeKey);
  }

  CanonicalWriter write(CanonicalWriter writer) {
    return writer.hash(process).bytes(exchangeKey).bytes(signature.encoded());
  }

  static DiffieHellmanCertificate read(CanonicalReader reader) throws DecodeException {
    return new DiffieHellmanCertificate(
        reader.hash(),
        Bytes.wrap(reader.bytes(KEY_BYTES, "length of an exchange key").toByteArray()),
        MeshWireFormat.readSignature(reader));
  }
}
