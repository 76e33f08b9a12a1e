package io.hotshot4j.runtimesim;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.HotShotNode;
import io.hotshot4j.api.NodeOptions;
import io.hotshot4j.api.types.Availability;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.Member;
import io.hotshot4j.api.types.Membership;
import io.hotshot4j.api.types.Signature;
import io.hotshot4j.core.message.RangeRequest;
import io.hotshot4j.runtime.internal.wire.EpochChangeMessage.Ready;
import io.hotshot4j.runtime.internal.wire.EpochChangeMessageCodec;
import io.hotshot4j.runtime.internal.wire.PayloadStorageReceipt;
import io.hotshot4j.runtime.internal.wire.WireCodec;
import io.hotshot4j.runtime.internal.wire.WireLimits;
import io.hotshot4j.runtimesim.kit.FakeSigner;
import io.hotshot4j.runtimesim.net.SimTransport;
import io.hotshot4j.transport.Admission;
import io.hotshot4j.transport.InboundHandler;
import io.hotshot4j.transport.PeerId;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A former member may leave only once its blocks and payloads are stored elsewhere. */
class FormerMembersTest {
  private static final long SEED = 2;
  private static final int[] FOUNDERS = {0, 1, 2, 3};
  private static final int[] SUCCESSORS = {4, 5, 6, 7};
  private static final Duration SOON = Duration.ofSeconds(20);
  private static final NodeOptions NO_RETRIEVAL = NodeOptions.defaults().withRetrieval(false);

  private final Set<String> decided = new TreeSet<>();
  private QuietNetwork network = new QuietNetwork(SEED, 12, 4, new Availability(1), 1);
  private long epochs = 1;

  @AfterEach
  void close() {
    System.out.println("seed " + SEED);
    network.close();
  }

  private void withDaCommittee(int size) {
    network = new QuietNetwork(SEED, 12, 4, new Availability(size), 1);
  }

  private void found(int transactions) {
    network.start(FOUNDERS);
    for (int i = 0; i < transactions; i++) {
      decided.add(network.decide(0));
    }
  }

  private void changeTo(int... members) {
    network.name(network.committee(members));
    long next = ++epochs;
    network.require(
        "the change", () -> Arrays.stream(members).allMatch(i -> network.epoch(i) == next));
  }

  private boolean mayLeave(int node) {
    return network.node(node).epochStatus().mayLeave();
  }

  /** Stops each of these nodes at the very moment at which it may leave. */
  private void dismiss(int... nodes) {
    Set<Integer> running = new TreeSet<>();
    Arrays.stream(nodes).forEach(running::add);
    while (!running.isEmpty()) {
      assertTrue(
          network.runUntil(() -> running.stream().anyMatch(this::mayLeave), SOON),
          () ->
              running.stream().map(i -> network.node(i).epochStatus().neededFor()).toList()
                  + " "
                  + network);
      running.stream()
          .filter(this::mayLeave)
          .toList()
          .forEach(node -> {
            network.kill(node);
            running.remove(node);
          });
    }
  }

  private void assertMustStay(String why) {
    assertFalse(network.runUntil(() -> mayLeave(0), SOON));
    String reason = network.node(0).epochStatus().neededFor().orElseThrow();
    assertTrue(reason.contains(why), reason);
  }

  private void restart(NodeOptions options, int... nodes) {
    network.kill(nodes);
    network.options = options;
    network.start(nodes);
  }

  /** Returns whether the log of a node has every decided transaction. */
  private boolean storesAll(int index) {
    HotShotNode node = network.node(index);
    Set<String> missing = new TreeSet<>(decided);
    for (long height = node.status().decidedHeight().value(); height > 0; height--) {
      node.decided(new BlockHeight(height))
          .ifPresent(
              block -> block.payload().transactions().forEach(each -> missing.remove(each.utf8())));
    }
    return missing.isEmpty();
  }

  private void assertStoredBy(int least, int... nodes) {
    long storing = Arrays.stream(nodes).filter(this::storesAll).count();
    assertTrue(storing >= least, "only " + storing + " members store all transactions");
  }

