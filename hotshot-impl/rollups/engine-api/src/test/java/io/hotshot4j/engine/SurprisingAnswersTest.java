package io.hotshot4j.engine;

import static io.hotshot4j.engine.DrivenMember.executionOf;
import static io.hotshot4j.engine.DrivenMember.hashOf;
import static io.hotshot4j.engine.DrivenMembers.foreign;
import static io.hotshot4j.engine.Expect.assertFails;
import static io.hotshot4j.engine.Expect.await;
import static io.hotshot4j.engine.Expect.result;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.app.ProposedBlock;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.engine.scripted.Answer;
import io.hotshot4j.engine.scripted.Call;
import io.hotshot4j.engine.scripted.Hook;
import io.hotshot4j.engine.scripted.Quirk;
import io.hotshot4j.engine.scripted.ScriptedClient;
import io.hotshot4j.engine.scripted.Setup;
import io.hotshot4j.engine.scripted.Transactions;
import io.hotshot4j.ethereum.internal.http.RpcException;
import io.hotshot4j.support.internal.json.JsonException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import tools.jackson.databind.node.ObjectNode;

/** Behaviour of EthereumJS that the specification allows, but that is easy to overlook. */
class SurprisingAnswersTest {
  private static final Setup ETHEREUMJS = Setup.prague().withQuirks(Quirk.ETHEREUMJS);
  private static final Bytes TRANSFER = Transactions.transfer(7);

  @RegisterExtension final DrivenMembers members = new DrivenMembers();

  @Test
  void anOwnBlockIsExecutedBeforeItBecomesTheHead() {
    DrivenMember member = members.start(ETHEREUMJS);

    member.decide(member.build(1));

    member.assertLabels(1, 1, 1);
    assertEquals(List.of("VALID"), member.statuses("newPayload"));
    assertEquals(Set.of("VALID"), Set.copyOf(member.statuses("forkchoice")));
  }

  @Test
  void aPlainText401ForAWrongTokenPointsToTheSecret() {
    try (var client = ScriptedClient.start();
        var connection =
            EngineClient.builder(client.engineUrl(), JwtSecret.of(Bytes.wrap(new byte[32])))
                .timeout(Expect.PATIENCE)
                .build()) {
      assertFails(
          EngineException.class,
          "401; check that both sides have the same JWT secret",
          connection::genesisHash);
    }
  }

  @Test
  void aPlainText401WithoutATokenPointsToThePort() {
    try (var client = ScriptedClient.start();
        var connection =
            EngineClient.builder(client.engineUrl(), JwtSecret.of(Bytes.wrap(new byte[32])))
                .ethUrl(client.engineUrl())
                .timeout(Expect.PATIENCE)
                .build()) {
      assertFails(
          RpcException.class,
          "not the Engine API's port, and that the client allows this host name",
          () -> connection.eth().orElseThrow().call("eth_chainId"));
    }
  }

  @Test
  void aSecondBuildOnTheSameParentInTheSameSecondHasNewerTransactions() {
    DrivenMember member = members.start(ETHEREUMJS);
    ExecutionBlock first = executionOf(member.build(1));
    member.client.send(TRANSFER);

    ExecutionBlock second = executionOf(member.buildAt(5, DrivenMember.millisOf(1)));

    assertEquals(first.timestamp(), second.timestamp());
    assertEquals(first.feeRecipient(), second.feeRecipient());
    assertEquals(List.of(TRANSFER), second.transactions());
  }

  @Test
  void aBuildThatThreeLaterOnesHaveEvictedFailsOneViewOnly() {
    DrivenMember member = members.start(ETHEREUMJS);
    member.client.once(
        Call::startsBuild,
        (call, usual) -> {
          Answer first = usual.get();
          for (int i = 1; i <= 3; i++) {
            ((ObjectNode) call.params().path(1)).put("prevRandao", "0x" + ("0" + i).repeat(32));
            usual.get();
          }
          return first;
        });

    assertFails(EngineException.class, "Unknown payload", () -> member.build(1));
    member.assertAccepts(member.build(2));
  }

  @Test
  void aTransactionThatArrivesDuringTheBuildIsIncluded() {
    DrivenMember member = members.start(ETHEREUMJS);
    member.client.once(Call::startsBuild, Hook.after(() -> member.client.send(TRANSFER)));

    assertEquals(List.of(TRANSFER), executionOf(member.lead(1)).transactions());
  }

  @Test
  void aTimestampAheadOfTheHeaderIsRejectedAlthoughTheClientAcceptsIt() throws JsonException {
    DrivenMember member = members.start(ETHEREUMJS);
    ProposedBlock ahead = member.build(3_000_000_000L);
    assertTrue(member.connection.api().newPayload(executionOf(ahead), Fork.PRAGUE).isValid());

    member.assertRejects(
        "has the timestamp",
        member.proposal(
            member.genesis.block(),
            3_000_000_000L,
            DrivenMember.millisOf(1),
            ahead.payload(),
            hashOf(ahead)));
  }

