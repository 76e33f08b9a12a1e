package io.hotshot4j.api.types;

import java.util.BitSet;

/** An immutable set of member indices; encoded as a bitmap, lowest index in the lowest bit. */
public final class SignerSet {
  /** The empty set. */
  public static final SignerSet NONE = new SignerSet(new BitSet());

  private static final int MAX_BYTES = Committee.MAX_MEMBERS / 8;

  private final BitSet bits;

  private SignerSet(BitSet bits) {
    this.bits = bits;
  }

  /** Returns the set of these indices. */
  public static SignerSet of(int... indices) {
    BitSet bits = new BitSet();
    for (int index : indices) {
      bits.set(index);
    }
    return copyOf(bits);
  }

  /** Returns the set whose indices are the set bits. */
  public static SignerSet copyOf(BitSet bits) {
    if (bits.length() > Committee.MAX_MEMBERS) {
      throw new IllegalArgumentException("signer " + (bits.length() - 1) + " is not a member");
    }
    return new SignerSet((BitSet) bits.clone());
  }

  /** Decodes a bitmap. Only the shortest encoding of a set is accepted. */
  public static SignerSet decode(Bytes bitmap) throws DecodeException {
    int length = bitmap.length();
    if (length > MAX_BYTES) {
      throw new DecodeException("a bitmap of signers must have at most " + MAX_BYTES + " bytes");
    }
    if (length > 0 && bitmap.get(length - 1) == 0) {
      throw new DecodeException("a bitmap of signers must not end with a zero byte");
    }
    return new SignerSet(BitSet.valueOf(bitmap.toByteArray()));
  }

  /** Returns the shortest bitmap for this set. */
  public Bytes encoded() {
    return Bytes.wrap(bits.toByteArray());
  }

  /** Returns whether an index is in the set. */
  public boolean contains(int index) {
    return bits.get(index);
  }

  /** Returns the number of signers. */
  public int size() {
    return bits.cardinality();
  }

  /** Returns one more than the highest index; 0 for the empty set. */
  public int length() {
    return bits.length();
  }

  /** Returns the indices in ascending order. */
  public int[] indices() {
    return bits.stream().toArray();
  }

  /** Returns whether the two sets have an index in common. */
  public boolean intersects(SignerSet other) {
    return bits.intersects(other.bits);
  }

  /** Returns the indices in either set. */
  public SignerSet union(SignerSet other) {
    BitSet union = (BitSet) bits.clone();
    union.or(other.bits);
    return new SignerSet(union);
  }

  /** Returns the indices in both sets. */
  public SignerSet intersection(SignerSet other) {
    BitSet intersection = (BitSet) bits.clone();
    intersection.and(other.bits);
    return new SignerSet(intersection);
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof SignerSet that && bits.equals(that.bits);
  }

  @Override
  public int hashCode() {
    return bits.hashCode();
  }

  @Override
  public String toString() {
    return bits.toString();
  }
}
