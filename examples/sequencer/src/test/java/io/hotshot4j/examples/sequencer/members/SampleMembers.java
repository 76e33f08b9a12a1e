package io.hotshot4j.examples.sequencer.members;

import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.crypto.Ed25519;
import io.hotshot4j.crypto.KeyPair;
import io.hotshot4j.examples.sequencer.node.MemberAddresses;
import io.hotshot4j.node.members.Roster;
import io.hotshot4j.node.members.Seat;
import java.util.stream.IntStream;

/** Keys and rosters for tests. */
public final class SampleMembers {
  private SampleMembers() {}

  /** Returns the key pair with a seed. */
  public static KeyPair key(int seed) {
    return Ed25519.insecureKeyPair(seed);
  }

  /** Returns the seats with these seeds. */
  public static Roster roster(int from, int until) {
    return new Roster(IntStream.range(from, until).mapToObj(seed -> Seat.of(key(seed))).toList());
  }

  /** Returns the genesis of the members with these seeds. */
  public static Genesis genesis(int from, int until) {
    Roster roster = roster(from, until);
    var addresses = roster.seats().stream().map(seat -> seat.ethereum().orElseThrow()).toList();
    return Genesis.of(roster.committee())
        .withApplication(new MemberAddresses().of(roster.committee(), addresses));
  }
}
