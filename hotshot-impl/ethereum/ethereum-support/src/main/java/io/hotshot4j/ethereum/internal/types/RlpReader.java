package io.hotshot4j.ethereum.internal.types;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.DecodeException;
import java.math.BigInteger;

/** Reads Ethereum's encoding of nested lists (RLP) item by item, in its canonical form only. */
public final class RlpReader {
  private static final int SHORT = 55;

  /** The lowest first byte of a string with a length prefix. */
  public static final int TEXT = 0x80;

  /** The lowest first byte of a list. */
  public static final int LIST = 0xc0;

  private final Bytes source;
  private int position;

  /** Creates a reader of these bytes. */
  public RlpReader(Bytes source) {
    this.source = source;
  }

  /** Whether there is another item. */
  public boolean hasMore() {
    return position < source.length();
  }

  /**
   * Reads the next item, which must be a byte string.
   *
   * @param what the item's name in error messages
   */
  public Bytes bytes(String what) throws DecodeException {
    int first = first(what);
    if (first >= LIST) {
      throw new DecodeException(what + " is a list, not bytes");
    }
    if (first < TEXT) {
      return source.slice(position++, 1);
    }
    Bytes content = content(first - TEXT, what);
    if (content.length() == 1 && content.get(0) >= 0) {
      throw new DecodeException(what + " has a non-canonical encoding");
    }
    return content;
  }

  /** Reads the next item as an unsigned number of at most {@code bits} bits. */
  public BigInteger number(int bits, String what) throws DecodeException {
    Bytes content = bytes(what);
    if (!content.isEmpty() && content.get(0) == 0) {
      throw new DecodeException(what + " is a number with a leading zero");
    }
    BigInteger value = Words.number(content);
    if (value.bitLength() > bits) {
      throw new DecodeException(what + " has " + value.bitLength() + " bits; the limit is " + bits);
    }
    return value;
  }

  /** Reads the next item, which must be a list, and returns a reader of its items. */
  public RlpReader list(String what) throws DecodeException {
    int first = first(what);
    if (first < LIST) {
      throw new DecodeException(what + " is not a list");
    }
    return new RlpReader(content(first - LIST, what));
  }

  /** Skips the next item, whether it is a list or not. */
  public void skip(String what) throws DecodeException {
    if (first(what) < LIST) {
      bytes(what);
    } else {
      list(what);
    }
  }

  /** Throws if any bytes are unread. {@code what} names the last item in the error message. */
  public void end(String what) throws DecodeException {
    if (hasMore()) {
      throw new DecodeException(
          (source.length() - position) + " bytes are left over after " + what);
    }
  }

  private int first(String what) throws DecodeException {
    if (!hasMore()) {
      throw new DecodeException(what + " is missing");
    }
    return source.get(position) & 0xff;
  }

  /**
   * Consumes the next item and returns its content. {@code said} is the length code from its first
   * byte: the length itself up to 55, and otherwise 55 plus the size of the length field.
   */
  private Bytes content(int said, String what) throws DecodeException {
    int head = 1 + Math.max(0, said - SHORT);
    long length = said <= SHORT ? said : length(said - SHORT, what);
    if (length > source.length() - position - head) {
      throw new DecodeException(what + " is cut short");
    }
    Bytes content = source.slice(position + head, (int) length);
    position += head + (int) length;
    return content;
  }

  private long length(int bytes, String what) throws DecodeException {
    if (bytes > source.length() - position - 1) {
      throw new DecodeException(what + " is cut short");
    }
    BigInteger length = Words.number(source.slice(position + 1, bytes));
    if (source.get(position + 1) == 0 || length.compareTo(BigInteger.valueOf(SHORT)) <= 0) {
      throw new DecodeException(what + " has a non-canonical encoding");
    }
    return length.bitLength() > 31 ? Integer.MAX_VALUE : length.longValue();
  }
}
