package io.hotshot4j.node.members;

import io.hotshot4j.api.crypto.Verifier;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CanonicalReader;
import io.hotshot4j.api.types.CanonicalWriter;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Member;
import io.hotshot4j.ethereum.internal.types.EthereumAddress;
import io.hotshot4j.ethereum.internal.types.EthereumCommittee;
import io.hotshot4j.ethereum.internal.types.MemberAddress;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;

/** A committee with the Ethereum addresses of its members. */
public final class Roster {
  private static final String TAG = "hotshot4j/roster";

  private final List<Seat> seats;
  private final Committee committee;
  private final Hash hash;

  /**
   * Creates a roster without verifying its keys and addresses.
   *
   * @throws ChangeException if they are not a committee, or two have the same address
   */
  public Roster(List<Seat> seats) {
    this.seats = List.copyOf(seats);
    this.committee = committeeOf(seats.stream().map(Seat::member).toList());
    Set<Bytes> seen = new HashSet<>();
    for (Seat seat : seats) {
      if (seat.address().isPresent() && !seen.add(seat.address().get())) {
        throw ChangeException.invalid(
            "two members have the Ethereum address " + new EthereumAddress(seat.address().get()));
      }
    }
    this.hash = chain(seats, Hash.ZERO);
  }

  private static Committee committeeOf(List<Member> members) {
    try {
      return Committee.of(members);
    } catch (IllegalArgumentException e) {
      throw ChangeException.invalid(String.valueOf(e.getMessage()));
    } catch (ArithmeticException _) {
      throw ChangeException.invalid("the stakes must add up to at most " + Long.MAX_VALUE / 2);
    }
  }

  /**
   * Returns the members of a network's genesis. If the Ethereum addresses in the genesis are
   * invalid, no member gets an address.
   */
  public static Roster of(Genesis genesis) {
    List<Optional<MemberAddress>> addresses;
    try {
      addresses = EthereumCommittee.addressesOf(genesis);
    } catch (DecodeException _) {
      addresses = List.of();
    }
    List<Seat> seats = new ArrayList<>();
    for (Member member : genesis.committee().members()) {
      seats.add(
          addresses.isEmpty()
              ? Seat.of(member)
              : new Seat(member, addresses.get(seats.size()).map(MemberAddress::encoded)));
    }
    return new Roster(seats);
  }

  /**
   * Returns the head of a hash chain over these members, where {@code rest} is the hash of the
   * members after them. Each part of a long list can thus be checked against the approved hash as
   * it arrives.
   */
  static Hash chain(List<Seat> seats, Hash rest) {
    Hash link = rest;
    for (int i = seats.size() - 1; i >= 0; i--) {
      link =
          seats.get(i).write(CanonicalWriter.tagged(TAG, Seat.MAX_BYTES + 32)).hash(link).sha256();
    }
    return link;
  }

  /** Returns the members in order. */
  public List<Seat> seats() {
    return seats;
  }

  /** Returns the keys and stakes. */
  public Committee committee() {
    return committee;
  }

  /** Returns the Ethereum address of each member, or the zero address if it has none. */
  public List<Bytes> addresses() {
    return seats.stream().map(seat -> seat.address().orElse(EthereumAddress.ZERO.bytes())).toList();
  }

  /** Returns whether every member has an address. */
  public boolean hasAllAddresses() {
    return seats.stream().allMatch(seat -> seat.address().isPresent());
  }

  /** Returns whether any member has an address. */
  public boolean hasAddresses() {
    return seats.stream().anyMatch(seat -> seat.address().isPresent());
  }

  /** Returns how many members may fail, whichever they are, while the others remain a quorum. */
  public int toleratedFaults() {
    long spare = committee.totalStake() - committee.quorum();
    long[] stakes = committee.members().stream().mapToLong(Member::stake).sorted().toArray();
    int faults = 0;
    for (int i = stakes.length - 1; i >= 0 && stakes[i] <= spare; i--) {
      spare -= stakes[i];
      faults++;
    }
    return faults;
  }

  /** Returns the committee as contracts know it. */
  EthereumCommittee ethereum() {
    return EthereumCommittee.ofAddresses(committee, addresses());
  }

  Hash hash() {
    return hash;
  }

  /**
   * Verifies the key and the address proof of each given seat, unless this roster already has that
   * key with the same address.
   */
  void verifyNew(List<Seat> others, Verifier keys) {
    for (Seat seat : others) {
      OptionalInt index = committee.indexOf(seat.key());
      if (index.isEmpty() || !seats.get(index.getAsInt()).ethereum().equals(seat.ethereum())) {
        seat.verify(keys);
      }
    }
  }

  CanonicalWriter writeAddresses(CanonicalWriter writer) {
    seats.forEach(seat -> seat.writeAddress(writer));
    return writer;
  }

  static Roster readAddresses(CanonicalReader reader, Committee committee) throws DecodeException {
    List<Seat> seats = new ArrayList<>();
    for (Member member : committee.members()) {
      seats.add(Seat.readAddress(reader, member));
    }
    try {
      return new Roster(seats);
    } catch (ChangeException e) {
      throw new DecodeException(String.valueOf(e.getMessage()));
    }
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof Roster that && hash.equals(that.hash);
  }

  @Override
  public int hashCode() {
    return hash.hashCode();
  }
}
