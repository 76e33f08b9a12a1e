package io.hotshot4j.api.types;

import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Opaque bytes to be ordered. The hash is the RFC 6962 leaf hash, {@code SHA-256(0x00 | bytes)}. It
 * also serves as the leaf in the payload's Merkle tree, so a node hashes each byte only once.
 */
public final class Transaction {
  private static final Sha256Batch LEAVES = new Sha256Batch(0, System::nanoTime);

  private final Bytes bytes;

  /** The cached hash, computed on first use. Threads that race to compute it get the same value. */
  private @Nullable Hash hash;

  private Transaction(Bytes bytes) {
    this.bytes = bytes;
  }

  /** Returns a transaction with these bytes. */
  public static Transaction of(Bytes bytes) {
    return new Transaction(bytes);
  }

  /** Returns a transaction whose bytes are the UTF-8 encoding of a string. */
  public static Transaction ofUtf8(String text) {
    return of(Bytes.ofUtf8(text));
  }

  /**
   * Computes the {@link #hash} of each of these transactions. For many transactions, this can be
   * faster than asking them one by one.
   */
  public static void hashAll(List<Transaction> transactions) {
    List<Transaction> unhashed = new ArrayList<>(transactions.size());
    for (Transaction each : transactions) {
      if (each.hash == null) {
        unhashed.add(each);
      }
    }
    Bytes[] messages = new Bytes[unhashed.size()];
    for (int i = 0; i < messages.length; i++) {
      messages[i] = unhashed.get(i).bytes;
    }
    byte[] hashes = LEAVES.hash(messages);
    for (int i = 0; i < messages.length; i++) {
      unhashed.get(i).hash = Hash.read(hashes, i * Hash.LENGTH);
    }
  }

  private static Hash hashOf(Bytes bytes) {
    MessageDigest digest = Sha256.digest();
    digest.update((byte) 0);
    bytes.updateDigest(digest);
    return Sha256.finish(digest);
  }

  /** Returns the transaction's bytes. */
  public Bytes bytes() {
    return bytes;
  }

  /** Returns the RFC 6962 leaf hash of the bytes, which is computed once. */
  public Hash hash() {
    Hash known = hash;
    if (known == null) {
      known = hashOf(bytes);
      hash = known;
    }
    return known;
  }

  /**
   * Returns a copy with its own array, which does not keep the network message that it arrived in
   * from being garbage collected. The hash is reused.
   */
  public Transaction detached() {
    Transaction copy = new Transaction(Bytes.wrap(bytes.toByteArray()));
    copy.hash = hash;
    return copy;
  }

  /** Returns the bytes decoded as UTF-8. */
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
