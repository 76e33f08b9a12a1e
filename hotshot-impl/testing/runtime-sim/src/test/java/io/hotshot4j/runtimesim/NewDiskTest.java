package io.hotshot4j.runtimesim;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.NodeReadiness;
import io.hotshot4j.api.types.Availability;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.core.message.BlockResponse;
import io.hotshot4j.core.message.Message;
import io.hotshot4j.core.message.VidShare;
import io.hotshot4j.runtime.internal.wire.EpochChangeMessageCodec;
import io.hotshot4j.runtime.internal.wire.WireCodec;
import io.hotshot4j.runtime.internal.wire.WireLimits;
import io.hotshot4j.runtimesim.node.Preparation;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A member of a network with a DA committee is ready on a new disk once it holds its part. */
@Tag("slow")
class NewDiskTest {
  private static final long MEGABIT = 125_000;

  @ParameterizedTest(name = "seed {0}, version {1}, retrieval {2}")
  @CsvSource({"1, 3, true", "2, 1, true", "3, 3, false"})
  void replacingAllDisksInTurnLosesNoPayload(long seed, int version, boolean retrieval) {
    try (var network = new QuietNetwork(seed, 4, 4, new Availability(2), version)) {
      network.options = network.options.withRetrieval(retrieval);
      List<Long> history = begin(network, 4, 20, 10_000);
      for (int i = 0; i < 4; i++) {
        int member = i;
        network.net.setBandwidth(member, 2 * MEGABIT);
        replaceDisk(network, member);
        underLoad(network, "readiness", () -> readiness(network, member).isReady());
        network.machine(member).losePower();
        network.net.setBandwidth(member, 1_000 * MEGABIT);
        network.start(member);

        assertEquals(List.of(), withoutShare(network, member, history));
        boolean keepsWhole = retrieval || member < 2;
        assertEquals(
            keepsWhole,
            network.node(member).decided(new BlockHeight(history.get(0))).isPresent(),
            "only a share is stored unless the payload is needed");
      }
    }
  }

  /** Without retrieval, the application does not know that anything is missing. */
  @Test
  void aMemberVotesWhileItRetrievesAndStaysUnreadyAcrossARestart() {
    try (var network = new QuietNetwork(4, 4, 4, new Availability(2), 3)) {
      network.options = network.options.withRetrieval(false);
      List<Long> history = begin(network, 4, 6, 60_000);
      withhold(network, 3, _ -> true);
      replaceDisk(network, 3);
      underLoad(network, "the retrieval", () -> isRetrieving(network, 3));
      String detail = readiness(network, 3).detail();
      assertTrue(detail.matches("retrieving .*: at height [0-9]+ of [0-9]+"), detail);

      network.kill(2);
      network.decide(0);
      network.machine(3).losePower();
      network.start(2, 3);
      network.require("the retrieval", () -> isRetrieving(network, 3) || isReady(network, 3));
      assertFalse(isReady(network, 3));

      withhold(network, 3, _ -> false);
      network.require("readiness", () -> isReady(network, 3));
      assertEquals(List.of(), withoutShare(network, 3, history));

      network.run(Duration.ofSeconds(2));
      network.kill(3);
      network.start(3);
      network.require("readiness", () -> isRetrieving(network, 3) || isReady(network, 3));
      assertTrue(isReady(network, 3), "a later start checks nothing");
    }
  }

  @ParameterizedTest(name = "seed {0}, version {1}")
  @CsvSource({"5, 3", "6, 2"})
  void aMemberGivesUpAndTriesAgainWhenAnotherOneConnects(long seed, int version) {
    try (var network = new QuietNetwork(seed, 7, 7, new Availability(3), version)) {
      List<Long> history = begin(network, 7, 3, 100);
      network.run(Duration.ofSeconds(1));
      network.kill(6);
      withhold(network, 5, from -> from != 6);
      replaceDisk(network, 5);
      underLoad(network, "the retrieval", () -> isRetrieving(network, 5) || isReady(network, 5));
      network.require("readiness", () -> isReady(network, 5));
      String detail = readiness(network, 5).detail();
      assertTrue(
          detail.endsWith("3 payloads at heights " + history.get(0) + " to " + history.get(2)),
          detail);

      network.start(6);
      network.require("the connection", () -> network.node(5).status().peersPresent() == 6);
      assertTrue(isRetrieving(network, 5));
      network.require("readiness", () -> isReady(network, 5));
      assertEquals(List.of(), withoutShare(network, 5, history));
      assertFalse(readiness(network, 5).detail().contains("payload"));
    }
  }

