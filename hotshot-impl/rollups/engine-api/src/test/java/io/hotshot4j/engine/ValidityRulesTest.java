package io.hotshot4j.engine;

import static io.hotshot4j.engine.DrivenMember.executionOf;
import static io.hotshot4j.engine.DrivenMember.hashOf;
import static io.hotshot4j.engine.DrivenMembers.foreign;
import static io.hotshot4j.engine.Expect.assertFails;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.hotshot4j.api.app.ProposedBlock;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Payload;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.engine.scripted.Answer;
import io.hotshot4j.engine.scripted.Hook;
import io.hotshot4j.engine.scripted.Quirk;
import io.hotshot4j.engine.scripted.Setup;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.node.ObjectNode;

/** Rules X1 to X6 of doc/spec/evm.md, and answers that make no sense. */
class ValidityRulesTest {
  @RegisterExtension final DrivenMembers members = new DrivenMembers();

  /** Returns the first block with a number added to one byte of its encoded fields. */
  private static ProposedBlock altered(DrivenMember member, int offset, int change) {
    byte[] fields = executionOf(foreign(1)).fields().encoded().toByteArray();
    fields[offset] = (byte) (fields[offset] + change);
    List<Transaction> entries = new ArrayList<>(foreign(1).payload().transactions());
    entries.set(0, ExecutionBlock.entry(1, Bytes.wrap(fields)));
    return member.proposal(
        member.genesis.block(),
        1,
        DrivenMember.millisOf(2) - 1,
        Payload.of(entries),
        hashOf(foreign(1)));
  }

  @ParameterizedTest(name = "{0}: {3}")
  @CsvSource({
    "X1, 0, 1, has format 2",
    "X2, 33, 1, must follow block 0",
    "X2, 72, 1, must follow block 0",
    "X2, 72, -1, must follow block 0",
    "X3, 80, 1, must be from 1704067200 to 1704067201",
    "X3, 80, -2, must be from 1704067200 to 1704067201",
    "X4, 81, 1, has the fee recipient",
    "X5, 101, 1, has the prevRandao",
    "X5, 133, 1, has the beacon root"
  })
  void aBrokenRuleIsRejectedWithoutAskingTheClient(
      String rule, int offset, int change, String reason) {
    DrivenMember member = members.start();

    member.assertRejects(reason, altered(member, offset, change));

    assertEquals(List.of(), member.client.log("newPayload"), rule);
    member.assertAccepts(altered(member, offset, 0));
  }

  @Test
  void x1ForbidsRequestsBeforePrague() {
    DrivenMember leader = members.start();
    leader.client.buildWithRequests("0x00aa");

    members.start(Setup.cancun()).assertRejects("Prague has not begun", leader.build(1));
  }

  @Test
  void x3AllowsTheParentsTimestampWithAPeriodBelowASecond() {
    DrivenMember member =
        members.start(
            Setup.prague().subsecond(), settings -> settings.blockPeriod(Duration.ofMillis(100)));
    ProposedBlock block = member.buildAt(1, DrivenMember.millisOf(0) + 100);

    assertEquals(Setup.GENESIS_TIME, executionOf(block).timestamp());
    member.assertAccepts(block);
    member.assertRejects("has the timestamp", altered(member, 80, -2));

    DrivenMember slower = members.start(Setup.prague().subsecond());
    Expect.assertFails(
        EngineException.class,
        "check that all members have the same block period",
        () -> slower.vote(block));
    assertEquals(List.of(), slower.client.log("newPayload"));
    slower.assertAccepts(block); // The others have certified it.
  }

  @ParameterizedTest
  @ValueSource(strings = {"INVALID", "INVALID_BLOCK_HASH"})
  void x6IsBrokenOnlyByARepeatedRejection(String status) {
    DrivenMember member =
        status.equals("INVALID") ? members.start() : members.start(Quirk.OWN_ERROR_CODES);
    member.client.once("newPayload", Hook.status(status));
    member.assertAccepts(foreign(1));

    // It claims the hash of the accepted block, with another state root.
    member.assertRejects(status + " (blockhash mismatch", altered(member, 165, 1));
  }

  @Test
  void x6HasNoVerdictForAnyOtherAnswer() {
    DrivenMember member = members.start();
    Map<String, Hook> answers =
        Map.of(
            "answers SYNCING",
            Hook.status("SYNCING"),
            "answers ACCEPTED",
            Hook.status("ACCEPTED"),
            "answers valid",
            Hook.status("valid"),
            "'status' is missing",
            edited("", json -> json.remove("status")),
            "VALID for block " + Hash.ZERO,
            edited("", json -> json.put("latestValidHash", Hash.ZERO.toString())),
            "HTTP status 502",
            (_, usual) -> Answer.http(502, usual.get().body()));

    answers.forEach((message, hook) -> {
      member.client.always(call -> call.is("newPayload"), hook);
      member.assertNoVerdict(message, foreign(1));
      member.client.clearHooks();
    });

    member.assertAccepts(foreign(1));
  }

  @Test
  void aLeaderDoesNotProposeNonsenseFromItsClient() {
    DrivenMember member = members.start();
    Map<String, Consumer<ObjectNode>> edits =
        Map.of(
            "with withdrawals",
                json ->
                    json.putArray("withdrawals")
                        .addObject()
                        .put("index", "0x0")
                        .put("address", "0x" + "ee".repeat(20))
                        .put("amount", "0x1"),
            "must follow block 0", json -> json.put("blockNumber", "0x2"),
            "has the fee recipient", json -> json.put("feeRecipient", "0x" + "ee".repeat(20)),
            "'feeRecipient' must be 20 bytes", json -> json.put("feeRecipient", "0x"),
            "'logsBloom' must be 256 bytes", json -> json.put("logsBloom", "0x00"),
            "'gasLimit' must be a number below 2^63",
                json -> json.put("gasLimit", "0x" + "f".repeat(16)),
            "length of the extra data", json -> json.put("extraData", "0x" + "00".repeat(33)),
            "must start with its type", json -> json.putArray("transactions").add("0x"),
            "'stateRoot' is missing", json -> json.remove("stateRoot"));

    edits.forEach((message, edit) -> {
      member.client.once("getPayload", edited("/executionPayload", edit));
      assertFails(EngineException.class, message, () -> member.build(1));
    });

    assertEquals(0, member.application.status().builtBlocks());
    member.assertAccepts(member.build(2));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void anAnswerWithoutTheLatestBlockDoesNotRewindTheClient(boolean hasNull) {
    DrivenMember member = members.start(Quirk.HEAD_BELOW_FINALIZED_REWINDS);
    member.decide(foreign(1), foreign(2));
    member.client.once(
        call -> call.params().path(0).asString("").equals("latest"),
        (call, _) ->
            Answer.http(200, "{\"id\":" + call.id() + (hasNull ? ",\"result\":null}" : "}")));

    assertEquals(
        List.of(hashOf(foreign(2))),
        member.chosenDuring("finalizedBlockHash", () -> member.restart(foreign(1), foreign(2))));
  }

  private static Hook edited(String pointer, Consumer<ObjectNode> edit) {
    return (_, usual) -> {
      Answer answer = usual.get();
      edit.accept((ObjectNode) answer.result().at(pointer));
      return answer;
    };
  }
}
