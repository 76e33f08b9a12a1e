package io.hotshot4j.state.internal.exec;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.HotShotException;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.state.internal.app.Driver;
import io.hotshot4j.state.internal.wire.SignedRequest;
import io.hotshot4j.state.machine.BlockInfo;
import io.hotshot4j.state.machine.Outcome;
import io.hotshot4j.state.machine.StateMachine;
import io.hotshot4j.state.machine.Store;
import io.hotshot4j.storage.GenesisFile;
import io.hotshot4j.support.internal.genesis.GenesisRulesAndMachineVersion;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** The switches to the second rules, and to the next version of a machine. */
class SwitchTest {
  /** Its migration takes three blocks. */
  private record Versioned(int machineVersion) implements StateMachine<Object> {
    @Override
    public void genesis(Store state) {
      state.putLong("first", state.machineVersion());
    }

    @Override
    public Outcome<Object> execute(Store state, Transaction tx, BlockInfo block) {
      state.putLong(tx.utf8(), 1);
      return Outcome.done(state.machineVersion());
    }

    @Override
    public void endBlock(Store state, BlockInfo block) {
      state.add("hooks", 1);
    }

    @Override
    public boolean migrate(Store state, BlockInfo block) {
      if (state.getLong("poison") > 0) {
        throw new IllegalStateException("a fault");
      }
      return state.add("steps to " + state.machineVersion(), 1) == 3;
    }
  }

  private static ExecutionVersions declare(
      Chain chain, MemberUpgradeOrSkipConsent what, int... members) {
    return chain
        .block(
            IntStream.of(members)
                .mapToObj(i -> chain.declaration(i, what))
                .toArray(SignedRequest[]::new))
        .regime();
  }

  @Test
  void rulesSwitchOnlyWhenAQuorumApproves() {
    Chain chain = new Chain(Chain.FIRST, new Versioned(2));
    assertEquals(
        ExecutionVersions.FIRST, declare(chain, MemberUpgradeOrSkipConsent.READY, 0, 1, 2, 3));
    assertEquals(
        ExecutionVersions.FIRST,
        declare(chain, MemberUpgradeOrSkipConsent.APPROVED, 0, 1, Chain.WALLET));
    assertEquals(
        new ExecutionVersions(2, 1, false), declare(chain, MemberUpgradeOrSkipConsent.APPROVED, 3));
    assertEquals(1, chain.run("x").getFirst().result());
  }

  @Test
  void onlyEqualDeclarationsWithoutCallsCountTogether() {
    Chain chain = new Chain(Chain.SECOND, new Versioned(2));
    ExecutionVersions before = declare(chain, MemberUpgradeOrSkipConsent.APPROVED, 0, 1);
    long sequence = MemberUpgradeOrSkipConsent.APPROVED.sequence(before);
    SpeculativeState<Object> layer =
        chain.block(
            chain.signed(2, sequence, MemberUpgradeOrSkipConsent.expiry(Chain.EXPIRY)),
            chain.signed(2, sequence, Chain.EXPIRY, "a call that an outsider has chosen"),
            chain.signed(
                2,
                MemberUpgradeOrSkipConsent.APPROVED.sequence(ExecutionVersions.FIRST),
                Chain.EXPIRY),
            chain.declaration(2, MemberUpgradeOrSkipConsent.READY),
            chain.signed(0, sequence, Chain.EXPIRY + 1),
            chain.signed(1, sequence, Chain.EXPIRY + 1),
            chain.signed(2, sequence, Chain.EXPIRY + 1));
    assertEquals(new ExecutionVersions(2, 1, false), layer.regime());
    assertEquals(
        new ExecutionVersions(2, 2, true), declare(chain, MemberUpgradeOrSkipConsent.APPROVED, 2));
  }

  @Test
  void versionsFollowOneAtATimeOnceAllAreReady() {
    Chain chain = new Chain(Chain.SECOND, new Versioned(3));
    for (int version = 2; version <= 3; version++) {
      assertEquals(
          new ExecutionVersions(2, version - 1, false),
          declare(chain, MemberUpgradeOrSkipConsent.READY, 0, 1, 2));
      SpeculativeState<Object> last =
          chain.block(chain.declaration(3, MemberUpgradeOrSkipConsent.READY), chain.request("x"));
      assertEquals(version - 1, last.executed().get(1).results().getFirst().result());
      long hooks = chain.get("hooks");
      for (int step = 0; step < 3; step++) {
        assertEquals(new ExecutionVersions(2, version, true), ExecutionVersions.of(chain.state));
        assertTrue(chain.begin(() -> false).add(chain.request("y"), _ -> false).isPresent());
        chain.block(chain.request());
      }
      assertEquals(hooks, chain.get("hooks"));
      assertEquals(version, chain.run("z").getFirst().result());
    }
  }

  @Test
  void nothingSwitchesDuringAMigration() {
    Chain chain = new Chain(Chain.SECOND, new Versioned(3));
    declare(chain, MemberUpgradeOrSkipConsent.APPROVED, 0, 1, 2);
    assertEquals(
        new ExecutionVersions(2, 2, true),
        declare(chain, MemberUpgradeOrSkipConsent.APPROVED, 0, 1, 2));
  }

  @Test
  void oldVersionExecutesTheSwitchAndThenNamesWhatItNeeds() {
    Chain chain = new Chain(Chain.SECOND, new Versioned(1));
    declare(chain, MemberUpgradeOrSkipConsent.APPROVED, 0, 1, 2);
    Driver.mentions(
        assertThrows(UnsupportedVersionFailure.class, chain::block),
        "after height 1",
        "with version 2 or later");
  }

  @Test
  void failedMigrationYieldsNoBlock() {
    Chain chain = new Chain(Chain.SECOND, new Versioned(2));
    chain.run("poison");
    declare(chain, MemberUpgradeOrSkipConsent.APPROVED, 0, 1, 2);
    Driver.mentions(
        assertThrows(HotShotException.class, chain::block), "migration to version 2", "a fault");
  }

  @Test
  void genesisAloneNamesTheFirstVersion() {
    assertEquals(1, new Chain(Chain.FIRST, new Versioned(5)).get("first"));
    assertEquals(1, new Chain(Chain.SECOND, new Versioned(5)).get("first"));
    Genesis later = new GenesisRulesAndMachineVersion(2, 4).applyTo(Chain.SECOND);
    assertEquals(4, new Chain(later, new Versioned(5)).get("first"));
    assertThrows(UnsupportedVersionFailure.class, () -> new Chain(later, new Versioned(3)));
  }

  @Test
  void genesisFileNamesTheRulesBesideOtherData() {
    Genesis plain = Chain.FIRST.withApplication(Bytes.ofUtf8("other"));
    Driver.mentions(GenesisFile.format(plain), "\"stateRules\" : 1");
    Genesis named = new GenesisRulesAndMachineVersion(2, 3).applyTo(plain);
    assertNotEquals(plain.hash(), named.hash());
    String text = GenesisFile.format(named);
    Driver.mentions(text, "\"6f74686572\"", "\"stateRules\" : 2", "\"machineVersion\" : 3");
    assertEquals(named, GenesisFile.parse(text));
    for (String rules : List.of("0", "1", "5", "\"two\"")) {
      String wrong = text.replace("\"stateRules\" : 2", "\"stateRules\" : " + rules);
      Driver.mentions(
          assertThrows(IllegalArgumentException.class, () -> GenesisFile.parse(wrong)), "state");
    }
  }
}
