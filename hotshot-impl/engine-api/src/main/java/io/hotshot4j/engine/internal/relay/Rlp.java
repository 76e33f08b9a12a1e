package io.hotshot4j.engine.internal.relay;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CanonicalReader;
import io.hotshot4j.api.types.CanonicalWriter;
import io.hotshot4j.api.types.DecodeException;
import java.math.BigInteger;
import java.util.List;

/** The part of Ethereum's RLP encoding that transactions need. */
final class Rlp {
  private static final int SHORT = 55;
  static final int STRING = 0x80;
  static final int LIST = 0xc0;

  private Rlp() {}

  static Bytes string(Bytes value) {
    return value.length() == 1 && value.get(0) >= 0 ? value : item(STRING, value);
  }

  static Bytes number(BigInteger value) {
    return string(magnitude(value));
  }

  static Bytes list(List<Bytes> encodedItems) {
    CanonicalWriter content = new CanonicalWriter(256);
    encodedItems.forEach(content::raw);
    return item(LIST, content.toBytes());
  }

  private static Bytes item(int kind, Bytes content) {
    CanonicalWriter out = new CanonicalWriter(content.length() + 5);
    if (content.length() <= SHORT) {
      out.u8(kind + content.length());
    } else {
      Bytes length = magnitude(BigInteger.valueOf(content.length()));
      out.u8(kind + SHORT + length.length()).raw(length);
    }
    return out.raw(content).toBytes();
  }

  private static Bytes magnitude(BigInteger value) {
    byte[] bytes = value.toByteArray();
    int from = bytes[0] == 0 ? 1 : 0;
    return Bytes.wrap(bytes, from, bytes.length - from);
  }

  /** Reads the next item, a string or a list, and returns its content. */
  static Bytes content(CanonicalReader reader) throws DecodeException {
    int first = reader.u8();
    if (first < STRING) {
      return Bytes.wrap(new byte[] {(byte) first});
    }
    int declared = first - (first < LIST ? STRING : LIST);
    long length = declared <= SHORT ? declared : 0;
    for (int i = SHORT; i < declared && length <= reader.remaining(); i++) {
      length = length << 8 | reader.u8();
    }
    if (length > reader.remaining()) {
      throw new DecodeException("an RLP item is longer than its input");
    }
    return reader.raw((int) length);
  }
}
