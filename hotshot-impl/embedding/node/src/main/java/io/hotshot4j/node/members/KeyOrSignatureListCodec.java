package io.hotshot4j.node.members;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CanonicalReader;
import io.hotshot4j.api.types.CanonicalWriter;
import io.hotshot4j.api.types.DecodeException;
import java.util.List;

/**
 * The encoding of a list whose items each have a key or a signature. If those all have Ed25519's
 * length, they are written without a length. Otherwise a flag is set in the list's count, and each
 * is prefixed with its length.
 */
record KeyOrSignatureListCodec(int count, int usualLength, boolean hasLengths) {
  private static final int FLAG = 1 << 30;

  static KeyOrSignatureListCodec of(List<Bytes> values, int usualLength) {
    return new KeyOrSignatureListCodec(
        values.size(), usualLength, values.stream().anyMatch(each -> each.length() != usualLength));
  }

  static KeyOrSignatureListCodec read(CanonicalReader reader, int max, int usualLength, String what)
      throws DecodeException {
    int word = reader.i32();
    int count = word & ~FLAG;
    if (count < 0 || count > max) {
      throw new DecodeException("the %s is %s, but must be 0 to %s".formatted(what, word, max));
    }
    return new KeyOrSignatureListCodec(count, usualLength, word != count);
  }

  void write(CanonicalWriter writer) {
    writer.i32(hasLengths ? count | FLAG : count);
  }

  CanonicalWriter writeValue(CanonicalWriter writer, Bytes value) {
    return hasLengths ? writer.bytes(value) : writer.raw(value);
  }

  Bytes readValue(CanonicalReader reader, int maxLength) throws DecodeException {
    Bytes value =
        hasLengths
            ? reader.bytes(maxLength, "length of a key or signature")
            : reader.raw(usualLength);
    if (value.isEmpty()) {
      throw new DecodeException("a key or signature is empty");
    }
    return value;
  }

  /** Returns the most bytes that a value takes in the list. */
  int maxBytes(int maxLength) {
    return hasLengths ? Integer.BYTES + maxLength : usualLength;
  }

  /** Requires that a list was read in the format in which it would be written. */
  void require(KeyOrSignatureListCodec canonical) throws DecodeException {
    if (!equals(canonical)) {
      throw new DecodeException("a list has lengths that it does not need");
    }
  }
}
