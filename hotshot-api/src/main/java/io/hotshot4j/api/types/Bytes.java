package io.hotshot4j.api.types;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.zip.Checksum;

/**
 * An immutable byte sequence, backed by an array that is never modified. Slices share the array, so
 * a transaction can refer to the frame that it arrived in without copying.
 */
public final class Bytes implements Comparable<Bytes> {
  /** The empty sequence. */
  public static final Bytes EMPTY = new Bytes(new byte[0], 0, 0);

  private final byte[] array;
  private final int offset;
  private final int length;

  private Bytes(byte[] array, int offset, int length) {
    this.array = array;
    this.offset = offset;
    this.length = length;
  }

  /** Returns a copy of the array. */
  public static Bytes copyOf(byte[] array) {
    return array.length == 0 ? EMPTY : new Bytes(array.clone(), 0, array.length);
  }

  /** Wraps an array without copying it. The caller must not modify the array afterwards. */
  public static Bytes wrap(byte[] array) {
    return wrap(array, 0, array.length);
  }

  /** Wraps part of an array without copying it. The caller must not modify it afterwards. */
  public static Bytes wrap(byte[] array, int offset, int length) {
    if ((offset | length) < 0 || length > array.length - offset) {
      throw new IndexOutOfBoundsException(
          "offset "
              + offset
              + " and length "
              + length
              + " are out of bounds for "
              + array.length
              + " bytes");
    }
    return new Bytes(array, offset, length);
  }

  /** Wraps the remaining bytes of a heap buffer without changing the buffer's position. */
  public static Bytes wrap(ByteBuffer heapBuffer) {
    return wrap(
        heapBuffer.array(),
        heapBuffer.arrayOffset() + heapBuffer.position(),
        heapBuffer.remaining());
  }

  /** Returns the UTF-8 encoding of a string. */
  public static Bytes ofUtf8(String text) {
    return wrap(text.getBytes(StandardCharsets.UTF_8));
  }

  /**
   * Parses a hex string, with or without a {@code 0x} prefix.
   *
   * @throws IllegalArgumentException if the string is not valid hex
   */
  public static Bytes ofHex(String hex) {
    return wrap(
        HexFormat.of()
            .parseHex(hex.startsWith("0x") || hex.startsWith("0X") ? hex.substring(2) : hex));
  }

  /** Returns the 8 big-endian bytes of a number. */
  public static Bytes ofLong(long value) {
    return wrap(ByteBuffer.allocate(Long.BYTES).putLong(value).array());
  }

  /**
   * Returns the number that {@link #ofLong} has encoded.
   *
   * @throws IllegalStateException if the length is not 8
   */
  public long toLong() {
    if (length != Long.BYTES) {
      throw new IllegalStateException("a number must have 8 bytes, not " + length);
    }
    return ByteBuffer.wrap(array).getLong(offset);
  }

  /** Returns the number of bytes. */
  public int length() {
    return length;
  }

  /** Returns whether the length is 0. */
  public boolean isEmpty() {
    return length == 0;
  }

  /** Returns the byte at a zero-based index. */
  public byte get(int index) {
    if (index < 0 || index >= length) {
      throw new IndexOutOfBoundsException(
          "index " + index + " is out of bounds for " + length + " bytes");
    }
    return array[offset + index];
  }

  /** Returns a subsequence that shares the backing array. */
  public Bytes slice(int from, int count) {
    if ((from | count) < 0 || count > length - from) {
      throw new IndexOutOfBoundsException(
          "slice of " + count + " bytes at " + from + " is out of bounds for " + length + " bytes");
    }
    return new Bytes(array, offset + from, count);
  }

  /** Returns a copy of these bytes. */
  public byte[] toByteArray() {
    return Arrays.copyOfRange(array, offset, offset + length);
  }

  /** Returns a read-only buffer over these bytes. */
  public ByteBuffer asReadOnlyBuffer() {
    return ByteBuffer.wrap(array, offset, length).slice().asReadOnlyBuffer();
  }

  /** Returns an independent copy in a heap buffer, the form that a transport accepts. */
  public ByteBuffer toFrame() {
    return ByteBuffer.wrap(toByteArray());
  }

  /** Copies these bytes into an array. */
  public void copyTo(byte[] target, int at) {
    System.arraycopy(array, offset, target, at, length);
  }

  /** Returns the backing array, which must not be modified. */
  byte[] array() {
    return array;
  }

  /** Returns where these bytes begin in the backing array. */
  int offset() {
    return offset;
  }

  /** Appends these bytes to a buffer. */
  public void putInto(ByteBuffer target) {
    target.put(array, offset, length);
  }

  /** Feeds these bytes to a digest without copying them. */
  public void updateDigest(MessageDigest digest) {
    digest.update(array, offset, length);
  }

  /** Feeds these bytes to a checksum without copying them. */
  public void updateChecksum(Checksum checksum) {
    checksum.update(array, offset, length);
  }

  /** Returns lower-case hex without prefix. */
  public String toHex() {
    return HexFormat.of().formatHex(array, offset, offset + length);
  }

  /** Decodes these bytes as UTF-8. Malformed input yields replacement characters. */
  public String utf8() {
    return new String(array, offset, length, StandardCharsets.UTF_8);
  }

  @Override
  public int compareTo(Bytes other) {
    return Arrays.compareUnsigned(
        array, offset, offset + length, other.array, other.offset, other.offset + other.length);
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof Bytes that
        && length == that.length
        && Arrays.equals(
            array, offset, offset + length, that.array, that.offset, that.offset + that.length);
  }

  @Override
  public int hashCode() {
    int hash = 1;
    for (int i = offset; i < offset + length; i++) {
      hash = 31 * hash + array[i];
    }
    return hash;
  }

  /** Returns up to 8 bytes in hex, preceded by the length if there are more. */
  @Override
  public String toString() {
    String hex = slice(0, Math.min(8, length)).toHex();
    return length <= 8 ? hex : length + ":" + hex + "...";
  }
}
