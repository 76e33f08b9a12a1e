package io.hotshot4j.node.members;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Member;
import io.hotshot4j.api.types.Membership;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.api.types.Statement;
import io.hotshot4j.crypto.Ed25519;
import io.hotshot4j.crypto.KeyPair;
import io.hotshot4j.ethereum.internal.types.EthereumCommittee;
import io.hotshot4j.ethereum.internal.types.MemberAddress;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;

/** Keys, rosters and approved changes for tests. */
final class SampleMembers {
  static final long NOW = 1_700_000_000_000L;

  private static final Map<Integer, KeyPair> KEYS = new ConcurrentHashMap<>();
  private static final Map<PublicKey, KeyPair> BY_KEY = new ConcurrentHashMap<>();
  private static final Map<Integer, Seat> SEATS = new ConcurrentHashMap<>();

  private SampleMembers() {}

  /** Returns the key pair with a seed. */
  static KeyPair key(int seed) {
    KeyPair pair = KEYS.computeIfAbsent(seed, Ed25519::insecureKeyPair);
    BY_KEY.put(pair.publicKey(), pair);
    return pair;
  }

  static KeyPair keyOf(PublicKey member) {
    return Objects.requireNonNull(BY_KEY.get(member));
  }

  /** Returns a seat of stake 1. Addresses take long to compute, so seeds from 250 have none. */
  static Seat seat(int seed) {
    return SEATS.computeIfAbsent(
        seed, _ -> seed < 250 ? Seat.of(key(seed)) : Seat.of(new Member(key(seed).publicKey(), 1)));
  }

  /** Returns the seats with these seeds. */
  static Roster roster(int from, int until) {
    return new Roster(IntStream.range(from, until).mapToObj(SampleMembers::seat).toList());
  }

  /** Returns the genesis of the members with these seeds. */
  static Genesis genesis(int from, int until) {
    Roster roster = roster(from, until);
    try {
      List<Optional<MemberAddress>> addresses = new ArrayList<>();
      for (Seat seat : roster.seats()) {
        Bytes ethereum = seat.ethereum().orElse(null);
        addresses.add(
            ethereum == null ? Optional.empty() : Optional.of(MemberAddress.decode(ethereum)));
      }
      return Genesis.of(roster.committee())
          .withApplication(EthereumCommittee.genesisOf(roster.committee(), addresses));
    } catch (DecodeException e) {
      throw new AssertionError(e);
    }
  }

  /** Returns a change that the smallest quorum has approved. */
  static Change approved(Membership in, long number, Roster next) {
    return approved(proposed(in, number, next), (int) in.committee().quorum());
  }

  static Change proposed(Membership in, long number, Roster next) {
    return new Change(
        in.domain(), in.epoch(), in.committee(), number, Instant.ofEpochMilli(NOW + 1_000), next);
  }

  static Change approved(Change change, int approvals) {
    Statement statement = Statement.approval(change.domain(), change.epoch(), change.hash());
    return change.with(
        IntStream.range(0, approvals)
            .mapToObj(index ->
                new ChangeApproval(
                    index,
                    Ed25519.signer(
                            Objects.requireNonNull(
                                BY_KEY.get(change.current().member(index).key())))
                        .sign(statement)
                        .toCompletableFuture()
                        .join()))
            .toList());
  }
}
