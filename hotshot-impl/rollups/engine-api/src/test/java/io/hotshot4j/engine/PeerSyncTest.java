package io.hotshot4j.engine;

import static io.hotshot4j.engine.DrivenMember.hashOf;
import static io.hotshot4j.engine.Expect.assertFails;
import static io.hotshot4j.engine.Expect.await;
import static io.hotshot4j.engine.Expect.result;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.app.ProposedBlock;
import io.hotshot4j.api.app.SnapshotApplication;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Payload;
import io.hotshot4j.engine.scripted.Answer;
import io.hotshot4j.engine.scripted.Hook;
import io.hotshot4j.engine.scripted.Json;
import io.hotshot4j.engine.scripted.Setup;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A node that lacks the blocks that its client needs, on a chain of five execution blocks. */
class PeerSyncTest {
  private static final Hook SYNCING = Hook.status("SYNCING");

  @RegisterExtension final DrivenMembers members = new DrivenMembers();

  private final List<ProposedBlock> chain = new ArrayList<>();
  private DrivenMember leader;
  private DrivenMember member;
  private long view;

  @BeforeEach
  void start() {
    leader = members.start();
    member = members.startRelaying();
    for (int i = 0; i < 5; i++) {
      grow();
    }
  }

  /** Skips views, in which a leader may have to pass its turn on. */
  private ProposedBlock grow() {
    view += 3;
    chain.add(leader.lead(view));
    return last();
  }

  private ProposedBlock growEmpty() {
    view++;
    chain.add(
        leader.proposal(
            last().block(), view, DrivenMember.millisOf(view), Payload.EMPTY, hashOf(last())));
    leader.decide(last());
    return last();
  }

  private ProposedBlock last() {
    return chain.getLast();
  }

  private ProposedBlock[] all() {
    return chain.toArray(ProposedBlock[]::new);
  }

  private List<Long> sentNumbers() {
    return member.client.log("newPayload").stream()
        .map(each -> Long.decode(each.call().params().path(0).path("blockNumber").asString("")))
        .distinct()
        .sorted()
        .toList();
  }

  /** Checks that the member recovers with a peer, and then votes and builds. */
  private void assertSyncs() {
    member.client.syncFrom(leader.client);
    member.awaitRecovery();
    long number = leader.client.latest().number();
    member.assertLabels(number, number, number);
    assertEquals(number, member.application.status().decidedNumber());
    member.assertAccepts(grow());
    member.decide(last());
    leader.assertAccepts(member.lead(view + 3));
  }

  @Test
  void aNewNodeDoesNotVoteUntilItsClientHasSyncedToTheLatestDecidedBlock() {
    member.restore(chain);
    member.awaitTrouble("It has no peers: add");
    member.assertNoVerdict("must sync from its peers", grow());
    member.decide(last(), grow());
    member.awaitTrouble("to execution block 7");

    assertSyncs();
    assertTrue(sentNumbers().getFirst() >= 5, "" + sentNumbers());
  }

  @Test
  void anEmptyBlockGetsNoVoteEither() {
    member.restore(chain);
    member.assertNoVerdict("must sync from its peers", growEmpty());
  }

  @Test
  void aSnapshotWithContentIsRejected() {
    assertFails(
        EngineException.class,
        "must be empty",
        () -> result(member.snapshots().restore(last().block(), Bytes.ofHex("00"))));
    member.assertAccepts(chain.get(0));
  }

