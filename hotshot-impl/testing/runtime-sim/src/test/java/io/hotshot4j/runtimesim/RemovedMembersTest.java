package io.hotshot4j.runtimesim;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.HotShotNode;
import io.hotshot4j.api.NodeReadiness;
import io.hotshot4j.api.NodeRemovedException;
import io.hotshot4j.api.NotAdmittedException;
import io.hotshot4j.api.types.Availability;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.Payload;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.core.message.TransactionForward;
import io.hotshot4j.runtime.internal.context.SubmitterPolicy;
import io.hotshot4j.runtime.internal.wire.WireCodec;
import io.hotshot4j.runtime.internal.wire.WireLimits;
import io.hotshot4j.runtimesim.net.SimTransport;
import io.hotshot4j.runtimesim.node.Preparation;
import io.hotshot4j.transport.Admission;
import io.hotshot4j.transport.InboundHandler;
import io.hotshot4j.transport.PeerId;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionException;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A removed key hands over what it accepted as a member, and submits nothing else. */
class RemovedMembersTest {
  private static final long SEED = 3;
  private static final int LEAVER = 3;
  private static final Duration SOON = Duration.ofSeconds(20);
  private static final String REMOVED = "was removed from the committee at the end of epoch 1";

  private QuietNetwork network = new QuietNetwork(SEED, 5, 4, Availability.ALL, 1);

  @AfterEach
  void close() {
    System.out.println("seed " + SEED);
    network.close();
  }

  private void changeTo(int... members) {
    long next = network.epoch(0) + 1;
    network.name(network.committee(members));
    network.require("the change", () -> network.epoch(0) == next);
  }

  private void removeWhileOffline() {
    network.start(0, 1, 2, LEAVER);
    network.decide(LEAVER); // Without a block of its own, it would take the network for a new one.
    network.kill(LEAVER);
    changeTo(0, 1, 2);
  }

  private boolean isDecided(String text) {
    return network.machine(0).ledger.transactions.contains(text);
  }

