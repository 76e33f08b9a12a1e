package io.hotshot4j.runtime;

import static io.hotshot4j.runtime.SnapshotLinks.CHUNK;
import static io.hotshot4j.runtime.SnapshotLinks.KIB;
import static io.hotshot4j.runtime.SnapshotLinks.MIB;
import static io.hotshot4j.runtime.SnapshotLinks.SECOND;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.runtime.SnapshotLinks.Member;
import io.hotshot4j.runtime.SnapshotLinks.Served;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * C-20: A snapshot arrives over long and slow links, and faulty members do not delay it for long.
 */
class SnapshotTransferTest {
  private static final int LENGTH = 6 * MIB + 7;

  private static void assertArrives(SnapshotLinks links, long height, double withinSeconds) {
    assertEquals(height, links.fetch(), links::toString);
    assertTrue(links.seconds() <= withinSeconds, links::toString);
  }

  /** A member queues 8 requests for an observer, and sends it 1 MiB per second. */
  @ParameterizedTest
  @CsvSource({
    "260, 65536, 64, 5",
    "2000, 65536, 64, 30",
    "260, 1024, 8, 65",
    "2000, 1024, 8, 75",
  })
  @Tag("slow")
  void aLargeSnapshotArrivesFromFarAway(int roundTripMillis, int kibs, int queue, int seconds) {
    SnapshotLinks links = new SnapshotLinks(roundTripMillis, 128 * MIB);
    Member member = links.member(links.snapshot(1, 60 * MIB));
    member.rate = _ -> (long) kibs * KIB;
    member.maxQueued = queue;
    assertArrives(links, 1, seconds);
  }

  @Test
  void requestsDoNotWaitForEachOther() {
    SnapshotLinks links = new SnapshotLinks(2_000, 128 * MIB);
    Member member = links.member(links.snapshot(1, LENGTH));
    assertArrives(links, 1, 13);
    assertEquals(LENGTH, member.sent);
  }

  @ParameterizedTest
  @ValueSource(ints = {32 * KIB, 256 * KIB})
  void aSlowLinkIsFilledButNotFlooded(int rate) {
    SnapshotLinks links = new SnapshotLinks(100, rate);
    Served snapshot = links.snapshot(1, LENGTH);
    for (int i = 0; i < 3; i++) {
      links.member(snapshot);
    }
    assertArrives(links, 1, 1.6 * LENGTH / rate);
    assertTrue(links.longestQueueNanos <= 10 * SECOND * CHUNK / rate, links::toString);
  }

  /** A member of release 2 serves 60 MiB for 180 s, whatever the downloader does. */
  @ParameterizedTest
  @ValueSource(ints = {260, 2_000})
  @Tag("slow")
  void trialsLeaveMostOfASlowLinkToTheMainDownload(int roundTripMillis) {
    SnapshotLinks links = new SnapshotLinks(roundTripMillis, 512 * KIB);
    for (int i = 0; i < 30; i++) {
      links.member(links.snapshot(1, 60 * MIB));
    }
    assertArrives(links, 1, 175);
  }

  @ParameterizedTest
  @Tag("slow")
  @ValueSource(ints = {2, 3, 10})
  void lostRequestsAreRepeated(int every) {
    SnapshotLinks links = new SnapshotLinks(50, 128 * MIB);
    links.member(links.snapshot(1, LENGTH)).loses = request -> request % every == 1;
    assertArrives(links, 1, 60);
  }

  @Test
  @Tag("slow")
  void aMemberThatMovesToANewerSnapshotIsFollowed() {
    SnapshotLinks links = new SnapshotLinks(100, MIB);
    Served older = links.snapshot(1, LENGTH);
    Served newer = links.snapshot(2, LENGTH + 1);
    links.member().serves = nanos -> Optional.of(nanos < 4 * SECOND ? older : newer);
    assertArrives(links, 2, 12);
  }

  @Test
  void aNewerOfferWithTheSameContentKeepsTheChunks() {
    SnapshotLinks links = new SnapshotLinks(100, MIB);
    Member member = links.member();
    member.serves = nanos -> Optional.of(links.snapshot(nanos < 4 * SECOND ? 1 : 2, LENGTH));
    assertArrives(links, 2, 7);
    assertEquals(LENGTH, member.sent);
  }

