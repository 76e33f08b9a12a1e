package io.hotshot4j.api.types;

import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;

/**
 * The members that store full payloads: those with the most stake, with ties broken by committee
 * order. With {@link Availability#ALL}, this includes every member.
 */
public final class DaCommittee {
  private final Committee committee;
  private final SignerSet members;
  private final long stake;

  private DaCommittee(Committee committee, SignerSet members) {
    this.committee = committee;
    this.members = members;
    this.stake = committee.weightOf(members);
  }

  /** Returns the data availability committee of a network. */
  public static DaCommittee of(Committee committee, Availability availability) {
    int size = availability.isDispersed() ? availability.committeeSize() : committee.size();
    if (size > committee.size()) {
      throw new IllegalArgumentException(
          "a data availability committee of %d members is larger than the network of %d"
              .formatted(size, committee.size()));
    }
    Comparator<Integer> byStake = Comparator.comparing(index -> committee.member(index).stake());
    List<Integer> chosen =
        IntStream.range(0, committee.size())
            .boxed()
            .sorted(byStake.reversed().thenComparing(Comparator.naturalOrder()))
            .limit(size)
            .toList();
    BitSet members = new BitSet();
    chosen.forEach(members::set);
    return new DaCommittee(committee, SignerSet.copyOf(members));
  }

  /** Returns the indices of the DA committee's members. */
  public SignerSet members() {
    return members;
  }

  /** Returns whether the member with this index is on the DA committee. */
  public boolean contains(int member) {
    return member >= 0 && members.contains(member);
  }

  /** Returns the number of members. */
  public int size() {
    return members.size();
  }

  /** Returns the DA committee's total stake K. */
  public long totalStake() {
    return stake;
  }

  /**
   * Returns the minimum stake of a DA certificate: {@code floor(2K/3) + 1}, where K is the DA
   * committee's total stake.
   */
  public long quorum() {
    return 2 * stake / 3 + 1;
  }

  /** Returns the combined stake of those signers that are on the DA committee. */
  public long weightOf(SignerSet signers) {
    return committee.weightOf(signers.intersection(members));
  }

  @Override
  public String toString() {
    return "members " + members + ", stake " + stake;
  }
}
