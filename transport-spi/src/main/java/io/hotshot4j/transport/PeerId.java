package io.hotshot4j.transport;

import java.util.Arrays;
import java.util.HexFormat;

/**
 * The opaque identity of a peer: 1 to 64 bytes. For an engine node, these are the bytes of its
 * public key. Ids are ordered by unsigned lexicographic comparison.
 */
public final class PeerId implements Comparable<PeerId> {
  /** The maximum length of a peer id, in bytes. */
  public static final int MAX_LENGTH = 64;

  private final byte[] bytes;

  private PeerId(byte[] bytes) {
    this.bytes = bytes;
  }

  /**
   * Returns the peer id for these bytes, which are copied.
   *
   * @throws IllegalArgumentException if the array is empty or longer than {@link #MAX_LENGTH}
   */
  public static PeerId of(byte[] bytes) {
    if (bytes.length < 1 || bytes.length > MAX_LENGTH) {
      throw new IllegalArgumentException(
          "a peer id must have 1 to " + MAX_LENGTH + " bytes, not " + bytes.length);
    }
    return new PeerId(bytes.clone());
  }

  /** Returns a copy of the bytes. */
  public byte[] toByteArray() {
    return bytes.clone();
  }

  @Override
  public int compareTo(PeerId other) {
    return Arrays.compareUnsigned(bytes, other.bytes);
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof PeerId that && Arrays.equals(bytes, that.bytes);
  }

  @Override
  public int hashCode() {
    return Arrays.hashCode(bytes);
  }

  /** Returns the first 4 bytes in hex, which is enough to tell peers apart in a log. */
  @Override
  public String toString() {
    return HexFormat.of().formatHex(bytes, 0, Math.min(4, bytes.length));
  }
}
