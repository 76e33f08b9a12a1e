package io.hotshot4j.l1;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CanonicalReader;
import io.hotshot4j.api.types.CanonicalWriter;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Signature;
import io.hotshot4j.api.types.Transaction;
import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A batch of messages from L1 with committee members' signatures, in the form that a block carries.
 * Constructing one does not validate it; {@link L1Rules} does.
 *
 * @param batch the signed L1 block and messages
 * @param signatures signatures of 64 bytes, by the signer's index in the block's committee
 */
public record L1Entry(L1Batch batch, SortedMap<Integer, Signature> signatures) {
  /** The transaction namespace that is reserved for L1 entries: {@code hotshotL} in ASCII. */
  public static final long NAMESPACE = 0x686f7473686f744cL;

  static final int SIGNATURE_BYTES = 64;

  /** Copies the signatures, and checks their indices and lengths. */
  public L1Entry {
    SortedMap<Integer, Signature> ascending = new TreeMap<>();
    signatures.forEach((member, signature) -> {
      if (member < 0 || signature.encoded().length() != SIGNATURE_BYTES) {
        throw new IllegalArgumentException(
            "a signature must have 64 bytes, and a member's index must be at least 0");
      }
      ascending.put(member, signature);
    });
    signatures = Collections.unmodifiableSortedMap(ascending);
  }

  /** Returns the length of the largest {@link #toTransaction} for a committee of this size. */
  public static int maxBytes(int members) {
    int signatures = Integer.BYTES + members * (Integer.BYTES + SIGNATURE_BYTES);
    return Long.BYTES + L1Batch.MAX_BYTES + signatures;
  }

  /** Returns the canonical encoding. */
  public Bytes encoded() {
    return write(new CanonicalWriter(512));
  }

  private Bytes write(CanonicalWriter writer) {
    batch.write(writer).i32(signatures.size());
    signatures.forEach((member, signature) -> writer.i32(member).raw(signature.encoded()));
    return writer.toBytes();
  }

  /** Decodes what {@link #encoded} wrote, and accepts no other encoding. */
  public static L1Entry decode(Bytes encoded) throws DecodeException {
    CanonicalReader reader = new CanonicalReader(encoded);
    L1Batch batch = L1Batch.read(reader);
    SortedMap<Integer, Signature> signatures = new TreeMap<>();
    for (int i = reader.count(Committee.MAX_MEMBERS, "number of signatures"); i > 0; i--) {
      int member = reader.count(Committee.MAX_MEMBERS - 1, "index of a signer");
      if (!signatures.isEmpty() && member <= signatures.lastKey()) {
        throw new DecodeException("the signers must be distinct and in ascending order (I1)");
      }
      signatures.put(member, new Signature(reader.raw(SIGNATURE_BYTES)));
    }
    reader.end();
    return new L1Entry(batch, signatures);
  }

  /** Returns this entry as a transaction whose first 8 bytes are {@link #NAMESPACE}. */
  public Transaction toTransaction() {
    return Transaction.of(write(new CanonicalWriter(512).i64(NAMESPACE)));
  }

  /** Returns whether a transaction starts with {@link #NAMESPACE}, which marks L1 entries. */
  public static boolean isIn(Transaction transaction) {
    Bytes bytes = transaction.bytes();
    return bytes.length() >= Long.BYTES && bytes.slice(0, Long.BYTES).toLong() == NAMESPACE;
  }

  /** Decodes what {@link #toTransaction} returned. */
  public static L1Entry of(Transaction transaction) throws DecodeException {
    if (!isIn(transaction)) {
      throw new DecodeException("the transaction is not in the namespace of L1 entries");
    }
    Bytes bytes = transaction.bytes();
    return decode(bytes.slice(Long.BYTES, bytes.length() - Long.BYTES));
  }
}
