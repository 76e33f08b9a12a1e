package io.hotshot4j.ethereum.internal.types;

import io.hotshot4j.api.types.BlockHeader;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CanonicalReader;
import io.hotshot4j.api.types.CanonicalWriter;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Member;
import io.hotshot4j.support.internal.genesis.GenesisL1;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A committee in the form that contracts use: Ethereum addresses in ascending order, with their
 * stakes. Members without an address share the first entry, the zero address, for which nobody can
 * sign.
 *
 * @param stakes the stake of each address
 */
public record EthereumCommittee(SortedMap<EthereumAddress, Long> stakes) {
  private static final String TAG = "hotshot4j/member-addresses";
  private static final int ENDING_PART = 2;
  private static final int MAX_NAMED = 4;

  /** Creates a committee with an unmodifiable copy of {@code stakes}. */
  public EthereumCommittee {
    stakes = Collections.unmodifiableSortedMap(new TreeMap<>(stakes));
  }

  /**
   * Returns a network's first committee, from the addresses in the genesis's application data;
   * empty if the genesis has none.
   *
   * @throws DecodeException if that data has the tag of an address list but is not a valid one
   */
  public static Optional<EthereumCommittee> of(Genesis genesis) throws DecodeException {
    Optional<List<Optional<MemberAddress>>> addresses = read(genesis);
    return addresses.isEmpty()
        ? Optional.empty()
        : Optional.of(of(genesis.committee(), addresses.get()));
  }

  /**
   * Returns the verified addresses of a network's first members in their order, or an empty list if
   * the genesis has none.
   *
   * @throws DecodeException as {@link #of(Genesis)} does
   */
  public static List<Optional<MemberAddress>> addressesOf(Genesis genesis) throws DecodeException {
    return of(genesis).isEmpty() ? List.of() : read(genesis).orElseThrow();
  }

  /**
   * Returns the contract form of a committee, given each member's Ethereum address in member order.
   * Addresses must be distinct, except for the zero address of members that have none.
   */
  public static EthereumCommittee ofAddresses(Committee committee, List<Bytes> addresses) {
    SortedMap<EthereumAddress, Long> stakes = new TreeMap<>();
    for (int i = 0; i < committee.size(); i++) {
      stakes.merge(new EthereumAddress(addresses.get(i)), committee.member(i).stake(), Long::sum);
    }
    return new EthereumCommittee(stakes);
  }

  private static Optional<List<Optional<MemberAddress>>> read(Genesis genesis)
      throws DecodeException {
    Bytes tag = CanonicalWriter.tagged(TAG, 0).toBytes();
    Bytes application = GenesisL1.otherData(genesis);
    if (application.length() < tag.length() || !application.slice(0, tag.length()).equals(tag)) {
      return Optional.empty();
    }
    CanonicalReader reader =
        new CanonicalReader(application.slice(tag.length(), application.length() - tag.length()));
    List<Optional<MemberAddress>> addresses = new ArrayList<>();
    while (reader.remaining() > 0) {
      Bytes encoded = reader.bytes(MemberAddress.LENGTH, "length of a member's address");
      addresses.add(
          encoded.isEmpty() ? Optional.empty() : Optional.of(MemberAddress.decode(encoded)));
    }
    return Optional.of(addresses);
  }

  /**
   * Returns the genesis application data that lists a committee's addresses; no bytes if no member
   * has one.
   *
   * @param addresses in the order of the members, empty for a member without an address
   * @throws DecodeException if an address's proof of ownership is invalid; the message names the
   *     member
   */
  public static Bytes genesisOf(Committee committee, List<Optional<MemberAddress>> addresses)
      throws DecodeException {
    of(committee, addresses);
    if (addresses.stream().allMatch(Optional::isEmpty)) {
      return Bytes.EMPTY;
    }
    CanonicalWriter writer = CanonicalWriter.tagged(TAG, 100 * addresses.size());
    addresses.forEach(
        address -> writer.bytes(address.map(MemberAddress::encoded).orElse(Bytes.EMPTY)));
    return writer.toBytes();
  }

