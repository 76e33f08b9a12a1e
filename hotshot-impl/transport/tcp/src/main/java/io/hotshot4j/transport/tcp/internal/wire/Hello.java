package io.hotshot4j.transport.tcp.internal.wire;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CanonicalReader;
import io.hotshot4j.api.types.CanonicalWriter;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Signature;
import io.hotshot4j.transport.PeerId;
import java.util.Optional;

/**
 * The first frame in each direction.
 *
 * @param version the highest protocol version that the sender supports
 * @param signature of the sender's key over the {@linkplain #subject subject} of its TLS key
 * @param expected the peer that the sender wants to reach, if known
 * @param epoch the latest epoch that the sender knows, or 0. The dialing end always states it. The
 *     accepting end states it only if the connection is a visit: one that only exchanges epoch ends
 *     before it is refused.
 */
public record Hello(
    int version,
    Hash genesis,
    PeerId key,
    Signature signature,
    MeshTrafficLane lane,
    Optional<PeerId> expected,
    long epoch) {

  /** Creates a hello of this version that states no epoch. */
  public Hello(
      Hash genesis,
      PeerId key,
      Signature signature,
      MeshTrafficLane lane,
      Optional<PeerId> expected) {
    this(MeshWireFormat.VERSION, genesis, key, signature, lane, expected, 0);
  }

  public Hello withEpoch(long latest) {
    return new Hello(version, genesis, key, signature, lane, expected, latest);
  }

  /** Returns what a node signs to declare a TLS key its own. */
  public static Hash subject(Hash fingerprint) {
    return CanonicalWriter.tagged("hotshot4j/mesh/tls-key", Hash.LENGTH).hash(fingerprint).sha256();
  }

  public Bytes encoded() {
    CanonicalWriter writer =
        new CanonicalWriter(256)
            .i32(version)
            .hash(genesis)
            .bytes(MeshWireFormat.bytesOf(key))
            .bytes(signature.encoded())
            .u8(lane == MeshTrafficLane.BULK ? 1 : 0)
            .u8(expected.isPresent() ? 1 : 0);
    expected.ifPresent(peer -> writer.bytes(MeshWireFormat.bytesOf(peer)));
    return (epoch == 0 ? writer : writer.i64(epoch)).toBytes();
  }

  /**
   * Decodes a hello and ignores trailing bytes, because later versions may append fields. Both ends
   * use the lower of their versions.
   */
  public static Hello decode(Bytes body) throws DecodeException {
    CanonicalReader reader = new CanonicalReader(body);
    int version = reader.i32();
    if (version < 1) {
      throw new DecodeException("version " + version + " does not exist");
    }
    return new Hello(
        version,
        reader.hash(),
        MeshWireFormat.readPeer(reader),
        MeshWireFormat.readSignature(reader),
        reader.u8() == 0 ? MeshTrafficLane.CONTROL : MeshTrafficLane.BULK,
        reader.u8() == 0 ? Optional.empty() : Optional.of(MeshWireFormat.readPeer(reader)),
        reader.remaining() < Long.BYTES ? 0 : Math.max(0, reader.i64()));
  }
}
