package io.hotshot4j.engine;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.hotshot4j.api.app.ProposedBlock;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.engine.scripted.Answer;
import io.hotshot4j.engine.scripted.Setup;
import io.hotshot4j.ethereum.internal.http.RpcException;
import io.hotshot4j.support.internal.json.JsonException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.node.ObjectNode;

/** A network that continues the three blocks of an earlier one. */
class AnchorTest {
  private static final Hash ANCHOR = DrivenMember.hashOf(DrivenMembers.foreign(3));

  @RegisterExtension final DrivenMembers members = new DrivenMembers();

  private DrivenMember withBlocks(int count, Consumer<EngineApplication.Builder> settings) {
    DrivenMember member = members.start(Setup.prague(), settings);
    IntStream.rangeClosed(1, count).mapToObj(DrivenMembers::foreign).forEach(member::decide);
    return member;
  }

  private DrivenMember anchored() {
    // The earlier network has finalized nothing.
    DrivenMember member = withBlocks(3, it -> it.finalizeOnSettlement(true));
    member.anchorAt(ANCHOR);
    return member;
  }

  @Test
  void itsFirstBlockFollowsTheAnchorWhichIsFinal() {
    DrivenMember leader = anchored();
    leader.assertLabels(3, 3, 3);
    assertEquals(3, leader.application.status().decidedNumber());
    assertEquals(3, leader.connection.latestNumber());
    assertEquals(ANCHOR, leader.connection.blockHash(3));

    ProposedBlock first = leader.lead(10);

    assertEquals(4, DrivenMember.executionOf(first).number());
    assertEquals(ANCHOR, DrivenMember.executionOf(first).parentHash());
    anchored().assertAccepts(first);
    leader.assertLabels(4, 4, 4);
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1, 3})
  void aClientThatLosesBlocksAboveTheAnchorGetsThemAgain(int lost) {
    DrivenMember member = anchored();
    ProposedBlock[] blocks = {member.lead(10), member.lead(11), member.lead(12)};

    member.client.restartLosing(lost);
    member.restart(blocks);

    member.assertLabels(6, 6, 6);
  }

  @Test
  void aClientWithoutTheAnchorIsRefused() {
    DrivenMember member = withBlocks(2, _ -> {});

    Expect.assertFails(
        EngineException.class,
        "lacks the network's first block, " + ANCHOR,
        () -> member.anchorAt(ANCHOR));
  }

  @Test
  void soIsOneThatHasTheAnchorOnlyBesideItsChain() {
    DrivenMember member = withBlocks(2, _ -> {});
    member.assertAccepts(DrivenMembers.foreign(3));
    member.lead(9);

    Expect.assertFails(EngineException.class, "lacks the network's", () -> member.anchorAt(ANCHOR));
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 2})
  void soIsOneWhoseOldConsensusHasGoneOn(int anchor) {
    DrivenMember member = withBlocks(3, _ -> {});
    member.client.always(
        call ->
            call.is("ByNumber") && call.params().path(0).asString("").equals("0x" + (anchor + 1)),
        (_, usual) -> {
          Answer answer = usual.get();
          ((ObjectNode) answer.result()).put("difficulty", "0x1");
          return answer;
        });

    Expect.assertFails(
        EngineException.class,
        "another consensus algorithm above the network's first, block " + anchor,
        () -> member.anchorAt(member.connection.blockHash(anchor)));
  }

  @ParameterizedTest
  @CsvSource({"4, false", "5, true", "'\"5\"', true", "58750000000000000000000, true"})
  void theEarlierAlgorithmMustHaveEndedAtTheAnchor(
      String terminal, boolean isRefused, @TempDir Path directory)
      throws IOException, JsonException {
    DrivenMember member = withBlocks(3, _ -> {});
    member.client.always(
        call -> call.is("ByHash"),
        (_, usual) -> {
          Answer answer = usual.get();
          ((ObjectNode) answer.result()).put("totalDifficulty", "0x4");
          return answer;
        });
    String genesis =
        "{\"config\": {\"cancunTime\": 0, \"terminalTotalDifficulty\": " + terminal + "}}";
    ForkSchedule forks =
        ForkSchedule.read(Files.writeString(directory.resolve("genesis"), genesis));
    var client = new ClientState(member.connection.api(), forks, ANCHOR, () -> Instant.EPOCH);

    if (isRefused) {
      Expect.assertFails(
          ClientState.Refusal.class,
          "from " + terminal.replace("\"", "") + " to 4",
          () -> client.identify(0));
    } else {
      assertEquals(new BlockId(3, ANCHOR), client.identify(0).id());
    }
  }

  @Test
  void theMemberWaitsForCancun(@TempDir Path directory) throws IOException, JsonException {
    DrivenMember member = withBlocks(3, _ -> {});
    ForkSchedule forks =
        ForkSchedule.read(
            Files.writeString(directory.resolve("genesis"), "{\"config\": {\"cancunTime\": 500}}"));
    var client = new ClientState(member.connection.api(), forks, ANCHOR, () -> Instant.EPOCH);

    Expect.assertFails(
        RpcException.class, "before Cancun begins at 500", () -> client.identify(499));
    assertEquals(new BlockId(3, ANCHOR), client.identify(500).id());
  }
}
