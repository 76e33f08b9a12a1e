package io.hotshot4j.api.types;

import java.security.MessageDigest;
import org.jspecify.annotations.Nullable;

/**
 * Opaque bytes to be ordered. The hash is the RFC 6962 leaf hash, {@code SHA-256(0x00 | bytes)},
 * which is also its leaf in the payload's Merkle tree: each byte is hashed once per node.
 */
public final class Transaction {
  private final Bytes bytes;

  /** Made when it is first asked for; threads that do so at the same time get the same value. */
  private @Nullable Hash hash;

  private Transaction(Bytes bytes) {
    this.bytes = bytes;
  }

  /** The transaction with these bytes. */
  public static Transaction of(Bytes bytes) {
    return new Transaction(bytes);
  }

  /** The transaction whose bytes are the UTF-8 encoding of a text. */
  public static Transaction ofUtf8(String text) {
    return of(Bytes.ofUtf8(text));
  }

  private static Hash hashOf(Bytes bytes) {
    MessageDigest digest = Sha256.digest();
    digest.update((byte) 0);
    bytes.updateDigest(digest);
    return Sha256.finish(digest);
  }

  /** What is ordered. */
  public Bytes bytes() {
    return bytes;
  }

  /** RFC 6962 leaf hash of the bytes, computed once. */
  public Hash hash() {
    Hash known = hash;
    if (known == null) {
      known = hashOf(bytes);
      hash = known;
    }
    return known;
  }

  /** The same in an array of its own, so that keeping it keeps no frame. It is not hashed again. */
  public Transaction detached() {
    Transaction copy = new Transaction(Bytes.wrap(bytes.toByteArray()));
    copy.hash = hash;
    return copy;
  }

  /** The bytes read as UTF-8. */
  public String utf8() {
    return bytes.utf8();
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof Transaction that && hash().equals(that.hash());
  }

  @Override
  public int hashCode() {
    return hash().hashCode();
  }

  @Override
  public String toString() {
    return hash().abbreviated() + " (" + bytes.length() + " bytes)";
  }
}