  @Test
  void lostPayloadsAreSoughtInTheBackgroundAfterARestart() {
    try (var network = new QuietNetwork(8, 4, 4, new Availability(2), 3)) {
      List<Long> history = giveUp(network);
      network.run(Duration.ofSeconds(30));
      network.kill(3);
      network.start(3);
      network.require("readiness", () -> isRetrieving(network, 3) || isReady(network, 3));
      String detail = readiness(network, 3).detail();
      assertTrue(isReady(network, 3), detail);
      assertTrue(detail.contains("heights " + history.get(0) + " to " + history.get(2)), detail);
      assertFalse(network.runUntil(() -> !isReady(network, 3), Duration.ofSeconds(30)));

      withhold(network, 3, _ -> false);
      network.require("the payloads", () -> withoutShare(network, 3, history).isEmpty());
    }
  }

  @ParameterizedTest(name = "after {0} s")
  @CsvSource({"0, true", "90, false"})
  void aLostQuorumRepeatsOnlyTheFailuresThatItMayHaveCaused(int seconds, boolean repeats) {
    try (var network = new QuietNetwork(9, 4, 4, new Availability(2), 3)) {
      giveUp(network);
      network.run(Duration.ofSeconds(seconds));
      network.kill(0, 1);
      network.require("the disconnection", () -> !network.node(3).status().connected());
      network.run(Duration.ofSeconds(2));
      network.start(0, 1);
      network.require("readiness", () -> isRetrieving(network, 3) || isReady(network, 3));
      assertEquals(repeats, isRetrieving(network, 3));
      network.require("readiness", () -> isReady(network, 3));
      assertTrue(readiness(network, 3).detail().contains("supplies 3 payloads"));
    }
  }

  /** Stake tables count a retrieving member as able to vote, so that reason must hide no other. */
  @Test
  void aMemberThatRetrievesReportsAStall() {
    try (var network = new QuietNetwork(11, 4, 4, new Availability(2), 3)) {
      begin(network, 4, 8, 900_000);
      withhold(network, 3, _ -> true);
      replaceDisk(network, 3);
      underLoad(network, "the retrieval", () -> isRetrieving(network, 3));
      network.machine(0).freeze();
      network.machine(1).freeze();
      network.submit(3);
      network.runUntil(() -> !isRetrieving(network, 3), Duration.ofSeconds(60));
      assertEquals(NodeReadiness.Reason.STALLED, readiness(network, 3).reason());
    }
  }

  /** Makes member 3 of four ready without three payloads, and returns their heights. */
  private static List<Long> giveUp(QuietNetwork network) {
    List<Long> history = begin(network, 4, 3, 100);
    network.run(Duration.ofSeconds(1));
    withhold(network, 3, _ -> true);
    replaceDisk(network, 3);
    underLoad(network, "readiness", () -> isReady(network, 3));
    return history;
  }

  @ParameterizedTest(name = "seed {0}, DA committee {1}, retrieval {2}")
  @CsvSource({"10, true, true", "12, true, false", "13, false, true"})
  void replacingAllDisksInTurnLosesNothingBelowTheSnapshots(
      long seed, boolean dispersed, boolean retrieval) {
    Availability availability = dispersed ? new Availability(2) : Availability.ALL;
    try (var network = new QuietNetwork(seed, 4, 4, availability, 3)) {
      network.options = network.options.withSnapshotEvery(8).withRetainedBlocks(2_000);
      for (int i = 0; i < 4; i++) {
        network.machine(i).ledger = network.new SnapshotLedger();
      }
      List<Long> history = begin(network, 4, 20, 100);
      network.preparation = Preparation.NONE;
      network.options = network.options.withRetrieval(retrieval);
      for (int i = 0; i < 4; i++) {
        int member = i;
        network.machine(member).wipe();
        network.machine(member).ledger = network.new SnapshotLedger();
        network.start(member);
        underLoad(network, "readiness", () -> isReady(network, member));
        network.machine(member).losePower();
        network.start(member);

        assertTrue(network.machine(member).ledger.blocks.firstKey() > history.get(0));
        for (long height : history) {
          BlockHeight at = new BlockHeight(height);
          assertTrue(
              !retrieval && member >= 2
                  ? network.node(member).share(at).isPresent()
                  : network.node(member).decided(at).isPresent(),
              "member " + member + " lacks height " + height);
        }
      }
    }
  }

