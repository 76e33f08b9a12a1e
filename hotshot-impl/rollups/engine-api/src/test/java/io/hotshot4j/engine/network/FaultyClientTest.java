package io.hotshot4j.engine.network;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.DivergenceException;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.engine.scripted.Answer;
import io.hotshot4j.engine.scripted.Hook;
import io.hotshot4j.tiers.TierFilter;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.JsonNode;

/** Clients in a lasting wrong state. In the full tier, each kind has its turn. */
@Tag("slow")
class FaultyClientTest {
  private final Network network = new Network(Settings.mixed().withShortTimeout());

  static IntStream victims() {
    return IntStream.range(0, TierFilter.tier().equals("full") ? 3 : 1);
  }

  @BeforeEach
  void makeBlocks() {
    network.awaitBlocks(network.members, 3);
  }

  @AfterEach
  void close() {
    network.close();
  }

  @Test
  void nobodyVotesWithoutAVerdict() {
    List<Hook> answers =
        List.of(
            Hook.status("SYNCING"),
            Hook.status("ACCEPTED"),
            (call, _) -> Answer.error(call, -32603, "Internal error"),
            (_, _) -> Answer.none());
    long refused = network.invariants.decided() + 2;
    for (Member member : network.members) {
      member.timeouts.set(0);
      member.hook =
          (call, client) ->
              call.is("newPayload")
                      && Long.decode(call.params().at("/0/blockNumber").asString("")) >= refused
                  ? answers.get(member.index).answer(call, client)
                  : client.get();
    }
    for (Member member : network.members) {
      network.await(
          member + " times out",
          () -> member.status().failedCalls() > 0 && member.timeouts.get() > 0);
    }

    network.members.forEach(member -> member.hook = Member.USUAL);
    network.awaitRecovery(network.members);
  }

  @ParameterizedTest
  @MethodSource("victims")
  void aNodeCatchesUpWithAClientThatIsAhead(int index) {
    Member victim = network.member(index);
    victim.restartWithoutStorage();
    network.awaitRecovery(List.of(victim));
  }

  @ParameterizedTest
  @MethodSource("victims")
  void aSlowOrHungClientHoldsUpOnlyItsMember(int index) {
    Member victim = network.member(index);
    victim.client.slow(Settings.PERIOD.multipliedBy(2));
    network.awaitBlocks(network.members, 2);
    victim.client.slow(Duration.ZERO);
    network.awaitRecovery(List.of(victim));

    Fault.CLIENT_HANGS.inject(network, victim, Step.NEW_PAYLOAD, false);
  }

  @Test
  void allMembersMayStartBeforeTheirEmptyClients() {
    network.members.forEach(Member::stop);
    for (Member member : network.members) {
      member.hook = (_, _) -> Answer.none();
      member.client.wipe();
      member.restart();
      network.await(member + " misses its client", () -> member.status().failedCalls() > 0);
    }
    network.members.forEach(member -> member.hook = Member.USUAL);
    network.awaitRecovery(network.members);
  }

  @ParameterizedTest
  @MethodSource("victims")
  void aClientOfAnotherChainStopsOnlyItsMember(int index) {
    Member victim = network.member(index);
    victim.client.restartAsChain("other");

    Throwable failure = network.awaitFailure(victim);
    assertNames(failure, network.genesis.initialState(), victim.client.genesisHash());
    assertFalse(victim.status().diverged());
    assertEquals(0, victim.client.latest().number());
    network.awaitBlocks(network.without(victim), 1);

    victim.client.restartAsChain(victim.client.setup().chainName());
    victim.restart();
    network.awaitRecovery(List.of(victim));
  }

  @ParameterizedTest
  @MethodSource("victims")
  void aDivergingClientIsNamedWithBothHashesAndStopsOnlyItsMember(int index) {
    Member victim = network.member(index);
    victim.client.diverge();

    var failure = assertInstanceOf(DivergenceException.class, network.awaitFailure(victim));
    JsonNode rejected =
        victim.client.log("newPayload").stream()
            .map(exchange -> exchange.call().params().path(0))
            .filter(block ->
                Hash.parse(block.path("blockHash").asString("")).equals(failure.expected()))
            .findAny()
            .orElseThrow();
    assertNames(failure, failure.expected(), Hash.parse(rejected.path("parentHash").asString("")));
    network.await("the status shows the divergence", () -> victim.status().diverged());
    network.awaitBlocks(network.without(victim), 2);

    victim.restart();
    assertInstanceOf(DivergenceException.class, network.awaitFailure(victim));
  }

  private static void assertNames(Throwable failure, Hash ours, Hash theirs) {
    String message = String.valueOf(failure.getMessage());
    assertTrue(message.contains(ours.toString()) && message.contains(theirs.toString()), message);
  }
}
