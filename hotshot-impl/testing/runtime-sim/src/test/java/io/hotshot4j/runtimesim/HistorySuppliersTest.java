package io.hotshot4j.runtimesim;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.app.DecidedBlock;
import io.hotshot4j.api.crypto.Epochs;
import io.hotshot4j.api.types.Availability;
import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.BlockHeader;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CommitProof;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Leaf;
import io.hotshot4j.api.types.Member;
import io.hotshot4j.api.types.Membership;
import io.hotshot4j.api.types.QuorumCertificate;
import io.hotshot4j.api.types.Signature;
import io.hotshot4j.api.types.SignerSet;
import io.hotshot4j.api.types.Statement;
import io.hotshot4j.api.types.View;
import io.hotshot4j.core.message.RangeResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The blocks below a snapshot arrive although members are slow, faulty or pruning. */
@Tag("slow")
class HistorySuppliersTest extends HistoryFixture {
  @Test
  void theLowestBlockOfAnyMemberIsFound() {
    begin(20, 150, 20);
    startEmpty(NEW, LONG);
    awaitFill(NEW); // The members prune meanwhile.
    assertTrue(lowest(1) > 1 && lowest(1) < lowest(0));
    assertHoldsFrom(lowest(1));
  }

  @Test
  void anApplicationDoesNotWaitForTheFillOfADisconnectedMember() {
    begin(LONG, LONG, LONG);
    startEmpty(NEW, LONG);
    stallFill();
    network.kill(0);
    network.kill(1);
    assertFalse(network.runUntil(() -> isFilled(NEW), Duration.ofSeconds(4)));
    assertTrue(network.runUntil(() -> isFilled(NEW), Duration.ofSeconds(3)));
    network.start(0);
    network.require("the fill to continue", () -> !isFilled(NEW));
  }

  @Test
  void aLongOutageOfTheOwnLinkEndsNoFill() {
    begin(LONG, LONG, LONG);
    alter((_, range) -> ranges < 3 ? Optional.of(range) : Optional.empty());
    startEmpty(NEW, LONG);
    assertFalse(network.runUntil(() -> isFilled(NEW), Duration.ofMinutes(5)));
    alter((_, range) -> Optional.of(range));
    assertHoldsFrom(1);
  }

  @ParameterizedTest(name = "{0}")
  @ValueSource(strings = {"silent", "denies", "withholds", "forges"})
  void aFaultyMemberCausesNoLoss(String fault) {
    begin(LONG, LONG, 20);
    alter((from, range) -> from == 0 ? spoil(fault, range) : Optional.of(range));
    long began = network.millis();
    startEmpty(NEW, LONG);
    assertHoldsFrom(1);
    assertTrue(network.millis() - began < 60_000);
  }

  private static Optional<RangeResponse> spoil(String fault, RangeResponse range) {
    boolean isEmpty = range.blocks().isEmpty();
    List<RangeResponse.Entry> forged =
        range.blocks().stream()
            .map(it -> new RangeResponse.Entry(it.block(), Bytes.EMPTY))
            .toList();
    return switch (fault) {
      case "silent" -> Optional.empty();
      case "denies" -> Optional.of(new RangeResponse(range.decided(), List.of(), Optional.empty()));
      case "withholds" -> Optional.of(range).filter(_ -> isEmpty);
      default -> Optional.of(new RangeResponse(range.decided(), forged, range.proof()));
    };
  }

  @Test
  void theFillEndsIfItsOnlySupplierStops() {
    begin(LONG, 100, 100);
    alter((from, range) -> Optional.of(range).filter(_ -> from != 0 || ranges < 3));
    startEmpty(NEW, LONG);
    awaitFill(NEW);
    assertHoldsFrom(Math.min(lowest(1), lowest(2)));
    assertTrue(lowest(NEW) > 100);
  }

  @Test
  void aSupplierOfOneBlockAtATimeRarelyMakesTheMemberUnready() {
    network.genesis = network.genesis.withAvailability(new Availability(4));
    begin(LONG, 100, 100);
    var floor = new AtomicLong(100);
    alter((_, range) ->
        Optional.of(
            range.blocks().isEmpty() || first(range) >= floor.get()
                ? range
                : new RangeResponse(range.decided(), List.of(), Optional.empty())));
    startEmpty(NEW, LONG);
    awaitFill(NEW);
    int unready = unreadyPeriods(floor, 20);
    assertTrue(unready >= 2 && unready <= 4, unready + " times");
    assertTrue(lowest(NEW) < 90, "down to height " + lowest(NEW));
    network.kill(0);
    network.run(Duration.ofMinutes(2));
    network.start(0);
    network.require("the retry", () -> !isFilled(NEW));
    assertEquals(0, unreadyPeriods(floor, 5), "a reconnection must not shorten the pause");
    floor.set(1);
    network.run(Duration.ofMinutes(2));
    assertEquals(1, lowest(NEW));
  }