  @Test
  void aMemberThatKeepsChangingItsOfferIsLeft() {
    SnapshotLinks links = new SnapshotLinks(100, MIB);
    List<Served> all =
        Stream.of(1, 2, 3, 4, 5, 6).map(i -> links.snapshot(i, 2 * MIB + i)).toList();
    links.member().serves =
        nanos -> Optional.of(all.get((int) Math.min(5, nanos * 2 / (3 * SECOND))));
    assertEquals(0, links.fetch(), links::toString);
  }

  /** At 1 byte per second they are silent. */
  @ParameterizedTest
  @Tag("slow")
  @CsvSource({"1, 1, 12", "1, 102400, 12", "10, 1, 12", "10, 102400, 12"})
  void membersThatOfferTheHighestAndTrickleAreOvertaken(int faulty, int rate, int seconds) {
    SnapshotLinks links = new SnapshotLinks(100, 2 * MIB);
    for (int i = 0; i < faulty; i++) {
      links.member(links.snapshot(9, LENGTH)).rate = _ -> rate;
    }
    for (int i = 0; i < 2 * faulty; i++) {
      links.member(links.snapshot(5, LENGTH));
    }
    assertArrives(links, 5, seconds);
  }

  @Test
  void silentMembersGainNothingByOfferingFirst() {
    SnapshotLinks links = new SnapshotLinks(100, 2 * MIB);
    for (int i = 0; i < 30; i++) {
      links.member(links.snapshot(5, LENGTH)).rate = i < 10 ? _ -> 1 : _ -> 64 * MIB;
    }
    assertArrives(links, 5, 75);
  }

  /** The faulty members send just enough not to count as silent. */
  @Test
  void aTrialBetweenTwoTricklingMembersCostsAboutTwoMinutes() {
    SnapshotLinks links = new SnapshotLinks(100, 2 * MIB);
    for (int height : List.of(9, 7)) {
      Member faulty = links.member(links.snapshot(height, LENGTH));
      faulty.rate = _ -> 7_000;
      faulty.maxQueued = 1;
    }
    for (int i = 0; i < 4; i++) {
      links.member(links.snapshot(7, LENGTH)).loses = request -> request < 8;
    }
    assertArrives(links, 7, 140);
  }

  /** The only honest member is slow. The others are quick, but withhold their last chunks. */
  @Test
  void membersThatAreQuickOnlyAtFirstUndoProgressOnlyOnce() {
    SnapshotLinks links = new SnapshotLinks(100, 128 * MIB);
    Member honest = links.member(links.snapshot(5, LENGTH));
    honest.rate = _ -> 128 * KIB;
    for (int i = 0; i < 2; i++) {
      links.member(links.snapshot(5, LENGTH)).chunks = 20;
    }
    assertArrives(links, 5, 3.0 * LENGTH / (128 * KIB));
  }

  @Test
  void wrongContentCostsOneTransfer() {
    SnapshotLinks links = new SnapshotLinks(100, 4 * MIB);
    Member liar = links.member(links.snapshot(9, LENGTH).corrupted());
    links.member(links.snapshot(5, LENGTH));
    assertArrives(links, 5, 5);
    assertEquals(LENGTH, liar.sent);
  }

  @Test
  void aQuickMemberCannotWinWithAnOldSnapshot() {
    SnapshotLinks links = new SnapshotLinks(100, 128 * MIB);
    Member faulty = links.member(links.snapshot(1, KIB));
    for (int i = 0; i < 2; i++) {
      links.member(links.snapshot(5, LENGTH)).rate = _ -> 128 * KIB;
    }
    assertArrives(links, 5, 55);
    assertEquals(0, faulty.sent);
  }

  /** The honest members have no snapshot, so there is nobody to compare the offer with. */
  @ParameterizedTest
  @ValueSource(ints = {1, 16 * KIB})
  void aSingleSlowOfferDoesNotHoldUpTheStart(int rate) {
    SnapshotLinks links = new SnapshotLinks(100, 128 * MIB);
    links.member(links.snapshot(9, LENGTH)).rate = _ -> rate;
    links.member();
    links.member();
    assertArrives(links, 0, 65);
  }

  @Test
  void anOfferThatArrivesLateIsUsed() {
    SnapshotLinks links = new SnapshotLinks(100, 128 * MIB);
    links.member(links.snapshot(9, LENGTH)).rate = _ -> 1;
    links.member(links.snapshot(5, LENGTH)).loses = request -> request < 5;
    assertArrives(links, 5, 10);
  }
}
