package io.hotshot4j.api.types;

/**
 * Reads the output of {@link CanonicalWriter}. Any input yields either a value or a {@link
 * DecodeException}. No memory is allocated for a length field that exceeds the remaining input.
 */
public final class CanonicalReader {
  private final Bytes input;
  private int position;

  /** Creates a reader at the start of the input. */
  public CanonicalReader(Bytes input) {
    this.input = input;
  }

  /** Reads an unsigned byte. */
  public int u8() throws DecodeException {
    need(1);
    return input.get(position++) & 0xff;
  }

  /** Reads a big-endian 32-bit integer. */
  public int i32() throws DecodeException {
    need(4);
    int value = 0;
    for (int i = 0; i < 4; i++) {
      value = value << 8 | input.get(position++) & 0xff;
    }
    return value;
  }

  /** Reads a big-endian 64-bit integer. */
  public long i64() throws DecodeException {
    return (long) i32() << 32 | i32() & 0xffffffffL;
  }

  /** Reads a 32-bit count between 0 and the limit; {@code what} names it in error messages. */
  public int count(int limit, String what) throws DecodeException {
    return within(i32(), limit, what);
  }

  /** Returns the value if it is between 0 and the limit, and throws otherwise. */
  static int within(int value, int limit, String what) throws DecodeException {
    if (value < 0 || value > limit) {
      throw new DecodeException(
          what + ": " + Integer.toUnsignedString(value) + " is not between 0 and " + limit);
    }
    return value;
  }

  /** Reads a 32-byte hash. */
  public Hash hash() throws DecodeException {
    return Hash.read(raw(Hash.LENGTH).toByteArray(), 0);
  }

  /** Reads this number of bytes as a slice of the input. */
  public Bytes raw(int count) throws DecodeException {
    need(count);
    Bytes slice = input.slice(position, count);
    position += count;
    return slice;
  }

  /**
   * Reads a length-prefixed byte sequence of at most {@code limit} bytes as a slice of the input.
   */
  public Bytes bytes(int limit, String what) throws DecodeException {
    return raw(count(limit, what));
  }

  /** Reads a 64-bit view, epoch or height and checks its range. */
  public long counter(String what) throws DecodeException {
    long value = i64();
    if (value < 0 || value > View.MAX_VALUE) {
      throw new DecodeException(what + " out of range: " + Long.toUnsignedString(value));
    }
    return value;
  }

  /** Returns the number of unread bytes. */
  public int remaining() {
    return input.length() - position;
  }

  /** Throws a {@link DecodeException} if any input is unread. */
  public void end() throws DecodeException {
    if (remaining() != 0) {
      throw new DecodeException(remaining() + " bytes too many");
    }
  }

  private void need(int count) throws DecodeException {
    if (count < 0 || remaining() < count) {
      throw new DecodeException(count + " bytes expected, " + remaining() + " available");
    }
  }
}
