package io.hotshot4j.engine;

import static io.hotshot4j.engine.DrivenMember.executionOf;
import static io.hotshot4j.engine.DrivenMember.hashOf;
import static io.hotshot4j.engine.DrivenMembers.foreign;
import static io.hotshot4j.engine.Expect.assertFails;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.app.ProposedBlock;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Payload;
import io.hotshot4j.engine.scripted.Call;
import io.hotshot4j.engine.scripted.Exchange;
import io.hotshot4j.engine.scripted.Hook;
import io.hotshot4j.engine.scripted.Quirk;
import io.hotshot4j.engine.scripted.Setup;
import io.hotshot4j.engine.scripted.Transactions;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import tools.jackson.databind.JsonNode;

/** The traps that the specification and the production clients hold for a consensus client. */
class ClientTrapsTest {
  private static final Bytes TRANSFER = Transactions.transfer(7);
  private static final Setup GETH = Setup.prague().withQuirks(Quirk.GETH);

  @RegisterExtension final DrivenMembers members = new DrivenMembers();

  @Test
  void aSecondHasAtMostOneBlock() {
    DrivenMember member = members.start();
    ProposedBlock first = member.lead(1);

    ProposedBlock early = member.buildAt(2, DrivenMember.millisOf(2) - 1);

    assertEquals(Payload.EMPTY, early.payload());
    assertEquals(hashOf(first), hashOf(early));
    member.assertAccepts(early);
    // The clock is still in the parent's second.
    assertEquals(
        Setup.GENESIS_TIME + 2,
        executionOf(member.buildAt(3, DrivenMember.millisOf(2))).timestamp());
  }

  @Test
  void aDecisionDoesNotPointTheHeadAtAnAncestor() {
    DrivenMember member = members.start(Quirk.IGNORES_ANCESTOR_HEAD, Quirk.SIDE_BRANCH_ACCEPTED);
    member.assertAccepts(foreign(1), foreign(2), foreign(3));

    member.decide(foreign(1));

    member.assertLabels(2, 1, 1);
  }

  @Test
  void validWithoutAPayloadIdFailsTheBuildUntilAnotherLeadersBlockIsDecided() {
    DrivenMember member = members.start(Quirk.IGNORES_ANCESTOR_HEAD, Quirk.SIDE_BRANCH_ACCEPTED);
    member.assertAccepts(foreign(1), foreign(2));

    assertFails(EngineException.class, "does not build on block 0", () -> member.build(3));

    member.decide(foreign(1));
    member.assertAccepts(member.build(4));
  }

  @Test
  void acceptedOnASideBranchMovesTheHeadToTheCertifiedParent() {
    DrivenMember member = members.start(GETH);

    member.assertAccepts(foreign(1), foreign(2));

    assertTrue(member.statuses("newPayload").contains("ACCEPTED"));
    member.assertLabels(1, 0, 0);
  }

  @Test
  void theClientGetsTheBuildTimeToFillItsEmptyBlock() {
    DrivenMember member =
        members.start(GETH, settings -> settings.buildTime(Duration.ofMillis(21)));
    member.client.send(TRANSFER);

    assertEquals(List.of(TRANSFER), executionOf(member.build(1)).transactions());
  }

  @Test
  void aBuildTimeThatIsTooShortGrowsUntilThePoolIsDrained() {
    DrivenMember member = members.start(GETH, settings -> settings.buildTime(Duration.ofMillis(2)));
    member.client.send(TRANSFER);

    IntStream.rangeClosed(1, 4).forEach(view -> member.lead(view, TRANSFER));

    assertTrue(member.client.includes(TRANSFER));
  }

  @Test
  @Tag("slow")
  void getPayloadMayTakeLongerThanTheSpecifiedSecond() {
    DrivenMember member = members.start();
    member.client.once(
        Call::startsBuild, Hook.after(() -> member.client.slow(Duration.ofMillis(1200))));

    assertEquals(1, executionOf(member.build(1)).number());
  }