  /** Releases one more block each minute, and counts how often the member becomes unready. */
  private int unreadyPeriods(AtomicLong floor, int minutes) {
    int unready = 0;
    for (int minute = 0; minute < minutes; minute++) {
      underLoad(() -> readiness().isReady());
      lowest(NEW); // The first read of a block only starts the retrieval of its payload.
      network.run(Duration.ofMillis(100));
      floor.set(lowest(NEW) - 1);
      unready += network.runUntil(() -> !readiness().isReady(), Duration.ofMinutes(1)) ? 1 : 0;
    }
    return unready;
  }

  @Test
  void aReturningHolderIsAwaitedEvenIfEachRetryOutlastsAMinute() {
    begin(LONG, 100, 100);
    alter((from, range) -> Optional.of(range).filter(_ -> from != 0));
    startEmpty(NEW, LONG);
    awaitFill(NEW);
    var next = new AtomicLong();
    alter((from, range) -> {
      if (from == 0 || network.millis() < next.get()) {
        return Optional.empty();
      }
      next.set(network.millis() + 6_000);
      return Optional.of(range);
    });
    network.run(Duration.ofMinutes(2));
    network.kill(0);
    network.run(Duration.ofMinutes(5));
    network.start(0);
    assertTrue(network.runUntil(() -> !isFilled(NEW), Duration.ofSeconds(10)));
    alter((_, range) -> Optional.of(range));
    assertHoldsFrom(1);
  }

  @Test
  void aFillEndsAboveTheBlocksThatTheMembersPruneMeanwhile() {
    begin(240, 240, 240);
    long first = height - 240;
    alter((_, range) -> Optional.of(range).filter(it -> !isEarly(it, first + 100)));
    startEmpty(NEW, 240);
    for (int i = 0; !network.runUntil(() -> isFilled(NEW), Duration.ofMillis(100)); i++) {
      assertTrue(i < 2_000, "the fill has not ended");
      network.submit(0);
    }
    long snapshot = snapshotOf(NEW);
    assertTrue(lowest(NEW) > first + 64 && lowest(NEW) < snapshot);
    for (long at = network.node(0).status().decidedHeight().value() - 240; at < snapshot; at++) {
      assertTrue(network.node(NEW).decided(new BlockHeight(at)).isPresent(), "height " + at);
    }
  }

  /** Selects the ranges after the first two, until the members have pruned a height. */
  private boolean isEarly(RangeResponse range, long pruned) {
    return ranges >= 2
        && !range.blocks().isEmpty()
        && network.node(0).decided(new BlockHeight(pruned)).isPresent();
  }

  /** Member 0 alone has the first range, and takes 2 s for each. */
  @Test
  void aSlowMemberWithOlderBlocksDoesNotSupplyTheRest() {
    blocks = 1_000;
    begin(LONG, 850, 850);
    AtomicInteger slow = new AtomicInteger();
    Set<Long> asked = new HashSet<>();
    alter((from, range) -> {
      if (from != 0 || range.blocks().isEmpty() || first(range) >= height - 8) {
        return Optional.of(range);
      }
      boolean isRepeated = !asked.add(first(range));
      slow.addAndGet(isRepeated && first(range) > 600 && first(range) < 900 ? 1 : 0);
      return Optional.of(range).filter(_ -> isRepeated);
    });
    startEmpty(NEW, LONG);
    assertHoldsFrom(1);
    assertTrue(slow.get() <= 1, slow + " late ranges");
  }

  @Test
  void lateAnswersToRepeatedRequestsAreNoDenials() {
    begin(LONG, 20, 20);
    startEmpty(NEW, LONG);
    network.require("the restore", () -> !network.machine(NEW).ledger.blocks.isEmpty());
    network.net.setAddedLatencyNanos(1_800_000_000);
    assertHoldsFrom(1);
  }

  @ParameterizedTest(name = "{0}")
  @ValueSource(strings = {"forges", "shortens", "is silent"})
  void twoHonestMembersSupplyAnEndedEpochWhileTheThird(String fault) {
    begin(LONG, LONG, LONG);
    endEpoch();
    alter((from, range) ->
        from != 0 || range.blocks().isEmpty()
            ? Optional.of(range)
            : switch (fault) {
              case "forges" -> Optional.of(forge(range));
              case "shortens" -> Optional.of(cut(range, 1, first(range)));
              default -> Optional.empty();
            });
    startEmpty(NEW, LONG);
    assertHoldsFrom(1);
  }

  @Test
  void oneHonestMemberIsEnoughForAnEndedEpoch() {
    begin(LONG, LONG, 20);
    endEpoch();
    alter((from, range) -> Optional.of(from == 0 ? forge(range) : cut(range, 50, LONG)));
    startEmpty(NEW, LONG);
    assertHoldsFrom(50);
    assertEquals(50, lowest(NEW));
  }

