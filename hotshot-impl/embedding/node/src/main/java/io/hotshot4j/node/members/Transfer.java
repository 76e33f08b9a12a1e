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
record Transfer(SortedMap<Integer, Tally> tallies, Optional<Arriving> arriving) {
  static final Transfer NONE = new Transfer(Collections.emptySortedMap(), Optional.empty());

  private static final String TAG = "hotshot4j/change-transfer";

  /** The members whose approvals of a change have been verified. */
  record Tally(Terms terms, SignerSet signers) {}

  /**
   * An approved change whose member list is still arriving: the seats received so far, and the hash
   * of the remaining ones.
   */
  record Arriving(Terms terms, List<Seat> seats, Hash rest) {
    /**
     * Returns a copy with an installment's seats appended. Throws unless they are the approved
     * ones.
     */
    Arriving with(Installment more) {
      List<Seat> all = new ArrayList<>(seats);
      all.addAll(more.seats());
      if (!Roster.chain(more.seats(), more.rest()).equals(rest)
          || all.size() > terms.size()
          || (all.size() == terms.size()) != more.rest().equals(Hash.ZERO)) {
        throw ChangeException.invalid("the members are not those that were approved");
      }
      return new Arriving(terms, List.copyOf(all), more.rest());
    }

    boolean isComplete() {
      return seats.size() == terms.size();
    }
  }

  Transfer with(Optional<Arriving> other) {
    return new Transfer(tallies, other);
  }

  Transfer with(int proposer, Tally tally) {
    SortedMap<Integer, Tally> all = new TreeMap<>(tallies);
    all.put(proposer, tally);
    return new Transfer(Collections.unmodifiableSortedMap(all), arriving);
  }

  Optional<Arriving> arriving(Terms terms) {
    return arriving.filter(found -> found.terms().equals(terms));
  }

  /** Returns the approvals of a change that a proposer has put into earlier headers. */
  SignerSet signers(int proposer, Terms terms) {
    Tally tally = tallies.get(proposer);
    return tally != null && tally.terms().equals(terms) ? tally.signers() : SignerSet.NONE;
  }

  Hash hash() {
    return equals(NONE) ? Hash.ZERO : write(CanonicalWriter.tagged(TAG, 256)).sha256();
  }

  CanonicalWriter write(CanonicalWriter writer) {
    writer.i32(tallies.size());
    tallies.forEach(
        (proposer, tally) ->
            tally.terms().write(writer.i32(proposer)).bytes(tally.signers().encoded()));
    writer.u8(arriving.isPresent() ? 1 : 0);
    arriving.ifPresent(
        found -> Seat.writeAll(found.terms().write(writer), found.seats()).hash(found.rest()));
    return writer;
  }

  /** Decodes a transfer without verifying it. The caller has to check it against a header. */
  static Transfer read(CanonicalReader reader, int members) throws DecodeException {
    SortedMap<Integer, Tally> tallies = new TreeMap<>();
    for (int i = reader.count(members, "number of tallies"); i > 0; i--) {
      tallies.put(
          reader.count(members - 1, "index of a proposer"),
          new Tally(
              Terms.read(reader), SignerSet.decode(reader.bytes(members, "length of a tally"))));
    }
    return new Transfer(
        Collections.unmodifiableSortedMap(tallies),
        reader.u8() == 0
            ? Optional.empty()
            : Optional.of(new Arriving(Terms.read(reader), Seat.readAll(reader), reader.hash())));
  }
}