  @Test
  @Tag("slow")
  void moreThanAThirdOfTheNewMembersStoreEverythingOnceTheOldOnesMayLeave() {
    withDaCommittee(4);
    found(150);
    network.start(SUCCESSORS);
    changeTo(SUCCESSORS);
    dismiss(FOUNDERS);
    assertStoredBy(2, SUCCESSORS);
    network.require(
        "all payloads",
        () -> Arrays.stream(SUCCESSORS).allMatch(i -> network.machine(i).ledger.missing.isEmpty()));
    Arrays.stream(SUCCESSORS)
        .forEach(i -> assertEquals(decided, network.machine(i).ledger.transactions));
  }

  @Test
  @Tag("slow")
  void theDaCommitteeTakesOverWithoutRetrievalAndKeepsThePayloadsFromTheApplication() {
    withDaCommittee(2);
    found(10);
    restart(NO_RETRIEVAL, SUCCESSORS);
    changeTo(SUCCESSORS);
    dismiss(FOUNDERS);
    assertStoredBy(2, 4, 5);
    assertEquals(Set.of(), network.machine(4).ledger.transactions);
  }

  @Test
  @Tag("slow")
  void aFormerMemberSaysWhatIsMissingAndAsksAgainAfterARestart() {
    found(10);
    restart(NO_RETRIEVAL, SUCCESSORS);
    changeTo(SUCCESSORS);
    assertMustStay("members with a stake of 1 have taken over its blocks");
    restart(NodeOptions.defaults(), 0);
    assertMustStay("retrieval on");
    network.kill(7);
    restart(NodeOptions.defaults(), 5);
    dismiss(FOUNDERS);
    assertStoredBy(2, 4, 5);
  }

  @Test
  void aLyingDaCommitteeIsNotEnough() {
    found(10);
    restart(NO_RETRIEVAL, SUCCESSORS);
    changeTo(SUCCESSORS);
    network.kill(4);
    new Liar(4, 4);
    assertMustStay("members with a stake of 1 have");
  }

  @Test
  @Tag("slow")
  void aReceiptNeedsTheSignatureOfItsSender() {
    found(10);
    restart(NO_RETRIEVAL, SUCCESSORS);
    changeTo(SUCCESSORS);
    network.kill(7);
    new Liar(7, 8);
    assertMustStay("members with a stake of 1 have");
    assertTrue(network.node(0).status().framesRejected() > 0);
  }

  @Test
  @Tag("slow")
  void payloadsArePassedOnThroughSeveralChanges() {
    withDaCommittee(2);
    found(10);
    restart(NO_RETRIEVAL, 4, 5, 6, 7, 8, 9, 10, 11);
    changeTo(SUCCESSORS);
    dismiss(FOUNDERS);
    changeTo(7, 6, 5, 4); // The payloads are no longer on the DA committee.
    changeTo(8, 9, 10, 11);
    dismiss(SUCCESSORS);
    assertStoredBy(2, 8, 9);
  }

  @Test
  @Tag("slow")
  void aMemberThatHasOnlySharesIsNeededToo() {
    withDaCommittee(2);
    network.options = NO_RETRIEVAL;
    found(10);
    network.start(4, 5, 6);
    changeTo(4, 5, 6, 3, 2);
    network.kill(0, 1);
    changeTo(4, 5, 6, 3);
    dismiss(2);
    assertStoredBy(2, 4, 5);
  }

  @Test
  @Tag("slow")
  void prunedBlocksKeepNobodyWaiting() {
    withDaCommittee(2);
    restart(NO_RETRIEVAL.withRetainedBlocks(4), SUCCESSORS);
    network.options = NodeOptions.defaults();
    found(60);
    changeTo(SUCCESSORS);
    for (int i = 0; i < 60; i++) {
      network.decide(4);
    }
    assertTrue(network.node(6).decided(new BlockHeight(1)).isEmpty());
    dismiss(FOUNDERS);
  }

  @Test
  @Tag("slow")
  void aMinorityThatPrunesDoesNotSpeakForTheOthers() {
    restart(NO_RETRIEVAL.withRetainedBlocks(4), 4, 5);
    restart(NO_RETRIEVAL, 6, 7);
    network.options = NodeOptions.defaults();
    found(60);
    changeTo(SUCCESSORS);
    for (int i = 0; i < 60; i++) {
      network.decide(4);
    }
    assertMustStay("members with a stake of 0 have");
  }

