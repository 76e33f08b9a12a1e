package io.hotshot4j.engine;

import static io.hotshot4j.engine.DrivenMember.executionOf;
import static io.hotshot4j.engine.DrivenMember.hashOf;
import static io.hotshot4j.engine.DrivenMembers.foreign;
import static io.hotshot4j.engine.Expect.assertFails;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.app.ProposedBlock;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.engine.scripted.Answer;
import io.hotshot4j.engine.scripted.Call;
import io.hotshot4j.engine.scripted.Hook;
import io.hotshot4j.engine.scripted.Quirk;
import io.hotshot4j.engine.scripted.Setup;
import io.hotshot4j.engine.scripted.Transactions;
import io.hotshot4j.ethereum.internal.http.RpcException;
import io.hotshot4j.support.internal.json.JsonException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** The answers of EthereumJS that differ from the Engine API's specification. */
class UnspecifiedAnswersTest {
  private static final Setup ETHEREUMJS = Setup.prague().withQuirks(Quirk.ETHEREUMJS);

  @RegisterExtension final DrivenMembers members = new DrivenMembers();

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aLatestBlockThatSyncingHasSetDoesNotCountAsExecuted(boolean isAlsoSafe)
      throws JsonException {
    DrivenMember member = members.start(ETHEREUMJS);
    ExecutionBlock second = executionOf(foreign(2));
    member.connection.api().newPayload(second, Fork.PRAGUE);
    member.connection.api().choose(new EngineApi.ForkChoice(second.id(), second.id(), second.id()));
    member.restartClient(0);
    member.assertLabels(2, 0, 0);
    assertFalse(member.client.hasExecuted(second.hash()));
    member.client.always(
        call -> isAlsoSafe && call.params().path(0).asString("").equals("safe"),
        (call, usual) -> {
          ((ArrayNode) call.params()).set(0, "latest");
          return usual.get();
        });

    member.restart(foreign(1), foreign(2));

    assertTrue(member.client.hasExecuted(second.hash()));
    member.assertLabels(2, 2, 2);
  }

  @Test
  void aPayloadIsFetchedOnceBecauseASecondAnswerLacksTheRequests() {
    DrivenMember member = members.start(ETHEREUMJS);
    member.client.buildWithRequests("0x00aa");

    assertEquals(List.of(Bytes.ofHex("00aa")), executionOf(member.build(1)).requests());
    assertEquals(1, member.client.log("getPayload").size());
    assertFails(EngineException.class, "'executionRequests' is missing", () -> member.build(1));
  }

  @Test
  void twoNewPayloadCallsNeverOverlap() {
    DrivenMember member = members.start(ETHEREUMJS);
    List<ProposedBlock> siblings = List.of(foreign(1), member.build(2), member.build(3));
    member.client.slow(Duration.ofMillis(10));

    siblings.stream().map(member.application::validate).toList().forEach(Expect::result);

    assertEquals(List.of("VALID", "VALID", "VALID"), member.statuses("newPayload"));
  }

  @Test
  void aClientThatAnswersSyncingWithAllDataIsAskedAgain() {
    DrivenMember member = members.start(ETHEREUMJS);
    member.client.once("newPayload", Hook.status("SYNCING"));

    member.assertAccepts(foreign(1));

    assertEquals(List.of("SYNCING", "VALID"), member.statuses("newPayload"));
  }

  @Test
  void aBlockAbove200TransactionsThatStaysSyncingGetsNoVoteAndIsReported() {
    DrivenMember leader = members.start(Quirk.LARGE_BLOCKS_STAY_SYNCING);
    DrivenMember voter = members.start(Quirk.LARGE_BLOCKS_STAY_SYNCING);
    IntStream.range(0, 201).forEach(nonce -> leader.client.send(Transactions.transfer(nonce)));
    ProposedBlock large = leader.lead(1);

    voter.assertNoVerdict("SYNCING", large);
    CompletableFuture<Void> applied = voter.startDeciding(large);

    voter.awaitTrouble("SYNCING for execution block 1");
    assertFalse(applied.isDone());
    assertFalse(voter.application.status().diverged());
    voter.assertLabels(0, 0, 0);
  }

