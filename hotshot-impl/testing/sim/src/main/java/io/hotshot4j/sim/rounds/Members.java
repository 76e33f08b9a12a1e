package io.hotshot4j.sim.rounds;

import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.core.rules.LeaderSchedule;
import io.hotshot4j.sim.check.Checkers;
import io.hotshot4j.sim.kit.Dice;
import io.hotshot4j.sim.kit.FakeCrypto;
import io.hotshot4j.sim.kit.FakeVid;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;

/**
 * A committee and its keys, reusable for any number of runs.
 *
 * @param genesis the network's genesis
 * @param crypto holds the keys
 */
public record Members(Genesis genesis, FakeCrypto crypto) {
  /** Returns a committee with equal stakes. */
  public static Members of(int size) {
    FakeCrypto crypto = new FakeCrypto();
    Dice dice = Dice.of(size);
    List<PublicKey> keys = new ArrayList<>();
    for (int i = 0; i < size; i++) {
      keys.add(crypto.createKey(i, dice));
    }
    return new Members(Genesis.of(Committee.ofEqualStake(keys)), crypto).withProtocolVersion(1);
  }

  /** Returns the same members in a network of this protocol version, 1 or 2. */
  public Members withProtocolVersion(int version) {
    return new Members(genesis.withProtocolVersion(version), crypto);
  }

  /** Returns the number of members. */
  public int size() {
    return genesis.committee().size();
  }

  /** Returns checkers for a run of honest members that lead in round-robin order. */
  public Checkers checkers() {
    return new Checkers(
        genesis, crypto, size(), new BitSet(), LeaderSchedule.of(genesis), new FakeVid());
  }

  /**
   * Returns checkers for a run in which the first {@code twins} members are Byzantine and the
   * script chooses the leaders.
   */
  public Checkers checkers(int twins, Script script) {
    BitSet byzantine = new BitSet();
    byzantine.set(0, twins);
    return new Checkers(genesis, crypto, size() + twins, byzantine, leaders(script), new FakeVid());
  }

  /** Returns the schedule of leaders. */
  static LeaderSchedule leaders(Script script) {
    return view -> view.value() == 0 ? 0 : script.leader(view.value());
  }
}