  private void assertRefuses() {
    var answer = network.node(LEAVER).submit(Transaction.ofUtf8("new")).toCompletableFuture();
    Throwable cause = assertThrows(CompletionException.class, answer::join).getCause();
    String message = assertInstanceOf(NodeRemovedException.class, cause).toString();
    assertTrue(message.contains(REMOVED), message);
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 2})
  void theBacklogOfARemovedMemberIsDecidedAndItAcceptsNoMore(int daCommittee) {
    network = new QuietNetwork(SEED, 5, 4, new Availability(daCommittee), 1);
    network.start(0, 1, 2, LEAVER);
    network.decide(0);
    network.name(network.committee(0, 1, 2));
    List<String> backlog = new ArrayList<>();
    HotShotNode leaver = network.node(LEAVER);
    network.require(
        "the end",
        () -> {
          boolean isOver = !leaver.epochs().latest().epoch().equals(Epoch.FIRST);
          while (!isOver && leaver.status().waitingTransactions() < 12) {
            // Only one of this length is forwarded in each view.
            backlog.add(backlog.size() + "x".repeat(WireLimits.FORWARD_BYTES));
            var _ = leaver.submit(Transaction.ofUtf8(backlog.getLast()));
          }
          return isOver;
        });
    network.require("the removal", () -> network.epoch(LEAVER) == 2);
    assertRefuses();
    assertTrue(network.runUntil(() -> leaver.status().poolTransactions() == 0, SOON));
    network.run(Duration.ofSeconds(1));
    assertTrue(backlog.stream().allMatch(this::isDecided));
    assertTrue(network.runUntil(() -> network.node(LEAVER).epochStatus().mayLeave(), SOON));
    assertEquals(NodeReadiness.Reason.REMOVED, leaver.readiness().reason());
    assertTrue(network.node(0).readiness().isReady());
    assertEquals(0, network.node(0).status().framesRejected());
  }

  @Test
  void aMemberThatMissedItsRemovalLongAgoRefuses() {
    removeWhileOffline();
    network.run(SubmitterPolicy.HANDOVER);
    network.start(LEAVER);
    var answer = network.node(LEAVER).submit(Transaction.ofUtf8("late")).toCompletableFuture();
    assertTrue(network.runUntil(answer::isDone, SOON));
    assertInstanceOf(
        NodeRemovedException.class,
        assertThrows(CompletionException.class, answer::join).getCause());
    assertEquals(0, network.node(LEAVER).status().poolTransactions());
  }

  @Test
  void afterALongStopTransactionsWaitForTheMembersButNotForEver() {
    network.start(0, 1, 2);
    network.decide(0);
    network.run(SOON);
    network.kill(0, 1, 2);
    network.run(SubmitterPolicy.HANDOVER);
    network.start(0);
    var alone = network.node(0).submit(Transaction.ofUtf8("alone")).toCompletableFuture();
    assertTrue(network.runUntil(alone::isDone, SOON.multipliedBy(2)));
    assertInstanceOf(
        NotAdmittedException.class,
        assertThrows(CompletionException.class, alone::join).getCause());
    network.start(1);
    String early = network.submit(1);
    network.node(1).submit(Transaction.ofUtf8("given up")).toCompletableFuture().cancel(false);
    network.start(2);
    network.require(early, () -> isDecided(early));
    network.decide(1);
    assertFalse(isDecided("alone") || isDecided("given up"));
  }

  @Test
  void aRejoiningMemberOfALongIdleNetworkAcceptsTransactions() {
    network.start(0, 1, 2, 3);
    network.decide(0);
    network.run(SubmitterPolicy.HANDOVER);
    network.preparation = Preparation.REJOIN;
    for (int member = 0; member < 4; member++) {
      network.kill(member);
      network.start(member);
      network.decide(member);
      network.run(SubmitterPolicy.HANDOVER);
    }
  }

  @Test
  void aMemberThatReachesNobodyInTimeReportsWhatItCannotHandOver() {
    removeWhileOffline();
    network.kill(0, 1, 2);
    network.run(SOON);
    network.start(LEAVER);
    var receipt =
        network.node(LEAVER).submitForReceipt(Transaction.ofUtf8("lost")).toCompletableFuture();
    network.run(SubmitterPolicy.HANDOVER.plus(SOON));
    assertFalse(receipt.isDone(), receipt::toString);
    List<String> troubles = network.troublesOf(LEAVER);
    network.start(0, 1, 2);
    network.run(SOON);
    assertTrue(receipt.isCompletedExceptionally());
    assertTrue(
        troubles.stream().anyMatch(it -> it.startsWith("cannot hand over 1 accepted")),
        troubles::toString);
  }

  @Test
  void aMemberThatHasJustMissedItsRemovalHandsOverWhatItAccepts() {
    removeWhileOffline();
    network.start(LEAVER);
    String accepted = network.submit(LEAVER);
    assertEquals(1, network.node(LEAVER).status().poolTransactions());
    network.run(SOON);
    assertTrue(isDecided(accepted));

    network.kill(0, 1, 2, LEAVER);
    network.start(LEAVER);
    assertRefuses();
    String detail = network.node(LEAVER).readiness().detail();
    assertTrue(detail.contains(REMOVED), detail);
  }

  @Test
  void aStoredBacklogIsHandedOverAfterARestartButOnlyInTime() {
    removeWhileOffline();
    network.start(LEAVER);
    network.require("the removal", () -> network.epoch(LEAVER) == 2);
    var _ = network.node(LEAVER).resubmit(Transaction.ofUtf8("stored"));
    assertTrue(network.runUntil(() -> isDecided("stored"), SOON));
    assertRefuses();
    network.run(SubmitterPolicy.HANDOVER);
    var late = network.node(LEAVER).resubmit(Transaction.ofUtf8("late"));
    assertTrue(late.toCompletableFuture().isCompletedExceptionally());
  }

  @Test
  void membersTakeOnlyAnAnnouncedHandoverAndOnlyInTime() {
    removeWhileOffline();
    SimTransport former = bareTransport(LEAVER);
    forward(former, "as an earlier release sends it");
    forward(former);
    forward(former, "handed over");
    network.run(SubmitterPolicy.HANDOVER);
    network.kill(0, 1, 2);
    network.start(0, 1, 2);
    forward(former);
    forward(former, "too late");
    forward(bareTransport(4), "from an observer");
    network.decide(0);
    assertEquals(
        Set.of("transaction 0", "handed over", "from an observer", "transaction 1"),
        network.machine(0).ledger.transactions);
    String rejection = network.node(0).status().lastRejection().orElseThrow();
    assertTrue(rejection.contains(network.key(LEAVER) + ", which " + REMOVED), rejection);
  }

  @Test
  void aKeyThatIsAddedAgainSubmitsAgain() {
    removeWhileOffline();
    network.start(LEAVER);
    network.run(SubmitterPolicy.HANDOVER);
    changeTo(0, 1, 2, LEAVER);
    network.require("the return", () -> network.epoch(LEAVER) == 3);
    network.decide(LEAVER);
    assertEquals(0, network.node(0).status().framesRejected());
  }

  @Test
  void aRemovedKeyWhoseReturnIsWithdrawnReportsWhatItAcceptedMeanwhile() {
    removeWhileOffline();
    network.start(LEAVER);
    network.run(SubmitterPolicy.HANDOVER.plus(SOON));
    network.name(network.committee(0, 1, 2, LEAVER, 4)); // The last one never starts.
    network.require("the change", () -> network.node(LEAVER).epochStatus().change().isPresent());
    network.decide(LEAVER);

    List<String> troubles = network.troublesOf(LEAVER);
    network.name(network.committee(0, 1, 2));
    network.require(
        "the withdrawal",
        () -> {
          boolean isNamed = network.node(LEAVER).epochStatus().change().isPresent();
          if (isNamed) {
            network.submit(LEAVER);
          }
          return !isNamed;
        });
    network.run(SOON);
    int left = network.node(LEAVER).status().poolTransactions();
    assertTrue(left > 0);
    assertEquals(1, troubles.size(), troubles::toString);
    assertTrue(troubles.getFirst().startsWith("cannot hand over " + left), troubles::toString);
  }

  private void forward(SimTransport from, String... texts) {
    Payload payload = Payload.of(Stream.of(texts).map(Transaction::ofUtf8).toList());
    WireCodec codec = new WireCodec(WireLimits.of(network.genesis, network.crypto));
    ByteBuffer frame = codec.frame(new TransactionForward(payload.encoded(), Optional.empty()));
    IntStream.range(0, 3).forEach(i -> from.send(network.key(i).toPeerId(), frame.duplicate()));
    network.run(Duration.ofSeconds(1));
  }

  /** Returns a transport with a node's key, and no node behind it. */
  private SimTransport bareTransport(int index) {
    class Silent implements SimTransport.Outgoing, InboundHandler {
      @Override
      public boolean leaves(ByteBuffer frame) {
        return true;
      }

      @Override
      public void left() {}

      @Override
      public Admission onFrame(PeerId from, ByteBuffer frame) {
        return Admission.ACCEPTED;
      }

      @Override
      public void onPeer(PeerId peer, boolean present) {}
    }
    Silent silent = new Silent();
    var transport = new SimTransport(network.universe, network.dice, network.net, index, silent);
    network.require("the start", transport.start(Set.of(), silent).toCompletableFuture()::isDone);
    return transport;
  }
}