  @Test
  void anOlderSnapshotChangesNothing() {
    member.decide(all());
    result(member.snapshots().restore(chain.get(1).block(), Bytes.EMPTY));
    member.assertAccepts(grow());
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void theLastExecutionBlockMayBePruned(boolean restarts) {
    growEmpty();
    growEmpty();
    member.restore(chain);
    member.decide(growEmpty());
    if (restarts) {
      member.restart(all());
    }
    member.awaitTrouble("to block " + hashOf(last()));

    assertSyncs();
    assertEquals(6, sentNumbers().getFirst());
  }

  @Test
  void aClientThatHasThePrunedBlockButNotItsStateIsNotUsed() {
    member.decide(all());
    member.decide(growEmpty());
    member.prunedBelow = 6;
    member.client.always(call -> call.is("forkchoice"), SYNCING);
    member.restart(all());
    member.awaitTrouble("must sync from its peers");
    member.client.clearHooks();
    member.awaitRecovery();
  }

  @Test
  void aClientThatExecutesNothingWhileItsPeersAreAheadSyncs() {
    member.decide(chain.get(0));
    member.client.syncFrom(leader.client);
    member.client.always(
        call ->
            call.is("newPayload")
                && !member.client.hasExecuted(Json.hash(call.params().path(0).path("blockHash"))),
        SYNCING);
    member.restart(all());
    member.awaitRecovery();
    member.assertLabels(5, 5, 5);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void theRulesForFeesAreReadFromTheClientIfTheBlockIsPruned(boolean isSecond) {
    Genesis plain = leader.genesis;
    leader.genesis = isSecond ? FeeRecipients.allowFeeAddresses(plain) : plain;
    leader.restart(all());
    grow();
    growEmpty();
    member.restore(chain);
    member.client.syncFrom(leader.client);
    member.awaitRecovery();
    assertEquals(isSecond, member.application.status().allowsFeeAddresses());
  }

  @Test
  void theLatestExecutionBlockIsKept() {
    growEmpty();
    assertEquals(Optional.of(new BlockHeight(5)), leader.application.oldestNeededBlock());
  }

  @ParameterizedTest
  @ValueSource(ints = {3, 5})
  void aClientThatLosesPrunedBlocksSyncs(int lost) {
    member.decide(all());
    member.prunedBelow = 4;
    member.client.restartLosing(lost);
    member.decide(grow());
    member.awaitTrouble("it is at block " + (5 - lost));

    assertSyncs();
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1, 2})
  void aClientThatLosesOnlyRetainedBlocksNeedsNoPeer(int lost) {
    member.decide(all());
    member.prunedBelow = 4;
    member.client.restartLosing(lost);
    member.restart(all());
    member.awaitRecovery();
    member.assertAccepts(grow());
  }

  @Test
  void aNodeThatWasOfflineContinuesAfterASnapshot() {
    member.decide(chain.get(0));
    member.restore(chain);
    assertSyncs();
  }

  @Test
  void aClientThatIsAheadOfTheSnapshotIsNotMovedBack() {
    member.decide(all());
    member.restart();
    List<Hash> heads =
        member.chosenDuring(
            "headBlockHash",
            () -> {
              member.restore(chain.subList(0, 3));
              member.awaitRecovery();
              member.decide(chain.get(3), chain.get(4));
            });
    assertEquals(List.of(hashOf(last())), heads);
  }

  @Test
  void aClientThatIsDownloadingAStateIsToldOnlyTheTarget() {
    member.decide(all());
    member.prunedBelow = 3;
    member.client.always(call -> call.is("forkchoice") || call.is("newPayload"), SYNCING);
    member.client.always(
        call -> call.is("eth_syncing"), (call, _) -> Answer.result(call, Json.object()));
    member.decide(grow());
    member.awaitTrouble("must sync from its peers");

    int before = member.client.log("eth_syncing").size();
    List<Hash> heads =
        member.chosenDuring(
            "headBlockHash",
            () -> await("retries", () -> member.client.log("eth_syncing").size() > before + 1));
    assertEquals(List.of(hashOf(last())), heads);
    member.client.clearHooks();
    assertSyncs();
  }

  @Test
  void syncingFinalizesNothingThatL1HasNotSettled() {
    member = members.start(Setup.prague(), it -> it.finalizeOnSettlement(true));
    member.restore(chain);
    member.awaitTrouble("number unknown");
    assertTrue(
        member.client.log("forkchoice").stream()
            .noneMatch(each ->
                each.call()
                    .params()
                    .path(0)
                    .path("finalizedBlockHash")
                    .asString("")
                    .equals(hashOf(last()).toString())));
    member.client.syncFrom(leader.client);
    member.awaitRecovery();
    member.assertLabels(5, 5, 0);
  }

  @ParameterizedTest
  @ValueSource(longs = {0, 2})
  void aWipedClientOfAnAnchoredChainSyncsTheAnchorToo(long prunedBelow) {
    member.decide(all());
    leader.anchorAt(hashOf(last()));
    member.anchorAt(hashOf(last()));
    chain.clear();
    member.decide(grow(), grow());
    member.prunedBelow = prunedBelow;
    member.client.wipe();
    member.decide(grow());
    member.awaitTrouble("lacks the network's first block");
    member.restart(all());
    member.awaitTrouble("lacks the network's first block");

    assertSyncs();
    assertEquals(5, member.application.status().anchorNumber());
  }

  @Test
  void aNewClientWithPeersGetsTheAnchorOfANetworkWithoutBlocks() {
    leader.anchorAt(hashOf(last()));
    member.client.syncFrom(leader.client);
    member.anchorAt(hashOf(last()));
    assertSyncs();
  }

  @Test
  void aClientThatImportsTheAnchorWhileItIsExaminedIsNotRefused() {
    member.decide(all());
    leader.anchorAt(hashOf(last()));
    member.anchorAt(hashOf(last()));
    chain.clear();
    member.client.wipe();
    member.decide(grow());
    member.awaitTrouble("lacks the network's first block");

    BlockId head = new BlockId(0, hashOf(last()));
    Runnable imports =
        () -> {
          member.client.syncFrom(leader.client);
          assertDoesNotThrow(
              () -> member.connection.api().choose(new EngineApi.ForkChoice(head, head, head)));
        };
    result(
        member.client.once(
            call -> call.is("ByNumber") && call.params().path(0).asString("").equals("latest"),
            Hook.before(imports)));
    await(
        "a verdict", () -> !member.application.status().trouble().orElse("").contains("must sync"));
    assertFalse(member.application.failure().toCompletableFuture().isDone());
    assertSyncs();
  }

  @Test
  void snapshotsAreOffByDefault() {
    try (EngineApplication plain =
        EngineApplication.builder(member.connection, member.genesis, ForkSchedule.cancun())
            .feeRecipients(FeeRecipients.BURN)
            .build()) {
      assertFalse(plain instanceof SnapshotApplication);
      assertEquals(Optional.empty(), plain.oldestNeededBlock());
    }
  }

  @Test
  void withoutSnapshotsAClientOfAnotherChainIsRefusedAtTheStartEvenIfItHasPeers() {
    member.client.syncFrom(leader.client);
    member.genesis = member.genesis.withInitialState(hashOf(last()));
    assertFails(
        EngineException.class,
        "belongs to another chain",
        () -> member.restart(it -> it.snapshots(false)));
    assertFails(
        EngineException.class,
        "belongs to another chain",
        () -> member.restart(it -> it.snapshots(false), all()));
  }

  @Test
  void aPrunedNodeStillStopsOnAClientOfAnotherChain() {
    member.decide(all());
    member.prunedBelow = 4;
    member.client.restartAsChain("another");
    assertFails(EngineException.class, "belongs to another chain", () -> member.decide(grow()));
  }
}
