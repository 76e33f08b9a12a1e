package io.hotshot4j.transport.tcp.internal.address;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CanonicalReader;
import io.hotshot4j.api.types.CanonicalWriter;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Signature;
import io.hotshot4j.transport.PeerId;
import io.hotshot4j.transport.tcp.internal.wire.MeshWireFormat;
import java.util.ArrayList;
import java.util.List;

/**
 * Where a member listens, signed by that member so that anyone may pass it on.
 *
 * @param sequence the record's version; a record with a higher one replaces this one
 * @param admitsObservers whether non-members may connect
 */
public record AddressRecord(
    PeerId key,
    long sequence,
    boolean admitsObservers,
    List<Endpoint> endpoints,
    Signature signature) {
  public static final int MAX_ENDPOINTS = 8;

  /** Returns what the member signs. */
  public static Hash subject(long sequence, boolean admitsObservers, List<Endpoint> endpoints) {
    CanonicalWriter writer = CanonicalWriter.tagged("hotshot4j/mesh/addresses", 64);
    return content(writer, sequence, admitsObservers, endpoints).sha256();
  }

  public Hash subject() {
    return subject(sequence, admitsObservers, endpoints);
  }

  private static CanonicalWriter content(
      CanonicalWriter writer, long sequence, boolean admitsObservers, List<Endpoint> endpoints) {
    writer.i64(sequence).u8(admitsObservers ? 1 : 0).i32(endpoints.size());
    endpoints.forEach(endpoint -> endpoint.write(writer));
    return writer;
  }

  public Bytes encoded() {
    CanonicalWriter writer = new CanonicalWriter(192).bytes(MeshWireFormat.bytesOf(key));
    return content(writer, sequence, admitsObservers, endpoints)
        .bytes(signature.encoded())
        .toBytes();
  }

  public static AddressRecord decode(Bytes encoded) throws DecodeException {
    CanonicalReader reader = new CanonicalReader(encoded);
    PeerId key = MeshWireFormat.readPeer(reader);
    long sequence = reader.counter("sequence number");
    int admitsObservers = reader.u8();
    if (admitsObservers > 1) {
      throw new DecodeException("the flag for observers is " + admitsObservers + ", not 0 or 1");
    }
    List<Endpoint> endpoints = new ArrayList<>();
    for (int left = reader.count(MAX_ENDPOINTS, "number of addresses"); left > 0; left--) {
      endpoints.add(Endpoint.read(reader));
    }
    Signature signature = MeshWireFormat.readSignature(reader);
    reader.end();
    return new AddressRecord(
        key, sequence, admitsObservers == 1, List.copyOf(endpoints), signature);
  }
}