  @Test
  @Tag("slow")
  void payloadsThatWereLostEarlierKeepNobodyWaiting() {
    found(10);
    restart(NO_RETRIEVAL, 4, 5, 6, 7);
    changeTo(SUCCESSORS);
    network.require(
        "a block",
        () ->
            network
                .node(5)
                .status()
                .certifiedHeight()
                .isAfter(network.node(5).epochStatus().membership().root().height()));
    network.kill(FOUNDERS);
    restart(NodeOptions.defaults(), 8, 9, 10, 11);
    changeTo(8, 9, 10, 11);
    dismiss(5, 6, 7);
  }

  @Test
  void anObserverThatStartsCutOffDoesNotKnowWhetherItIsNeeded() {
    found(1);
    network.start(4);
    network.require("the observer", () -> mayLeave(4));
    network.kill(FOUNDERS);
    restart(NodeOptions.defaults(), 4);
    assertFalse(network.runUntil(() -> mayLeave(4), SOON));
  }

  @ParameterizedTest(name = "the change has taken place: {0}")
  @ValueSource(booleans = {false, true})
  @Tag("slow")
  void aNodeThatWasNamedWhileItWasAwayNeverSaysThatItMayLeave(boolean isMember) {
    network = new QuietNetwork(SEED, 2, 1, Availability.ALL, 1);
    network.start(0, 1);
    network.decide(1);
    network.require("the observer", () -> mayLeave(1));
    network.kill(1);
    for (int i = 0; i < 10; i++) {
      network.decide(0);
    }
    // The first member remains a quorum, so the change does not need the absent one.
    network.name(
        Committee.of(List.of(new Member(network.key(0), 9), new Member(network.key(1), 1))));
    network.decide(0);
    if (isMember) {
      assertTrue(network.runUntil(() -> network.epoch(0) == 2, Duration.ofMinutes(15)));
    }
    network.start(1);
    assertFalse(network.runUntil(() -> mayLeave(1), SOON));
  }

  @Test
  void aConnectionToMembersThatSayNothingIsNotEnough() {
    found(1);
    network.start(4);
    network.require("the observer", () -> mayLeave(4));
    Arrays.stream(FOUNDERS).forEach(i -> network.machine(i).freeze());
    restart(NodeOptions.defaults(), 4);
    assertFalse(network.runUntil(() -> mayLeave(4), SOON));
  }

  @Test
  void anObserverThatLosesTheMembersAsksThemAgain() {
    found(1);
    network.start(4);
    network.require("the observer", () -> mayLeave(4));
    network.kill(2, 3);
    assertTrue(network.runUntil(() -> !mayLeave(4), Duration.ofMinutes(2)));
    network.start(2);
    assertTrue(network.runUntil(() -> mayLeave(4), SOON));
  }

  @Test
  void aMemberWhoseOwnSharesAreEnoughNeedsNobodyElse() {
    network = new QuietNetwork(SEED, 2, 2, new Availability(1), 1);
    network.options = NO_RETRIEVAL;
    network.start(0, 1);
    for (int i = 0; i < 4; i++) {
      decided.add(network.decide(0));
    }
    network.run(Duration.ofSeconds(1));
    network.kill(0);
    assertFalse(network.machine(1).ledger.missing.isEmpty());
    restart(NodeOptions.defaults(), 1);
    assertTrue(
        network.runUntil(() -> network.machine(1).ledger.transactions.equals(decided), SOON));
  }

  @Test
  void requestsWithoutProgressAreLimitedAndMembersGetNoReceipts() {
    found(2);
    network.start(4);
    changeTo(1, 2, 3, 4);
    network.kill(0, 3);
    network.run(Duration.ofSeconds(1)); // The answers to node 0's own requests do not count.
    List<Liar> askers = List.of(new Liar(0, 0), new Liar(3, 3));
    for (int i = 0; i < 200; i++) {
      network.run(Duration.ofMillis(20));
      long from = i % 2 == 0 ? 1 : 1_000 + i;
      askers.forEach(asker -> asker.ask(1, from));
    }
    int served = askers.get(0).receipts;
    assertTrue(served > 0 && served < 10, served + " receipts");
    assertEquals(0, askers.get(1).receipts);
  }