  @ParameterizedTest(name = "member {0}, loses power: {1}")
  @CsvSource({"1, false", "1, true", "4, false"})
  void aMemberThatContinuesFromASnapshotRetrievesItsPartsBelowIt(int member, boolean losesPower) {
    try (var network = new QuietNetwork(14, 5, 5, new Availability(4), 3)) {
      network.options = network.options.withSnapshotEvery(8).withRetainedBlocks(100);
      for (int i = 0; i < 5; i++) {
        network.machine(i).ledger = network.new SnapshotLedger();
      }
      begin(network, 5, 3, 100);
      network.run(Duration.ofMinutes(2));
      network.kill(member);
      var blocks = network.machine(0).ledger.blocks;
      while (blocks.lastKey() < 200) {
        network.decide(0);
      }
      List<Long> history =
          blocks.tailMap(150L).values().stream()
              .filter(block -> block.header().payloadLength() > 0)
              .map(block -> block.height().value())
              .toList();
      network.options = network.options.withRetrieval(false);
      network.start(member);
      if (losesPower) {
        network.require("the fill", () -> network.node(member).isFetchingHistory());
        network.require("the headers", () -> !network.node(member).isFetchingHistory());
        network.machine(member).losePower();
        network.start(member);
      }
      underLoad(network, "readiness", () -> isReady(network, member));
      assertFalse(network.machine(member).ledger.blocks.containsKey(history.get(0)));
      assertEquals(List.of(), withoutShare(network, member, history));
      assertEquals(
          member < 4, network.node(member).decided(new BlockHeight(history.get(0))).isPresent());
    }
  }

  /** Each payload takes 4 s, which is the longest timeout. */
  @Test
  void aSlowLinkIsNotJammedAndNoPayloadInTransitIsGivenUp() {
    try (var network = new QuietNetwork(7, 4, 4, new Availability(3), 3)) {
      List<Long> history = begin(network, 4, 16, 500_000);
      network.run(Duration.ofSeconds(1));
      network.net.setBandwidth(3, MEGABIT);
      long before = IntStream.range(0, 3).mapToLong(network.net::sentBytes).sum();
      replaceDisk(network, 3);
      underLoad(network, "the rejoin", () -> network.node(3).status().rejoining().isEmpty());
      network.require("readiness", () -> isReady(network, 3));

      assertEquals(List.of(), withoutShare(network, 3, history));
      long sent = IntStream.range(0, 3).mapToLong(network.net::sentBytes).sum() - before;
      assertTrue(sent < 3 * 16 * 500_000, sent + " bytes");
    }
  }

  /** Starts the members, decides some payloads, and returns their heights. */
  private static List<Long> begin(QuietNetwork network, int members, int payloads, int bytes) {
    network.net.setMostLatencyNanos(20_000_000);
    network.start(IntStream.range(0, members).toArray());
    QuietNetwork.Ledger ledger = network.machine(0).ledger;
    for (int i = 0; i < payloads; i++) {
      String text = i + "x".repeat(bytes);
      var _ = network.node(0).submit(Transaction.ofUtf8(text));
      network.require("a payload", () -> ledger.transactions.contains(text));
    }
    return ledger.blocks.values().stream()
        .filter(block -> block.header().payloadLength() > 0)
        .map(block -> block.height().value())
        .toList();
  }

  private static void replaceDisk(QuietNetwork network, int member) {
    network.preparation = Preparation.NONE;
    network.machine(member).wipe();
    network.start(member);
  }

  /** An idle network takes minutes to pass a signing floor. */
  private static void underLoad(QuietNetwork network, String what, BooleanSupplier condition) {
    for (int i = 0; !network.runUntil(condition, Duration.ofMillis(500)); i++) {
      assertTrue(i < 240, () -> "timed out waiting for " + what + network);
      network.submit(i % 2);
    }
  }

  /** Drops the payloads and shares of the blocks so far that some peers send to a member. */
  private static void withhold(QuietNetwork network, int member, IntPredicate peers) {
    var codec = new WireCodec(WireLimits.of(network.genesis, network.crypto));
    long view = network.node(0).status().decidedView().value();
    network.net.tap =
        (from, to, frame) ->
            to == member && peers.test(from) && viewOfAnswer(codec, frame) <= view
                ? Optional.empty()
                : Optional.of(frame);
  }

  private static long viewOfAnswer(WireCodec codec, ByteBuffer frame) {
    try {
      Bytes bytes = Bytes.wrap(frame);
      Message message = EpochChangeMessageCodec.holdsOne(bytes) ? null : codec.decode(bytes);
      if (message instanceof BlockResponse response && !response.payload().isEmpty()) {
        return response.block().view().value();
      }
      return message instanceof VidShare share ? share.view().value() : Long.MAX_VALUE;
    } catch (DecodeException e) {
      throw new AssertionError(e);
    }
  }

  private static List<Long> withoutShare(QuietNetwork network, int member, List<Long> heights) {
    return heights.stream()
        .filter(height -> network.node(member).share(new BlockHeight(height)).isEmpty())
        .toList();
  }

  private static NodeReadiness readiness(QuietNetwork network, int member) {
    return network.node(member).readiness();
  }

  private static boolean isReady(QuietNetwork network, int member) {
    return readiness(network, member).isReady();
  }

  private static boolean isRetrieving(QuietNetwork network, int member) {
    return readiness(network, member).reason() == NodeReadiness.Reason.RETRIEVING;
  }
}
