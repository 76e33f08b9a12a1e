package io.hotshot4j.vid;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CanonicalReader;
import io.hotshot4j.api.types.CanonicalWriter;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Hash;

/**
 * The data common to all shares of a payload. The commitment covers this data and the committee's
 * {@link VidShape}.
 *
 * @param payloadLength the payload size, 1 to {@link #MAX_PAYLOAD_BYTES} bytes
 * @param namespaces the byte range of each namespace
 * @param sharesRoot the Merkle root of the members' shares
 */
public record VidCommon(int payloadLength, NamespaceRanges namespaces, Hash sharesRoot) {
  /** The maximum payload size: 64 MiB. */
  public static final int MAX_PAYLOAD_BYTES = 1 << 26;

  /** Checks the length, and that the namespace ranges lie within the payload. */
  public VidCommon {
    if (payloadLength < 1 || payloadLength > MAX_PAYLOAD_BYTES) {
      throw new IllegalArgumentException(
          "a dispersed payload must have 1 to "
              + MAX_PAYLOAD_BYTES
              + " bytes, not "
              + payloadLength);
    }
    if (namespaces.end() > payloadLength) {
      throw new IllegalArgumentException(
          "the namespaces end at " + namespaces.end() + ", past the length " + payloadLength);
    }
  }

  /**
   * Returns the commitment to the erasure-coded payload, given how its shares are allocated to the
   * members ({@code shape}).
   */
  public Hash commitment(VidShape shape) {
    CanonicalWriter writer =
        CanonicalWriter.tagged("hotshot/vid", Hash.LENGTH + encodedLength()).hash(shape.hash());
    write(writer);
    return writer.sha256();
  }

  /** Writes the canonical encoding: length, root, entries of the namespace table. */
  public void write(CanonicalWriter writer) {
    writer.i32(payloadLength).hash(sharesRoot);
    namespaces.write(writer);
  }

  /** Returns the canonical encoding. */
  public Bytes encoded() {
    CanonicalWriter writer = new CanonicalWriter(encodedLength());
    write(writer);
    return writer.toBytes();
  }

  /** Reads a value written by {@link #write}. */
  public static VidCommon read(CanonicalReader reader) throws DecodeException {
    int length = reader.count(MAX_PAYLOAD_BYTES, "payload length");
    Hash root = reader.hash();
    NamespaceRanges namespaces = NamespaceRanges.read(reader);
    try {
      return new VidCommon(length, namespaces, root);
    } catch (IllegalArgumentException e) {
      throw new DecodeException("common data: " + e.getMessage());
    }
  }

  /** Decodes a complete encoding; trailing bytes are rejected. */
  public static VidCommon decode(Bytes encoded) throws DecodeException {
    CanonicalReader reader = new CanonicalReader(encoded);
    VidCommon common = read(reader);
    reader.end();
    return common;
  }

  private int encodedLength() {
    return 40 + 16 * namespaces.ranges().size();
  }
}
