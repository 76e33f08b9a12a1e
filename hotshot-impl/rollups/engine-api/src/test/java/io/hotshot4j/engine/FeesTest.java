package io.hotshot4j.engine;

import static io.hotshot4j.engine.DrivenMember.executionOf;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.app.ProposedBlock;
import io.hotshot4j.api.app.Verdict;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.ProposerSchedule;
import io.hotshot4j.api.types.View;
import io.hotshot4j.engine.scripted.Setup;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Fee addresses, from a genesis or from a switch. */
class FeesTest {
  private static final String COLD = "0x" + "c0".repeat(20);
  private static final Bytes OF_KEY = Bytes.ofHex("11".repeat(20));
  private static final Tip FIRST = tip(false);

  @RegisterExtension final DrivenMembers members = new DrivenMembers();

  private long second;
  private final Fees fees =
      new Fees(
          DrivenMember.NETWORK,
          (_, _) -> OF_KEY,
          Optional.of(Bytes.ofHex(COLD)),
          () -> Instant.ofEpochSecond(second));

  /** Starts a member whose genesis allows fee addresses. */
  private DrivenMember allowing() {
    DrivenMember member = members.start();
    member.genesis = FeeRecipients.allowFeeAddresses(member.genesis);
    member.restart(settings -> settings.feeAddress(COLD));
    return member;
  }

  /** Returns a block under the second rules, as the first block of a member's network. */
  private ProposedBlock switchFor(DrivenMember member) {
    DrivenMember leader = allowing();
    leader.genesis = member.genesis;
    return leader.build(1);
  }

  @Test
  void aGenesisAllowsAnAddressFromTheFirstBlock() {
    ProposedBlock block = allowing().build(1);
    DrivenMember voter = allowing();
    voter.restart();

    assertEquals(Bytes.ofHex(COLD), executionOf(block).feeRecipient());
    assertInstanceOf(Verdict.Accepted.class, voter.vote(block));
    assertTrue(voter.application.status().allowsFeeAddresses());
  }

  @Test
  void anAddressAloneChangesNoBlock() {
    DrivenMember member = members.start(Setup.prague(), settings -> settings.feeAddress(COLD));

    assertEquals(members.start().build(1).payload(), member.build(1).payload());
    assertFalse(member.application.status().allowsFeeAddresses());
  }

  @Test
  void anUnapprovedSwitchGetsNoVoteButHoldsForGoodOnceDecided() {
    DrivenMember member = members.start();
    ProposedBlock block = switchFor(member);

    Expect.assertFails(EngineException.class, "switches to fee", () -> member.vote(block));
    member.assertAccepts(block);
    member.decide(block);
    member.restart(settings -> settings.feeAddress(COLD), block);
    ProposedBlock next = member.build(2);
    assertEquals(Bytes.ofHex(COLD), executionOf(next).feeRecipient());

    member.restart(block);
    assertTrue(member.application.status().allowsFeeAddresses());
    assertInstanceOf(Verdict.Accepted.class, member.vote(next));
    ProposedBlock plain = member.build(4);
    assertEquals(
        place(4).proposer().key().encoded().slice(0, 20), executionOf(plain).feeRecipient());
    assertInstanceOf(Verdict.Accepted.class, member.vote(plain));
  }

  @Test
  void noBlockReturnsToTheFirstRules() {
    Attributes first = fees.own(FIRST, place(2), 5);

    assertEquals(first, fees.expected(FIRST, place(2), first));
    assertTrue(fees.expected(tip(true), place(2), first).hasSecondRules(new View(2)));
  }

  /** A member approves (y), does not (n), or is silent (-). */
  @ParameterizedTest
  @CsvSource({
    "yyyy, ''",
    "yyy-, member 3 (04040404)",
    "nyny, 'members 0 (01010101), 2 (03030303)'"
  })
  void theSwitchNeedsAllMembers(String approvals, String missing) {
    survey(approvals, 4);

    assertEquals(
        missing.isEmpty() ? Bytes.ofHex(COLD) : OF_KEY,
        fees.own(FIRST, place(2), 5).feeRecipient());
    assertEquals(
        Optional.of("the switch lacks the approval of " + missing).filter(_ -> !missing.isEmpty()),
        fees.onProposed(FIRST, tip(true)));
    assertEquals(Optional.empty(), fees.onProposed(FIRST, tip(false)));
  }

  @Test
  void thePauseAfterAFailedSwitchDoublesUpToAnHour() {
    survey("yyyy", 4);
    for (int pause : new int[] {30, 60, 120, 240, 480, 960, 1920, 3600, 3600}) {
      assertEquals(Optional.empty(), fees.onProposed(FIRST, tip(true)));
      second += pause - 1;
      assertEquals(OF_KEY, fees.own(FIRST, place(2), 5).feeRecipient());
      second++;
      assertEquals(Bytes.ofHex(COLD), fees.own(FIRST, place(2), 5).feeRecipient());
    }
  }

  @Test
  void aLeaderWaitsUntilTheVotersHaveTheApprovalsToo() {
    survey("yyyy", 4);
    survey("yyy-", 1);
    survey("yyyy", 3);

    assertEquals(OF_KEY, fees.own(FIRST, place(2), 5).feeRecipient());
    assertEquals(Optional.empty(), fees.onProposed(FIRST, tip(true)));
  }

  @Test
  void noDefaultDestroysTheFees() {
    DrivenMember member = members.start();
    var builder =
        EngineApplication.builder(member.connection, member.genesis, ForkSchedule.cancun());

    Expect.assertFails(IllegalStateException.class, "set feeAddress", builder::build);
    builder.feeAddress("0x" + "c0".repeat(20)).build().close();
  }

  @Test
  void aMistypedAddressIsRefused() {
    DrivenMember member = members.start();
    var builder =
        EngineApplication.builder(member.connection, member.genesis, ForkSchedule.cancun());

    builder.feeAddress("0x5aAeb6053F3E94C9b9A09f33669435E7Ef1BeAed");
    Expect.assertFails(
        IllegalArgumentException.class,
        "EIP-55",
        () -> builder.feeAddress("0x5aAeb6053F3E94C9b9A09f33669435E7Ef1BeAee"));
  }

  private void survey(String approvals, int times) {
    List<Optional<Notice>> notices =
        approvals
            .chars()
            .mapToObj(c -> Optional.of(new Notice(c == 'y', List.of())).filter(_ -> c != '-'))
            .toList();
    for (int i = 0; i < times; i++) {
      fees.onSurvey(new Survey(DrivenMember.NETWORK.committee(), notices), Optional.of(FIRST));
    }
  }

  private static Tip tip(boolean isSecond) {
    return new Tip(new BlockId(1, Hash.ZERO), 1, new BlockHeight(1), new View(1), 1, isSecond);
  }

  private static BlockRules.Place place(long number) {
    View view = new View(number);
    var leader = ProposerSchedule.of(DrivenMember.NETWORK).leader(Epoch.FIRST, view);
    return new BlockRules.Place(Epoch.FIRST, view, leader, Hash.ZERO, 5000);
  }
}