  /** Starts founders that keep 1,000 blocks, and successors that begin at their snapshot. */
  private void withSnapshots(Availability availability, long... retentions) {
    network = new QuietNetwork(SEED, 8, 4, availability, 3);
    network.options = network.options.withSnapshotEvery(8).withRetainedBlocks(1_000);
    for (int i = 0; i < 8; i++) {
      network.machine(i).ledger = network.new SnapshotLedger();
    }
    found(20);
    network.run(Duration.ofMinutes(2));
    for (int i = 0; i < retentions.length; i++) {
      restart(network.options.withRetainedBlocks(retentions[i]), SUCCESSORS[i]);
    }
    assertFalse(storesAll(4));
  }

  /** Drops the ranges below the snapshot on their way to these nodes. */
  private void withholdHistoryFrom(Integer... nodes) {
    var codec = new WireCodec(WireLimits.of(network.genesis, network.crypto));
    long snapshot = network.machine(4).ledger.blocks.firstKey();
    network.net.tap =
        (from, _, frame) ->
            Optional.of(frame)
                .filter(_ ->
                    !List.of(nodes).contains(from)
                        || EpochChangeMessageCodec.holdsOne(Bytes.wrap(frame))
                        || !(assertDoesNotThrow(() -> codec.decode(Bytes.wrap(frame)))
                                instanceof RangeRequest request
                            && request.from().value() < snapshot));
  }

  private void stopWithholding() {
    network.net.tap = (_, _, frame) -> Optional.of(frame);
  }

  @ParameterizedTest
  @CsvSource({"0, 1000", "1, 1000", "0, 9223372036854775807", "1, 9223372036854775807"})
  @Tag("slow")
  void successorsFetchTheBlocksBelowTheirSnapshotFromTheFormerMembers(int keepers, long retained) {
    withSnapshots(new Availability(keepers), retained, retained, retained, retained);
    withholdHistoryFrom(4, 5, 6, 7);
    changeTo(SUCCESSORS);
    assertMustStay("is fetching the blocks below height");
    stopWithholding();
    network.require("the handover", () -> mayLeave(0));
    dismiss(FOUNDERS);
    assertStoredBy(4, SUCCESSORS);
  }

  @Test
  @Tag("slow")
  void aNamedNodeFetchesItsBlocksBeforeItIsAMember() {
    withSnapshots(Availability.ALL, 1_000);
    network.name(network.committee(0, 1, 2, 3, 4, 5)); // The change waits for node 5.
    network.require("the blocks", () -> storesAll(4));
    assertEquals(1, network.epoch(4));
  }

  @Test
  @Tag("slow")
  void blocksOutsideTheSuccessorsRetentionHoldNobody() {
    withSnapshots(Availability.ALL, 10, 10, 10, 10);
    changeTo(SUCCESSORS);
    dismiss(FOUNDERS);
    assertFalse(storesAll(4));
  }

  @Test
  @Tag("slow")
  void aSuccessorThatKeepsMoreThanTheOthersIsAwaitedForAMinute() {
    withSnapshots(Availability.ALL, 10, 10, 10, 1_000);
    withholdHistoryFrom(7);
    changeTo(SUCCESSORS);
    assertMustStay(network.key(7) + " is fetching");
    assertTrue(network.runUntil(() -> mayLeave(0), Duration.ofSeconds(45)));
  }

  @ParameterizedTest(name = "it had begun to fetch: {0}")
  @ValueSource(booleans = {false, true})
  @Tag("slow")
  void aSuccessorThatReturnsIsAwaitedAgain(boolean hadBegun) {
    withSnapshots(Availability.ALL, 10, 10, 10, 1_000);
    withholdHistoryFrom(7);
    if (hadBegun) {
      changeTo(SUCCESSORS);
      assertMustStay(network.key(7) + " is fetching");
      network.kill(7);
    } else {
      network.kill(7);
      network.name(network.committee(SUCCESSORS));
    }
    assertTrue(network.runUntil(() -> mayLeave(0), Duration.ofMinutes(20)));
    network.run(Duration.ofSeconds(10));
    network.start(7);
    assertTrue(network.runUntil(() -> !mayLeave(0), SOON));
    network.run(Duration.ofSeconds(10));
    assertMustStay(network.key(7) + " is fetching");
    stopWithholding();
    network.require("the handover", () -> mayLeave(0));
    assertTrue(storesAll(7));
  }

