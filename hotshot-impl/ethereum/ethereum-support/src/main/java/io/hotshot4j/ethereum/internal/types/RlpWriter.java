package io.hotshot4j.ethereum.internal.types;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CanonicalWriter;
import java.math.BigInteger;
import java.util.function.Consumer;

/** Writes Ethereum's encoding of nested lists (RLP). */
public final class RlpWriter {
  private static final int SHORT = 55;
  private static final int TEXT = 0x80;
  private static final int LIST = 0xc0;

  private final CanonicalWriter out = new CanonicalWriter(256);

  /** Appends bytes. */
  public RlpWriter bytes(Bytes value) {
    if (value.length() == 1 && value.get(0) >= 0) {
      out.raw(value);
    } else {
      head(TEXT, value.length());
      out.raw(value);
    }
    return this;
  }

  /** Appends a number that is not negative, without leading zeros. */
  public RlpWriter number(BigInteger value) {
    if (value.signum() < 0) {
      throw new IllegalArgumentException(value + " is negative");
    }
    byte[] bytes = value.toByteArray();
    int from = bytes[0] == 0 ? 1 : 0;
    return bytes(Bytes.wrap(bytes, from, bytes.length - from));
  }

  /** Appends a number that is not negative. */
  public RlpWriter number(long value) {
    return number(BigInteger.valueOf(value));
  }

  /** Appends a list. */
  public RlpWriter list(Consumer<RlpWriter> items) {
    RlpWriter inner = new RlpWriter();
    items.accept(inner);
    return list(inner);
  }

  /** Appends a list of what another writer holds, which must not be used afterwards. */
  public RlpWriter list(RlpWriter items) {
    Bytes content = items.toBytes();
    head(LIST, content.length());
    out.raw(content);
    return this;
  }

  /** Returns the encoded bytes. The writer must not be used afterwards. */
  public Bytes toBytes() {
    return out.toBytes();
  }

  private void head(int kind, int length) {
    if (length <= SHORT) {
      out.u8(kind + length);
      return;
    }
    int bytes = (39 - Integer.numberOfLeadingZeros(length)) / 8;
    out.u8(kind + SHORT + bytes);
    for (int i = bytes - 1; i >= 0; i--) {
      out.u8(length >>> 8 * i);
    }
  }
}