  @ParameterizedTest
  @ValueSource(strings = {"ACCEPTED", "SYNCING"})
  void anUnknownParentIsSentBeforeTheClientIsAskedAgain(String status) {
    DrivenMember member = members.start(status.equals("ACCEPTED") ? ETHEREUMJS : Setup.prague());
    member.assertAccepts(foreign(1));
    member.restartClient(0);

    member.assertAccepts(foreign(2));

    assertEquals(List.of("VALID", status, "VALID", "VALID"), member.statuses("newPayload"));
  }

  @Test
  void aNodeThatIsBehindNeverSendsAHeadBelowFinalized() {
    DrivenMember member = members.start(ETHEREUMJS);
    member.decide(foreign(1), foreign(2), foreign(3));

    List<Hash> heads =
        member.chosenDuring(
            "headBlockHash",
            () -> {
              member.restart(foreign(1));
              assertFails(EngineException.class, "ahead of the node", () -> member.build(4));
              member.decide(foreign(2), foreign(3));
            });

    assertEquals(List.of(hashOf(foreign(3))), heads);
    member.assertLabels(3, 3, 3);
  }

  @Test
  void finalizedIsNotMovedBackAlthoughTheClientWouldAllowIt() {
    DrivenMember member = members.start(ETHEREUMJS);
    member.decide(foreign(1), foreign(2));

    member.restart(settings -> settings.finalizeOnSettlement(true), foreign(1), foreign(2));
    member.application.onSettled(new BlockHeight(1));
    member.decide(foreign(3));

    member.assertLabels(3, 3, 2);
  }

  @Test
  void theHeadIsSetInItsOwnCallBecauseMalformedAttributesKeepIt() {
    DrivenMember member = members.start(Quirk.BAD_ATTRIBUTES_KEEP_HEAD, Quirk.SIDE_BRANCH_ACCEPTED);
    member.decide(foreign(1));
    member.assertAccepts(foreign(2), foreign(3));
    member.assertLabels(2, 1, 1);
    member.client.always(
        Call::startsBuild,
        (call, usual) -> {
          ((ObjectNode) call.params().path(1)).put("timestamp", "0x0");
          return usual.get();
        });

    assertFails(EngineException.class, "Invalid payload attributes", () -> member.build(4));

    member.assertLabels(1, 1, 1);
  }

  @ParameterizedTest
  @CsvSource({
    "getPayload, -32001, -38001",
    "attributes, -32602, -38003",
    "newPayload, -32602, -38005"
  })
  void ownAndSpecifiedErrorCodesFailOneViewOnly(String step, int own, int specified) {
    DrivenMember member = members.start();
    for (int code : List.of(own, specified)) {
      member.client.always(
          call -> step.equals("attributes") ? call.startsBuild() : call.is(step),
          (call, _) -> Answer.error(call, code, "refused"));
      assertFails(EngineException.class, "error " + code + ": refused", () -> member.lead(1));
      member.client.clearHooks();
    }

    member.lead(2);
    member.assertLabels(1, 1, 1);
  }

  @Test
  void aBlockFromTheWrongVersionOfGetPayloadIsNeverValid() throws JsonException {
    DrivenMember member = members.start(ETHEREUMJS);
    member.build(1);
    Bytes id =
        Bytes.ofHex(
            member.client.log("getPayloadV4").getFirst().call().params().path(0).asString(""));
    EngineApi api = member.connection.api();

    ExecutionBlock block =
        api.getPayload(id, member.genesis.block().commitment(), Fork.CANCUN, Optional.empty());

    assertFails(
        RpcException.class, "-32602: Unsupported fork", () -> api.newPayload(block, Fork.CANCUN));
  }

  @Test
  void capabilitiesWithoutAVersionAreIgnored() throws JsonException {
    DrivenMember member = members.start(ETHEREUMJS);
    assertEquals(List.of(), member.connection.api().missingMethods(Fork.OSAKA));

    member.client.once(
        "Capabilities",
        (_, usual) -> Answer.http(200, usual.get().body().replace("\"engine_getPayloadV5\",", "")));

    assertEquals(
        List.of("engine_getPayloadV5"), member.connection.api().missingMethods(Fork.OSAKA));
  }
}
