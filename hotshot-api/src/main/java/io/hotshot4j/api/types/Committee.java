package io.hotshot4j.api.types;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;

/**
 * The members (validators) of an epoch in a fixed order, with their stakes. If less than a third of
 * the stake is Byzantine, any two {@linkplain #quorum quorums} share an honest member, and any set
 * with {@link #oneHonest} stake contains one.
 */
public final class Committee {
  /** The maximum number of members. */
  public static final int MAX_MEMBERS = 4096;

  private final List<Member> members;
  private final Map<PublicKey, Integer> indices;
  private final long totalStake;

  private Committee(List<Member> members) {
    if (members.isEmpty() || members.size() > MAX_MEMBERS) {
      throw new IllegalArgumentException(
          "a committee must have 1 to " + MAX_MEMBERS + " members, not " + members.size());
    }
    this.members = List.copyOf(members);
    this.indices = new HashMap<>();
    long total = 0;
    for (Member member : members) {
      if (indices.put(member.key(), indices.size()) != null) {
        throw new IllegalArgumentException("the key " + member.key() + " appears twice");
      }
      total = Math.addExact(total, member.stake());
    }
    Math.multiplyExact(total, 2L);
    this.totalStake = total;
  }

  /**
   * Returns a committee of these members in this order.
   *
   * @throws IllegalArgumentException if there are no members, too many, or duplicate keys
   * @throws ArithmeticException if twice the total stake overflows a long
   */
  public static Committee of(List<Member> members) {
    return new Committee(members);
  }

  /** Returns a committee in which every key has stake 1. */
  public static Committee ofEqualStake(List<PublicKey> keys) {
    return new Committee(keys.stream().map(key -> new Member(key, 1)).toList());
  }

  /** Returns the members in order. */
  public List<Member> members() {
    return members;
  }

  /** Returns the number of members. */
  public int size() {
    return members.size();
  }

  /** Returns the member at an index. */
  public Member member(int index) {
    return members.get(index);
  }

  /** Returns the index of the member with this key, or empty for a non-member. */
  public OptionalInt indexOf(PublicKey key) {
    Integer index = indices.get(key);
    return index == null ? OptionalInt.empty() : OptionalInt.of(index);
  }

  /** Returns the total stake W. */
  public long totalStake() {
    return totalStake;
  }

  /**
   * Returns the minimum stake of a certificate: {@code floor(2W/3) + 1}, where W is the total
   * stake.
   */
  public long quorum() {
    return 2 * totalStake / 3 + 1;
  }

  /**
   * Returns whether every quorum includes this member, that is, whether it has at least a third of
   * the stake.
   */
  public boolean isInEveryQuorum(int index) {
    return totalStake - member(index).stake() < quorum();
  }

  /**
   * Returns the minimum stake that must include an honest member: {@code floor(W/3) + 1}, where W
   * is the total stake.
   */
  public long oneHonest() {
    return totalStake / 3 + 1;
  }

  /** Returns the combined stake of the signers, all of which must be members. */
  public long weightOf(SignerSet signers) {
    long weight = 0;
    for (int index : signers.indices()) {
      weight += members.get(index).stake();
    }
    return weight;
  }

  void write(CanonicalWriter writer) {
    writer.i32(members.size());
    for (Member member : members) {
      writer.bytes(member.key().encoded()).i64(member.stake());
    }
  }

  static Committee read(CanonicalReader reader) throws DecodeException {
    int count = reader.count(MAX_MEMBERS, "number of members");
    List<Member> members = new ArrayList<>();
    try {
      for (int i = 0; i < count; i++) {
        PublicKey key = new PublicKey(reader.bytes(64, "length of a public key"));
        members.add(new Member(key, reader.i64()));
      }
      return new Committee(members);
    } catch (IllegalArgumentException | ArithmeticException e) {
      throw new DecodeException("committee: " + e.getMessage());
    }
  }

  @Override
  public boolean equals(Object other) {
    return this == other || other instanceof Committee that && members.equals(that.members);
  }

  @Override
  public int hashCode() {
    return members.hashCode();
  }

  @Override
  public String toString() {
    return members.size() + " members, stake " + totalStake;
  }
}