  @Test
  @Tag("slow")
  void reconnectingHoldsAFormerMemberForAnHourAtMost() {
    withSnapshots(Availability.ALL, 10, 10, 10, 1_000);
    withholdHistoryFrom(7);
    List<String> troubles = network.troublesOf(0);
    changeTo(SUCCESSORS);
    network.run(Duration.ofMinutes(57));
    assertEquals(1, namingNode7(troubles), troubles::toString);
    restart(network.options, 7);
    network.run(Duration.ofSeconds(10));
    assertMustStay(network.key(7) + " is fetching");
    for (int i = 0; i < 15; i++) {
      restart(network.options, 7);
      network.run(SOON);
    }
    assertEquals(Optional.empty(), network.node(0).epochStatus().neededFor());
    assertEquals(2, namingNode7(troubles), troubles::toString);
  }

  private long namingNode7(List<String> troubles) {
    return troubles.stream().filter(it -> it.contains(network.key(7) + " is fetching")).count();
  }

  @Test
  @Tag("slow")
  void successorsThatDoNotAnswerAreNamed() {
    withSnapshots(Availability.ALL, 1_000, 1_000, 1_000, 1_000);
    network.net.tap =
        (_, to, frame) ->
            Optional.of(frame)
                .filter(_ ->
                    to < 5
                        || !EpochChangeMessageCodec.holdsOne(Bytes.wrap(frame))
                        || !(assertDoesNotThrow(
                                    () -> EpochChangeMessageCodec.decode(Bytes.wrap(frame)))
                                instanceof Ready ready
                            && PayloadStorageReceipt.isIn(ready)));
    changeTo(SUCCESSORS);
    assertMustStay(network.key(5) + " has not answered, so it may be down");
    stopWithholding();
    dismiss(FOUNDERS);
  }

  /** Takes the place of a node, and claims to store every payload. */
  private final class Liar implements InboundHandler, SimTransport.Outgoing {
    private final SimTransport transport;
    private final FakeSigner signer;
    private int receipts;

    Liar(int node, int signingKey) {
      signer = new FakeSigner(network.crypto, network.key(signingKey));
      transport = new SimTransport(network.universe, network.dice.split(), network.net, node, this);
      var _ = transport.start(Set.of(), this);
    }

    void ask(int member, long from) {
      Ready request =
          PayloadStorageReceipt.request(signer.publicKey(), Epoch.FIRST, from).message();
      transport.send(
          network.key(member).toPeerId(), EpochChangeMessageCodec.encode(request).toFrame());
    }

    @Override
    public Admission onFrame(PeerId from, ByteBuffer frame) {
      try {
        if (EpochChangeMessageCodec.holdsOne(Bytes.wrap(frame))
            && EpochChangeMessageCodec.decode(Bytes.wrap(frame)) instanceof Ready ready
            && PayloadStorageReceipt.isIn(ready)) {
          PayloadStorageReceipt request = PayloadStorageReceipt.of(ready).orElseThrow();
          if (!request.isRequest()) {
            receipts++;
            return Admission.ACCEPTED;
          }
          PayloadStorageReceipt lie = request.answer(signer.publicKey(), request.from(), 1_000_000);
          Signature signature =
              signer
                  .sign(lie.statement(Membership.of(network.genesis).domain()))
                  .toCompletableFuture()
                  .join();
          transport.send(
              from, EpochChangeMessageCodec.encode(lie.signed(signature).message()).toFrame());
        }
      } catch (DecodeException e) {
        throw new AssertionError(e);
      }
      return Admission.ACCEPTED;
    }

    @Override
    public void onPeer(PeerId peer, boolean present) {}

    @Override
    public boolean leaves(ByteBuffer frame) {
      return true;
    }

    @Override
    public void left() {}
  }
}
