package io.hotshot4j.node.members;

import io.hotshot4j.api.types.CanonicalReader;
import io.hotshot4j.api.types.CanonicalWriter;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.SignerSet;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The parts of incomplete changes of members that headers have carried so far. The size is bounded
 * by that of a committee: each proposer has one tally of approvals, and only one change, which a
 * quorum has approved, has members here. No proposer can displace another's tally or add a member
 * that was not approved.
 *
 * @param tallies the approvals that are not a quorum yet, by the index of their proposer
 * @param arriving the approved change whose members are arriving
 */
record PartlyReceivedMemberChanges(
    SortedMap<Integer, Tally> tallies, Optional<PartialChange> arriving) {
  static final PartlyReceivedMemberChanges NONE =
      new PartlyReceivedMemberChanges(Collections.emptySortedMap(), Optional.empty());

  private static final String TAG = "hotshot4j/change-transfer";

  /** The members whose approvals of a change have been verified. */
  record Tally(ChangeDescriptor descriptor, SignerSet signers) {}

  /**
   * An approved change whose member list is still arriving: the seats received so far, and the hash
   * of the remaining ones.
   */
  record PartialChange(ChangeDescriptor descriptor, List<Seat> seats, Hash rest) {
    /**
     * Returns a copy with the proposed members from one more header appended. Throws unless they
     * match the approved hash of the member list.
     */
    PartialChange with(Installment more) {
      List<Seat> all = new ArrayList<>(seats);
      all.addAll(more.seats());
      if (!Roster.chain(more.seats(), more.rest()).equals(rest)
          || all.size() > descriptor.size()
          || (all.size() == descriptor.size()) != more.rest().equals(Hash.ZERO)) {
        throw ChangeException.invalid("the members are not those that were approved");
      }
      return new PartialChange(descriptor, List.copyOf(all), more.rest());
    }

    boolean isComplete() {
      return seats.size() == descriptor.size();
    }
  }

  PartlyReceivedMemberChanges with(Optional<PartialChange> other) {
    return new PartlyReceivedMemberChanges(tallies, other);
  }

  PartlyReceivedMemberChanges with(int proposer, Tally tally) {
    SortedMap<Integer, Tally> all = new TreeMap<>(tallies);
    all.put(proposer, tally);
    return new PartlyReceivedMemberChanges(Collections.unmodifiableSortedMap(all), arriving);
  }

  Optional<PartialChange> arriving(ChangeDescriptor descriptor) {
    return arriving.filter(found -> found.descriptor().equals(descriptor));
  }

  /** Returns the approvals of a change that a proposer has put into earlier headers. */
  SignerSet signers(int proposer, ChangeDescriptor descriptor) {
    Tally tally = tallies.get(proposer);
    return tally != null && tally.descriptor().equals(descriptor)
        ? tally.signers()
        : SignerSet.NONE;
  }

  Hash hash() {
    return equals(NONE) ? Hash.ZERO : write(CanonicalWriter.tagged(TAG, 256)).sha256();
  }

  CanonicalWriter write(CanonicalWriter writer) {
    writer.i32(tallies.size());
    tallies.forEach((proposer, tally) ->
        tally.descriptor().write(writer.i32(proposer)).bytes(tally.signers().encoded()));
    writer.u8(arriving.isPresent() ? 1 : 0);
    arriving.ifPresent(
        found -> Seat.writeAll(found.descriptor().write(writer), found.seats()).hash(found.rest()));
    return writer;
  }

  /**
   * Decodes an instance without verifying it. The caller has to compare its hash with the one in a
   * block header.
   */
  static PartlyReceivedMemberChanges read(CanonicalReader reader, int members)
      throws DecodeException {
    SortedMap<Integer, Tally> tallies = new TreeMap<>();
    for (int i = reader.count(members, "number of tallies"); i > 0; i--) {
      tallies.put(
          reader.count(members - 1, "index of a proposer"),
          new Tally(
              ChangeDescriptor.read(reader),
              SignerSet.decode(reader.bytes(members, "length of a tally"))));
    }
    return new PartlyReceivedMemberChanges(
        Collections.unmodifiableSortedMap(tallies),
        reader.u8() == 0
            ? Optional.empty()
            : Optional.of(
                new PartialChange(
                    ChangeDescriptor.read(reader), Seat.readAll(reader), reader.hash())));
  }
}