  @Test
  void aBlockThatWasNeverHeadIsSentAgainAfterAKill() {
    DrivenMember member = members.start(ETHEREUMJS);
    member.decide(foreign(1));
    member.assertAccepts(foreign(2));
    member.restartClient(0);
    member.assertLabels(1, 1, 1);
    assertFalse(member.client.hasExecuted(hashOf(foreign(2))));

    member.decide(foreign(2));

    member.assertLabels(2, 2, 2);
  }

  @Test
  void aPayloadIdThatAKillHasLostFailsOneViewOnly() {
    DrivenMember member = members.start(ETHEREUMJS);
    var killed = member.client.once("getPayload", Hook.before(member.client::restart));

    assertFails(EngineException.class, "engine_getPayloadV4", () -> member.build(1));

    result(killed);
    member.assertAccepts(member.build(2));
  }

  @Test
  void aPoolThatAKillHasLostIsFilledFromTheNode() {
    DrivenMember member = members.startRelaying(Quirk.NO_FILTERS);
    member.restart(settings -> settings.blockPeriod(Duration.ofMillis(10)));
    member.client.send(TRANSFER);
    await("the relay", () -> !member.submitted.isEmpty());
    member.restartClient(0);
    assertEquals(List.of(), member.client.pool());

    awaitBlockWith(member, TRANSFER);
  }

  @Test
  void aTransactionReachesAnUnpeeredLeaderAndThenLeavesEveryPool() {
    DrivenMember receiver = members.startRelaying(Quirk.NO_FILTERS);
    DrivenMember leader = members.startRelaying(Quirk.NO_FILTERS);
    receiver.client.send(TRANSFER);
    await("the relay", () -> !receiver.submitted.isEmpty());
    assertEquals(Optional.empty(), leader.application.objectionTo(receiver.submitted.getFirst()));
    await("the leader's pool", () -> leader.client.pool().contains(TRANSFER));

    ProposedBlock block = leader.lead(1);
    receiver.decide(block);

    // The node removes a pending transaction only if the block has the same entry.
    assertEquals(receiver.submitted, block.payload().transactions().subList(1, 2));
    assertEquals(List.of(), leader.submitted);
    assertEquals(List.of(), receiver.client.pool());
    assertEquals(List.of(), leader.client.pool());
  }

  @Test
  @Tag("slow")
  void theTransactionsOfAnAbandonedHeadAreSentAgain() {
    DrivenMember member = members.startRelaying(Quirk.SIDE_BRANCH_ACCEPTED);
    member.restart(settings -> settings.blockPeriod(Duration.ofMillis(10)));
    Bytes transfer = Transactions.transfer(1);
    member.application.objectionTo(DrivenMember.relayed(transfer));
    await("the pool", () -> member.client.pool().contains(transfer));
    member.assertAccepts(foreign(1), foreign(2));
    assertEquals(List.of(), member.client.pool());

    awaitBlockWith(member, transfer);
  }

  private static void awaitBlockWith(DrivenMember member, Bytes pending) {
    AtomicLong view = new AtomicLong(10);
    await(
        "a block with the transaction",
        () ->
            executionOf(member.build(view.incrementAndGet(), pending))
                .transactions()
                .contains(pending));
  }

  @Test
  void aLeaderGoesBackToTheDecidedAncestorOfAnAbandonedHead() {
    DrivenMember member = members.start(Quirk.SIDE_BRANCH_ACCEPTED);
    member.decide(foreign(1));
    member.assertAccepts(foreign(2), foreign(3));
    assertEquals(hashOf(foreign(2)), member.client.latest().hash());

    ProposedBlock sibling = member.lead(4);

    member.assertLabels(2, 2, 2);
    assertEquals(hashOf(sibling), member.client.latest().hash());
  }

  @Test
  void severalUndecidedBlocksInARowAreExecutedOnceAndStayInvisible() {
    DrivenMember member = members.start(ETHEREUMJS);

    member.assertAccepts(foreign(1), foreign(2), foreign(3));
    member.assertLabels(0, 0, 0);
    member.decide(foreign(1), foreign(2), foreign(3));

    member.assertLabels(3, 3, 3);
    assertEquals(3, member.client.log("newPayload").size());
  }

  @Test
  void anIdleConnectionThatClosesUnderACallCostsNoBlock() {
    DrivenMember member = members.start(ETHEREUMJS);
    Hook closes = (_, _) -> Answer.none();

    member.client.once(Call::startsBuild, closes);
    ProposedBlock block = member.build(1);
    member.client.once("newPayload", closes);
    member.assertAccepts(block);
    member.client.once(Call::setsHead, closes);
    member.decide(block);

    member.assertLabels(1, 1, 1);
    assertEquals(
        3, member.client.log().stream().filter(each -> each.answer().httpStatus() == 0).count());
  }
}
