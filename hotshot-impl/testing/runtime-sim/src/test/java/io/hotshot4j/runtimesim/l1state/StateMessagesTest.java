package io.hotshot4j.runtimesim.l1state;

import static io.hotshot4j.runtimesim.l1state.InboxNetwork.SECOND;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.NodeOptions;
import io.hotshot4j.api.app.DecidedBlock;
import io.hotshot4j.api.types.Membership;
import io.hotshot4j.api.types.View;
import io.hotshot4j.runtimesim.node.SimProcess;
import io.hotshot4j.sim.kit.Dice;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A state machine's messages from L1, beside faulty leaders, crashes and changes of members. */
class StateMessagesTest {
  private static final long SEED = Long.getLong("rtsim.seed", 1);
  private static final int SEEDS = Integer.getInteger("rtsim.applications", 1);

  static LongStream seeds() {
    return LongStream.range(SEED, SEED + SEEDS);
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void messagesArriveOnceAndInOrderWhateverALeaderDoes(long seed) {
    try (InboxNetwork network = new InboxNetwork(seed, SimProcess.WITH_SNAPSHOTS)) {
      network.nodes.get(1).isFaulty = true;
      Dice dice = network.dice;
      int allButOmitting = Misdeed.values().length - 1;
      for (int round = 0; round < 4 || network.rejected.size() < allButOmitting; round++) {
        assertTrue(round < 60, () -> "only these were tried: " + network.rejected);
        network.send("rotate");
        IntStream.range(0, 100).forEach(i -> network.send(dice.chance(0.2) ? "throw" : "plain"));
        dice.pick(network.nodes).engine.ifPresent(it -> it.submit(network.request()));
        network.pass(dice.between(0, SECOND));
        InboxNode crashed = dice.pick(network.nodes);
        crashed.crash(dice.chance(0.5));
        network.pass(dice.between(0, 2 * SECOND));
        crashed.start();
        network.requireAllDeliveredWithin(60 * SECOND);
      }
      assertTrue(network.chain.lastEntry().getValue().block().leaf().epoch().value() > 2);
    }
  }

  /** An honest leader leaves the entry out only of a block that replaces a failed one. */
  @ParameterizedTest
  @MethodSource("seeds")
  void aFaultyLeaderDelaysMessagesOnlyByItsOwnViews(long seed) {
    try (InboxNetwork network = new InboxNetwork(seed, SimProcess.OPTIONS)) {
      network.nodes.get(1).isFaulty = true;
      network.pass(3 * SECOND);
      IntStream.range(0, 30 * 16).forEach(i -> network.send("plain"));
      network.requireAllDeliveredWithin(30 * SECOND);
      List<DecidedBlock> entries =
          network.chain.values().stream()
              .filter(it -> InboxNetwork.entryOf(it.payload()).isPresent())
              .toList();
      assertEquals(30, entries.size());
      DecidedBlock first = entries.get(0);
      DecidedBlock last = entries.get(29);
      Membership members = Membership.of(network.genesis);
      long faultyViews =
          LongStream.range(first.view().value(), last.view().value())
              .filter(view -> members.leader(new View(view)).index() == 1)
              .count();
      long blocks = last.height().value() - first.height().value() + 1;
      assertTrue(
          blocks <= 30 + 3 * faultyViews, blocks + " blocks, " + faultyViews + " faulty views");
    }
  }

  @Test
  void sixteenMessagesAtTheWorkLimitAreDecided() {
    try (InboxNetwork network = new InboxNetwork(SEED, NodeOptions.defaults())) {
      network.pass(3 * SECOND);
      IntStream.range(0, 32).forEach(i -> network.send("slow"));
      network.requireAllDeliveredWithin(40 * SECOND);
    }
  }

  @Test
  @Tag("slow")
  void callsContinueBesideAMessageOnWhichMembersDisagree() {
    try (InboxNetwork network = new InboxNetwork(SEED, NodeOptions.defaults())) {
      network.pass(3 * SECOND);
      network.send("disputed");
      InboxNode node = network.nodes.get(0);
      for (int calls = 1; calls <= 20; calls++) {
        long expected = calls;
        node.engine.orElseThrow().submit(network.request());
        assertTrue(
            network.runUntil(() -> node.get("calls") == expected, 8 * SECOND), "call " + calls);
        network.pass(SECOND);
      }
      assertEquals(0, node.delivered());
      assertTrue(node.application().l1().problem().orElse("").contains("keep failing"));
    }
  }
}
