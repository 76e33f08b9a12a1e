package io.hotshot4j.node.members;

import io.hotshot4j.api.app.DecidedBlock;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Member;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.crypto.Ed25519;
import io.hotshot4j.crypto.KeyPair;
import io.hotshot4j.l1.L1Position;
import io.hotshot4j.query.SampleChain;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Ending blocks with the application data that a sequencer gives them. */
public final class SampleEndings {
  private SampleEndings() {}

  /** The next block of a chain, which hands over to members without addresses. */
  public static DecidedBlock ending(SampleChain chain, List<KeyPair> next, Transaction... content) {
    Roster roster = Roster.of(Genesis.of(Committee.ofEqualStake(Ed25519.publicKeys(next))));
    long number = chain.epochs().latest().epoch().value();
    return chain.ending(next, HeaderPart.Ending.of(number, 0, roster).encoded(), content);
  }

  /** Returns an ending part for these members, of which only the first has an address. */
  public static Bytes withPosition(List<KeyPair> next, Optional<L1Position> position) {
    List<Seat> seats = new ArrayList<>(List.of(Seat.of(next.getFirst())));
    Ed25519.publicKeys(next).stream().skip(1).forEach(it -> seats.add(Seat.of(new Member(it, 1))));
    return HeaderPart.Ending.of(1, 0, new Roster(seats)).at(position).encoded();
  }
}