  @Test
  void shortRangesOfVaryingLengthAreFetchedAboutOnce() {
    begin(LONG, LONG, LONG);
    alter((_, range) ->
        Optional.of(
            range.blocks().isEmpty() ? range : cut(range, 1, first(range) + 4 + first(range) % 3)));
    startEmpty(NEW, LONG);
    assertHoldsFrom(1);
    assertTrue(ranges < 2 * height / 6, ranges + " ranges");
  }

  @Test
  void eachBlockGetsItsOwnProofAlthoughAMemberSendsTheLongestOnes() {
    blocks = 700;
    begin(LONG, LONG, 20);
    List<Long> padded = new ArrayList<>();
    alter((from, range) -> {
      if (from != 0 || range.blocks().isEmpty() || first(range) > 370) {
        return Optional.of(range);
      }
      padded.add(network.millis());
      return Optional.of(pad(range));
    });
    startEmpty(NEW, LONG);
    assertHoldsFrom(1);
    var epochs = new Epochs(network.genesis, network.crypto);
    for (long at = 1; at <= snapshotOf(NEW); at++) {
      DecidedBlock stored = decided(NEW, at);
      assertTrue(stored.proof().fits(stored.block()), "height " + at);
      assertEquals(Optional.empty(), epochs.objectionTo(stored.proof()));
    }
    // Only the requests that were in flight before its first such answer have reached it.
    assertTrue(padded.getLast() - padded.getFirst() < 20, padded::toString);
  }

  /** Proves a range with the certificate of a much later block, which needs no keys. */
  private RangeResponse pad(RangeResponse range) {
    List<Leaf> path = new ArrayList<>();
    long at = first(range) + range.blocks().size() - 1;
    while (path.size() < CommitProof.MAX_PATH - 4) {
      path.add(decided(0, at++).block().leaf());
    }
    CommitProof top = decided(0, at).proof();
    path.addAll(top.path());
    var proof = new CommitProof(path, top.child(), top.childQc());
    return new RangeResponse(range.decided(), range.blocks(), Optional.of(proof));
  }

  private DecidedBlock decided(int node, long at) {
    return network.node(node).decided(new BlockHeight(at)).orElseThrow();
  }

  /** Returns the answer of a member whose log has only these heights. */
  private RangeResponse cut(RangeResponse range, long from, long to) {
    if (range.blocks().isEmpty() || first(range) < from) {
      return new RangeResponse(range.decided(), List.of(), Optional.empty());
    }
    int count = (int) (to - first(range) + 1);
    return count >= range.blocks().size()
        ? range
        : new RangeResponse(
            range.decided(),
            range.blocks().subList(0, count),
            Optional.of(Objects.requireNonNull(network.machine(0).ledger.proofs.get(to))));
  }

  /** Changes the stakes, and decides blocks until the snapshots are of the new epoch. */
  private void endEpoch() {
    network.start(NEW);
    network.name(
        Committee.of(IntStream.range(0, 4).mapToObj(i -> new Member(network.key(i), 2)).toList()));
    underLoad(() -> network.epoch(0) > 1);
    IntStream.range(0, 10).forEach(_ -> network.decide(0));
    network.kill(NEW);
    network.run(Duration.ofMinutes(2));
    height = network.node(0).status().decidedHeight().value();
  }

  /** Returns other blocks in place of those of the first epoch, certified by its keys. */
  private RangeResponse forge(RangeResponse range) {
    List<RangeResponse.Entry> forged = new ArrayList<>();
    Hash parent = Hash.ZERO;
    for (RangeResponse.Entry entry : range.blocks()) {
      Leaf real = entry.block().leaf();
      if (!real.epoch().equals(Epoch.FIRST) || entry.block().header().end().isPresent()) {
        break;
      }
      parent = forged.isEmpty() ? real.parent() : parent;
      BlockHeader header = entry.block().header().withStateCommitment(real.commitment());
      View view = real.view();
      var leaf = new Leaf(view, Epoch.FIRST, real.height(), parent, header.commitment());
      forged.add(new RangeResponse.Entry(new Block(leaf, header), entry.payload()));
      parent = leaf.commitment();
    }
    if (forged.isEmpty()) {
      return range;
    }
    Block last = forged.getLast().block();
    Leaf child =
        Block.extending(last.leaf(), last.view().next(), Epoch.FIRST, last.header()).leaf();
    var proof = new CommitProof(List.of(last.leaf()), child, certify(child));
    return new RangeResponse(range.decided(), forged, Optional.of(proof));
  }

  private QuorumCertificate certify(Leaf leaf) {
    Membership first = Membership.of(network.genesis);
    Statement vote = Statement.vote(first.domain(), leaf.epoch(), leaf.view(), leaf.commitment());
    TreeMap<Integer, Signature> votes = new TreeMap<>();
    for (int i = 0; i < 3; i++) {
      votes.put(i, network.crypto.sign(first.committee().member(i).key(), vote));
    }
    Bytes proof = network.crypto.assemble(first.committee(), vote, votes);
    return new QuorumCertificate(
        leaf.commitment(), leaf.view(), leaf.epoch(), SignerSet.of(0, 1, 2), proof);
  }
}