  private static EthereumCommittee of(Committee committee, List<Optional<MemberAddress>> addresses)
      throws DecodeException {
    if (addresses.size() != committee.size()) {
      throw new DecodeException(
          "there are %s Ethereum addresses for %s members"
              .formatted(addresses.size(), committee.size()));
    }
    SortedMap<EthereumAddress, Long> stakes = new TreeMap<>();
    for (int i = 0; i < addresses.size(); i++) {
      Member member = committee.member(i);
      if (addresses.get(i).isEmpty()) {
        stakes.merge(EthereumAddress.ZERO, member.stake(), Long::sum);
        continue;
      }
      MemberAddress address = addresses.get(i).get();
      if (!address.belongsTo(member.key())) {
        throw new DecodeException(
            "member %s: the proof for its Ethereum address %s does not match the key %s"
                .formatted(i, address.address(), member.key()));
      }
      if (stakes.put(address.address(), member.stake()) != null) {
        throw new DecodeException("two members have the address " + address.address());
      }
    }
    return new EthereumCommittee(stakes);
  }

  /**
   * Returns the {@link #hash} of the next epoch's committee from a block header that ends an epoch,
   * where the sequencer application stores it after the first byte of the application data. Empty
   * for any other header.
   */
  public static Optional<Hash> nextHash(BlockHeader header) {
    Bytes part = header.application();
    return header.end().isPresent() && part.length() > Hash.LENGTH && part.get(0) == ENDING_PART
        ? Optional.of(Hash.of(part.slice(1, Hash.LENGTH).toByteArray()))
        : Optional.empty();
  }

  /**
   * Returns whether this is the committee that a trusted genesis lists. Does not verify the
   * addresses' proofs of ownership.
   */
  boolean isNamedBy(Genesis genesis) {
    try {
      return read(genesis)
          .filter(all -> all.size() == genesis.committee().size())
          .map(all ->
              all.stream()
                  .map(it -> it.map(MemberAddress::address).orElse(EthereumAddress.ZERO).bytes())
                  .toList())
          .filter(all -> equals(ofAddresses(genesis.committee(), all)))
          .isPresent();
    } catch (DecodeException _) {
      return false;
    }
  }

  /** Returns the encoding for contracts: 20 bytes of address and 8 of stake for each entry. */
  public Bytes encoded() {
    CanonicalWriter writer = new CanonicalWriter(28 * stakes.size());
    for (Map.Entry<EthereumAddress, Long> seat : stakes.entrySet()) {
      writer.raw(seat.getKey().bytes()).i64(seat.getValue());
    }
    return writer.toBytes();
  }

  /** Returns the Keccak-256 hash of {@link #encoded}, by which contracts identify the committee. */
  public Hash hash() {
    return Keccak.hash(encoded());
  }

  /** Returns the stake of an address, or 0 if it is not a member's. */
  public long stakeOf(EthereumAddress address) {
    return stakes.getOrDefault(address, 0L);
  }

  /** Whether these members, each named once, have more than two thirds of the stake. */
  public boolean isQuorum(Collection<EthereumAddress> signers) {
    return totalOf(signers) >= quorum();
  }

  /** Returns whether these members, each named once, have more than a third of the stake. */
  public boolean hasHonest(Collection<EthereumAddress> signers) {
    return totalOf(signers) > totalOf(stakes.keySet()) / 3;
  }

  /** Returns the committee of only those members that have an address. */
  public EthereumCommittee signers() {
    SortedMap<EthereumAddress, Long> signers = new TreeMap<>(stakes);
    signers.remove(EthereumAddress.ZERO);
    return new EthereumCommittee(signers);
  }

  /**
   * Returns whether the members with an Ethereum address hold a quorum of the stake. Otherwise no
   * contract could accept this committee's signatures.
   */
  public boolean canSign() {
    return isQuorum(signers().stakes().keySet());
  }

  /**
   * Returns a status text for signature collection: the stake of {@code signers}, the stake that a
   * quorum needs, and up to four members that have not signed.
   */
  public String progress(Collection<EthereumAddress> signers) {
    List<String> missing =
        signers().stakes().keySet().stream()
            .filter(member -> !signers.contains(member))
            .map(EthereumAddress::toString)
            .toList();
    int named = Math.min(missing.size(), MAX_NAMED);
    return "stake %d of the required %d; missing: %s%s"
        .formatted(
            totalOf(signers),
            quorum(),
            missing.isEmpty()
                ? "members without an address"
                : String.join(", ", missing.subList(0, named)),
            missing.size() > named ? " and " + (missing.size() - named) + " more" : "");
  }

  private long totalOf(Collection<EthereumAddress> members) {
    return members.stream().mapToLong(this::stakeOf).sum();
  }

  private long quorum() {
    return 2 * totalOf(stakes.keySet()) / 3 + 1;
  }
}