  @Test
  void executionRequestsAndBlobHashesReachTheVotersClient() {
    DrivenMember leader = members.start();
    DrivenMember voter = members.start();
    Hash blob = Hash.parse("0x" + "01".repeat(32));
    leader.client.buildWithRequests("0x00aa", "0x02bbcc");
    leader.client.send(Transactions.withBlob(0, blob));

    voter.assertAccepts(leader.build(1));

    JsonNode sent = voter.client.log("newPayload").getFirst().call().params();
    assertEquals("[\"" + blob + "\"]", sent.path(1).toString());
    assertEquals("[\"0x00aa\",\"0x02bbcc\"]", sent.path(3).toString());
  }

  @Test
  void safeAndFinalizedAreAlwaysKnownBlocksOnTheHeadsChain() {
    DrivenMember member = members.start(Setup.prague().withQuirks(Quirk.BESU));

    member.decide(foreign(1));
    member.lead(2);

    assertEquals(Set.of("VALID"), Set.copyOf(member.statuses("forkchoice")));
    for (Exchange each : member.client.log("forkchoice")) {
      each.call()
          .params()
          .path(0)
          .forEach(hash -> assertNotEquals(Hash.ZERO.toString(), hash.asString("")));
    }
  }

  @Test
  void aClientThatComesBackLowerGetsTheBlocksAgainAtEveryStart() {
    DrivenMember member = members.start();
    member.decide(foreign(1), foreign(2), foreign(3));
    for (int lost = 1; lost <= 3; lost++) {
      member.restartClient(lost);

      member.restart(foreign(1), foreign(2), foreign(3));

      member.assertLabels(3, 3, 3);
    }
  }

  @Test
  void aBlockAboveTheNetworksLimitsIsNotProposed() {
    DrivenMember member = members.start();
    member.client.send(TRANSFER);
    member.maxBytes = member.build(1).payload().encoded().length();
    member.maxEntries = 2;
    assertEquals(List.of(TRANSFER), executionOf(member.build(2)).transactions());

    member.maxBytes--;
    assertFails(EngineException.class, "lower the gas limit", () -> member.build(3));
    member.maxBytes++;
    member.maxEntries--;
    assertFails(EngineException.class, "lower the gas limit", () -> member.build(4));
  }

  @Test
  void finalizedCanMeanSettledWhileSafeMeansDecided() {
    DrivenMember member =
        members.start(Setup.prague(), settings -> settings.finalizeOnSettlement(true));
    member.decide(foreign(1), foreign(2));
    member.assertLabels(2, 2, 0);

    member.application.onSettled(new BlockHeight(1));
    member.decide(foreign(3));

    member.assertLabels(3, 3, 1);
  }

  @Test
  void aTokenOutsideTheClientsMinuteSuspendsVotingUntilTheClocksAgree() {
    DrivenMember member = members.start();
    member.client.shiftClock(Duration.ofMinutes(2));
    member.assertNoVerdict("that their clocks agree", foreign(1));

    member.client.shiftClock(Duration.ZERO);

    member.awaitRecovery();
    member.assertAccepts(foreign(1));
  }

  @Test
  void methodVersionsFollowTheBlocksTimestampAcrossForks() {
    Setup setup = Setup.cancun().withForks(Setup.GENESIS_TIME + 2, Setup.GENESIS_TIME + 3);
    DrivenMember leader = members.start(setup);
    DrivenMember late = members.start(setup);
    late.clockMillis.set(DrivenMember.millisOf(100));
    leader.client.buildWithRequests("0x00aa", "0x01bb", "0x02cc");

    for (int view = 1; view <= 3; view++) {
      leader.client.send(Transactions.withBlob(view, Hash.parse("0x" + "01".repeat(32))));
      late.decide(leader.lead(view));
    }

    assertEquals(List.of("V3", "V4", "V5"), versions(leader, "engine_getPayload"));
    assertEquals(List.of("V3", "V4", "V4"), versions(leader, "engine_newPayload"));
    assertEquals(List.of("V3", "V4", "V4"), versions(late, "engine_newPayload"));
    assertEquals(Set.of("V3"), Set.copyOf(versions(leader, "engine_forkchoiceUpdated")));
    assertEquals(leader.client.chain(), late.client.chain());
  }

  private static List<String> versions(DrivenMember member, String method) {
    return member.client.log(method).stream()
        .map(each -> each.call().method().substring(method.length()))
        .toList();
  }
}
