package io.hotshot4j.state.internal.app;

import static io.hotshot4j.state.internal.app.Driver.mentions;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.app.DecidedBlock;
import io.hotshot4j.api.app.Verdict;
import io.hotshot4j.api.types.BlockHeader;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.state.internal.exec.ExecutionVersions;
import io.hotshot4j.state.internal.exec.MemberUpgradeOrSkipConsent;
import io.hotshot4j.state.internal.wire.RulesUpgradeCodec;
import io.hotshot4j.storage.GenesisFile;
import io.hotshot4j.support.internal.genesis.GenesisRulesAndMachineVersion;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The switch to state rules version 3, and the start of a chain under them. */
class RulesSwitchTest {
  private static final long THIRD = MemberUpgradeOrSkipConsent.ofRules(3);
  private final L1Chain chain = new L1Chain(L1Chain.GENESIS);
  private final Driver node = chain.validator(0);

  private Verdict forced(int rules) {
    return Driver.join(
        node.validate(node.block(node.tip, RulesUpgradeCodec.encode(rules), Hash.ZERO)));
  }

  @Test
  void aQuorumSwitchesFromEitherOfTheEarlierRules() {
    for (Genesis genesis : List.of(Driver.GENESIS, L1Chain.GENESIS)) {
      Driver leader = new L1Chain(genesis).validator(0);
      Driver other = new L1Chain(genesis).validator(3);
      leader.application.switches().approve(3);
      other.decide(leader.next(leader.declarations(THIRD, 0, 1, 2)));
      assertTrue(leader.application.switches().isDue());
      other.decide(leader.next());
      assertEquals(new ExecutionVersions(3, 1, false), other.application.regime());
      assertFalse(leader.application.switches().isDue());
    }
  }

  @Test
  void requestsAloneNeverSwitchSoEveryEarlierHistoryReplays() {
    node.next(node.declarations(THIRD, 0, 1, 2, 3));
    node.machine.version = 2;
    node.next(node.approvals());
    assertEquals(new ExecutionVersions(2, 2, true), node.application.regime());
    mentions(forced(3), "no quorum", "migrating");
  }

  @Test
  void aSwitchNeedsTheCurrentConsentOfAQuorumToThatVersion() {
    node.next(node.declarations(THIRD, 0, 1, 9));
    node.next(node.declarations(MemberUpgradeOrSkipConsent.ofRules(4), 2));
    node.next(node.declarations(MemberUpgradeOrSkipConsent.ofRules(2), 0, 1, 2));
    List.of(2, 3, 4, -1).forEach(rules -> mentions(forced(rules), "no quorum"));
    node.next(node.declarations(THIRD, 2));
    node.millis = MemberUpgradeOrSkipConsent.expiry(node.millis) - 1;
    assertInstanceOf(Verdict.Accepted.class, forced(3));
    node.millis++;
    mentions(forced(3), "no quorum");
  }

  @Test
  void aSwitchThatGetsNoVotesLeavesBlocksForCalls() {
    node.application.switches().approve(3);
    node.next(node.declarations(THIRD, 0, 1, 2));
    assertEquals(RulesUpgradeCodec.encode(3), node.build(node.tip).payload());
    for (int i = 0; i < 16; i++) {
      node.next(node.request("add a 1"));
    }
    assertEquals(16, node.get("a"));
    node.next();
    assertEquals(3, node.application.regime().rules());
  }

  @Test
  void earlierConsentsWaitForTheSignaturesOnAnEnd() {
    node.application.switches().approve(3);
    node.next(node.declarations(THIRD, 0, 1, 2));
    node.application.switches().awaitEnds(() -> true);
    node.next();
    assertEquals(2, node.application.regime().rules());
    node.application.switches().awaitEnds(() -> false);
    node.next();
    assertEquals(3, node.application.regime().rules());
  }

  @Test
  void unknownRulesAreNamedAfterASwitchAndInASnapshot() {
    node.application.switches().approve(5);
    node.next(node.declarations(MemberUpgradeOrSkipConsent.ofRules(5), 0, 1, 2));
    DecidedBlock last = node.accept(node.build(node.tip));
    Driver.failure(node.application.onDecide(last), "state rules version 5", "later release");
    node.tip = last.block();
    Driver joiner = chain.validator(1);
    Driver.join(joiner.restore(node));
    mentions(joiner.application.objectionToReads(), "state rules version 5");
  }

  @Test
  void onlyDecidedCallsCountAsTolerated() {
    node.application.readHeadersWith(BlockHeader::application);
    node.build(node.tip, node.request("name 2"));
    node.next();
    node.next(node.request("name 2", "name 3; await x", "name 4"));
    node.next(node.request("name 3"));
    assertEquals(2, node.application.switches().tolerated());
    assertEquals(Optional.empty(), node.application.l1().problem());
  }

  @Test
  void toleratedCallsAreLoggedAtPowersOfTwo() {
    node.application.readHeadersWith(BlockHeader::application);
    PrintStream original = System.err;
    var log = new ByteArrayOutputStream();
    System.setErr(new PrintStream(log, true, UTF_8));
    try {
      for (int i = 0; i < 5; i++) {
        node.next(node.request("name " + (2 + i % 2)));
      }
    } finally {
      System.setErr(original);
    }
    assertEquals(
        List.of("1", "2", "4"),
        log.toString(UTF_8)
            .lines()
            .filter(line -> line.contains("version 3 would refuse"))
            .map(line -> line.replaceFirst(".*WARN.* (\\d+) so far.*approveRules.*", "$1"))
            .toList());
  }

  @Test
  void aLaterMachineJoinsAChainWithoutANamedVersionButDoesNotBeginIt() {
    Genesis genesis =
        new GenesisRulesAndMachineVersion(3, GenesisRulesAndMachineVersion.UNNAMED)
            .applyTo(Driver.GENESIS);
    assertEquals(genesis, GenesisFile.parse(GenesisFile.format(genesis)));
    Driver later =
        new Driver(
            1,
            new TestBackend(),
            genesis,
            script -> {
              script.version = 2;
              return script;
            });
    mentions(later.application.objectionToReads(), "StateRules.newest");
    mentions(assertThrows(RuntimeException.class, later::next), "cannot begin");
    DecidedBlock first = new L1Chain(genesis).validator(0).next();
    Driver.failure(later.vote(first, 0, false), "cannot begin");
    later.decide(later.accept(first));
    later.next();
    assertEquals(Optional.empty(), later.application.objectionToReads());
  }
}
