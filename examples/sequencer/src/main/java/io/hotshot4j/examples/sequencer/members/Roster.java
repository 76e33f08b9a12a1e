package io.hotshot4j.examples.sequencer.members;

import com.google.common.collect.Lists;
import io.hotshot4j.api.types.CanonicalReader;
import io.hotshot4j.api.types.CanonicalWriter;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Member;
import io.hotshot4j.support.internal.ethereum.EthereumAddress;
import io.hotshot4j.support.internal.ethereum.EthereumCommittee;
import io.hotshot4j.support.internal.ethereum.MemberAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.SortedMap;
import java.util.TreeMap;

/** A committee with the Ethereum addresses of its members. */
public final class Roster {
  private static final String TAG = "hotshot4j/roster";

  private final List<Seat> seats;
  private final Committee committee;
  private final EthereumCommittee ethereum;
  private final Hash hash;

  /**
   * Creates a roster without {@linkplain Seat#verify verifying} its seats.
   *
   * @throws ChangeException if they are not a committee, or two have the same address
   */
  public Roster(List<Seat> seats) {
    this.seats = List.copyOf(seats);
    this.committee = committeeOf(seats.stream().map(Seat::member).toList());
    SortedMap<EthereumAddress, Long> stakes = new TreeMap<>();
    for (Seat seat : seats) {
      EthereumAddress address =
          seat.address().map(MemberAddress::address).orElse(EthereumAddress.ZERO);
      if (seat.address().isPresent() && stakes.containsKey(address)) {
        throw ChangeException.invalid("two members have the Ethereum address " + address);
      }
      stakes.merge(address, seat.member().stake(), Long::sum);
    }
    this.ethereum = new EthereumCommittee(stakes);
    this.hash = chain(seats, Hash.ZERO);
  }

  static Committee committeeOf(List<Member> members) {
    try {
      return Committee.of(members);
    } catch (IllegalArgumentException e) {
      throw ChangeException.invalid(String.valueOf(e.getMessage()));
    } catch (ArithmeticException e) {
      throw ChangeException.invalid("the stakes must add up to at most " + Long.MAX_VALUE / 2);
    }
  }

  /** Returns a network's first members. If its addresses are not valid, they have none. */
  public static Roster of(Genesis genesis) {
    List<Optional<MemberAddress>> addresses;
    try {
      addresses = EthereumCommittee.addressesOf(genesis);
    } catch (DecodeException e) {
      addresses = List.of();
    }
    List<Seat> seats = new ArrayList<>();
    for (Member member : genesis.committee().members()) {
      seats.add(
          new Seat(member, addresses.isEmpty() ? Optional.empty() : addresses.get(seats.size())));
    }
    return new Roster(seats);
  }

  /**
   * Returns the hash of some seats followed by those whose hash is {@code rest}. Each part of a
   * long list can thus be checked against the approved hash as it arrives.
   */
  static Hash chain(List<Seat> seats, Hash rest) {
    Hash link = rest;
    for (Seat seat : Lists.reverse(seats)) {
      link = seat.write(CanonicalWriter.tagged(TAG, Seat.MAX_BYTES + 32)).hash(link).sha256();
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

  /** Returns the addresses in the order of the members. */
  public List<Optional<MemberAddress>> addresses() {
    return seats.stream().map(Seat::address).toList();
  }

  /** Returns whether any member has an address. */
  public boolean hasAddresses() {
    return seats.stream().anyMatch(seat -> seat.address().isPresent());
  }

  /** Returns whether the members that have an address are a quorum, as contracts require. */
  public boolean canSignForContracts() {
    return committee.totalStake() - ethereum.stakeOf(EthereumAddress.ZERO) >= committee.quorum();
  }

  /** Returns the committee as contracts know it. */
  public EthereumCommittee ethereum() {
    return ethereum;
  }

  Hash hash() {
    return hash;
  }

  /** Verifies those of some seats that this roster does not have with the same address. */
  void verifyNew(List<Seat> others) {
    for (Seat seat : others) {
      OptionalInt index = committee.indexOf(seat.key());
      if (index.isEmpty() || !seats.get(index.getAsInt()).address().equals(seat.address())) {
        seat.verify();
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
