package io.hotshot4j.api.types;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/**
 * Writes the canonical encoding of a value: fields in fixed order, big-endian integers and
 * length-prefixed variable parts. Everything that is hashed, signed or stored is encoded this way.
 */
public final class CanonicalWriter {
  private static final VarHandle INT =
      MethodHandles.byteArrayViewVarHandle(int[].class, ByteOrder.BIG_ENDIAN);
  private static final VarHandle LONG =
      MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.BIG_ENDIAN);

  private byte[] buffer;
  private int length;

  /** Creates a writer with an initial capacity in bytes; it grows as needed. */
  public CanonicalWriter(int capacity) {
    buffer = new byte[Math.max(16, capacity)];
  }

  /** Returns a writer that starts with a domain tag: the ASCII text followed by a zero byte. */
  public static CanonicalWriter tagged(String tag, int capacity) {
    byte[] ascii = tag.getBytes(StandardCharsets.US_ASCII);
    CanonicalWriter writer = new CanonicalWriter(ascii.length + 1 + capacity);
    writer.raw(ascii);
    return writer.u8(0);
  }

  /** Writes an unsigned byte. */
  public CanonicalWriter u8(int value) {
    room(1);
    buffer[length++] = (byte) value;
    return this;
  }

  /** Writes a big-endian 32-bit integer. */
  public CanonicalWriter i32(int value) {
    room(4);
    INT.set(buffer, length, value);
    length += 4;
    return this;
  }

  /** Writes a big-endian 64-bit integer. */
  public CanonicalWriter i64(long value) {
    room(8);
    LONG.set(buffer, length, value);
    length += 8;
    return this;
  }

  /** Writes a 32-byte hash. */
  public CanonicalWriter hash(Hash value) {
    room(Hash.LENGTH);
    value.write(buffer, length);
    length += Hash.LENGTH;
    return this;
  }

  /** Writes bytes without a length prefix. The reader must know the length. */
  public CanonicalWriter raw(Bytes value) {
    room(value.length());
    value.copyTo(buffer, length);
    length += value.length();
    return this;
  }

  /** Writes a 4-byte length followed by the bytes. */
  public CanonicalWriter bytes(Bytes value) {
    return i32(value.length()).raw(value);
  }

  /** Returns the bytes written. The writer must not be used afterwards. */
  public Bytes toBytes() {
    return Bytes.wrap(buffer, 0, length);
  }

  /** Returns the SHA-256 hash of the bytes written. */
  public Hash sha256() {
    return Sha256.hash(Bytes.wrap(buffer, 0, length));
  }

  private void raw(byte[] value) {
    room(value.length);
    System.arraycopy(value, 0, buffer, length, value.length);
    length += value.length;
  }

  private void room(int more) {
    if (buffer.length - length < more) {
      buffer = Arrays.copyOf(buffer, Math.max(buffer.length * 2, Math.addExact(length, more)));
    }
  }
}
