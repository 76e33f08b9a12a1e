package io.hotshot4j.node.members;

import io.hotshot4j.api.app.DecidedBlock;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.crypto.Ed25519;
import io.hotshot4j.crypto.KeyPair;
import io.hotshot4j.query.SampleChain;
import java.util.List;

/** Ending blocks with the application data that a sequencer gives them. */
public final class SampleEndings {
  private SampleEndings() {}

  /** The next block of a chain, which hands over to members without addresses. */
  public static DecidedBlock ending(SampleChain chain, List<KeyPair> next, Transaction... content) {
    Roster roster = Roster.of(Genesis.of(Committee.ofEqualStake(Ed25519.publicKeys(next))));
    long number = chain.epochs().latest().epoch().value();
    return chain.ending(next, HeaderPart.Ending.of(number, 0, roster).encoded(), content);
  }
}
