package io.hotshot4j.runtime.internal.blocksearch;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Leaf;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.core.message.RangeResponse;
import io.hotshot4j.runtime.internal.range.RangeFetchSession;
import io.hotshot4j.runtime.internal.range.RangeFetcher;
import io.hotshot4j.runtime.internal.snapshot.SourcePeers;
import io.hotshot4j.runtime.internal.wire.Samples;
import io.hotshot4j.transport.PeerId;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Which of 99 other members are asked for an unreadable block, and when. */
class BlockSearchTest {
  private static final long SECOND = 1_000_000_000L;
  private static final BlockHeight HEIGHT = new BlockHeight(7);

  private final List<PeerId> members =
      IntStream.range(0, 99).mapToObj(i -> new PublicKey(Bytes.ofUtf8("" + i)).toPeerId()).toList();
  private final Set<PeerId> absent = new HashSet<>();
  private final List<PeerId> asked = new ArrayList<>();
  private long now;
  private final RangeFetcher fetcher =
      new RangeFetcher(
          (to, _) -> asked.add(to),
          (_, _) -> Optional.empty(),
          peer -> !absent.contains(peer),
          () -> 1 << 20,
          () -> now);
  private final BlockSearch search =
      new BlockSearch(fetcher, this::sources, HEIGHT, true, 0, () -> {});

  private SourcePeers sources() {
    Map<PeerId, Long> stakes = new LinkedHashMap<>();
    members.forEach(member -> stakes.put(member, 1L));
    return new SourcePeers(stakes, 34);
  }

  /** Polls until a member has been asked, and returns the time. */
  private long pollUntil(int member) {
    for (search.poll(now); !asked.contains(members.get(member)); search.poll(now)) {
      now += RangeFetchSession.TICK_NANOS;
    }
    return now;
  }

  private void deny(List<PeerId> suppliers, long decided) {
    var empty = new RangeResponse(new BlockHeight(decided), List.of(), Optional.empty());
    suppliers.forEach(member -> fetcher.onAnswer(member, empty, 10));
    search.poll(now);
  }

  @Test
  void everyMemberIsAskedWithinSixteenSeconds() {
    assertTrue(pollUntil(98) <= 16 * SECOND);
    assertTrue(asked.containsAll(members));
  }

  @Test
  void aFaultyThirdIsPassedWithinEightSeconds() {
    assertTrue(pollUntil(33) <= 8 * SECOND);
  }

  @Test
  void aMemberThatHasSentAnInvalidRangeIsNotAskedAgain() {
    search.poll(0);
    PeerId liar = asked.getFirst();
    Leaf like = Samples.BLOCK.leaf();
    var leaf = new Leaf(like.view(), like.epoch(), HEIGHT, like.parent(), like.header());
    var entry = new RangeResponse.Entry(new Block(leaf, Samples.BLOCK.header()), Bytes.EMPTY);
    fetcher.onAnswer(liar, new RangeResponse(HEIGHT, List.of(entry), Optional.empty()), 10);
    while (now < 60 * SECOND) {
      assertEquals(List.of(), search.poll(now));
      now += RangeFetchSession.TICK_NANOS;
    }
    assertEquals(1, Collections.frequency(asked, liar));
    search.restart();
    asked.clear();
    assertTrue(pollUntil(0) <= 76 * SECOND);
  }

  @Test
  void absentMembersAreAskedLast() {
    absent.addAll(members.subList(0, 98));
    search.poll(0);
    assertEquals(members.get(98), asked.getFirst());
    assertEquals(2, asked.size());
  }

  /** A faulty member that supplies each block just in time does not stay the one that is asked. */
  @Test
  void membersThatHaveTakenTimeGiveWayToOthers() {
    search.poll(0);
    now = SECOND / 4;
    new BlockSearch(fetcher, this::sources, HEIGHT.next(), true, now, () -> {}).poll(now);
    assertEquals(members.subList(0, 4), asked);
  }

  @Test
  void onlyAnHonestMemberThatLacksTheBlockHastensASnapshot() {
    pollUntil(40);
    for (int repeat = 0; repeat < 2; repeat++) {
      deny(members.subList(0, 33), 7);
    }
    deny(members.subList(33, 34), 6);
    assertFalse(search.isSnapshotDue(now), "one that has not decided the block does not count");
    deny(members.subList(34, 35), 7);
    assertTrue(search.isSnapshotDue(now));
    assertFalse(search.isSnapshotDue(now + SECOND));
    assertTrue(search.isSnapshotDue(now + 10 * SECOND));
  }

  @Test
  void silenceLeadsToASnapshotAndThenToAnErrorWithARemedy() {
    assertFalse(search.isSnapshotDue(29 * SECOND));
    assertTrue(search.isSnapshotDue(30 * SECOND));
    assertFalse(search.isOverdue(59 * SECOND));
    assertTrue(search.isOverdue(60 * SECOND));
    assertTrue(search.isSnapshotDue(60 * SECOND));
    assertFalse(search.isSnapshotDue(600 * SECOND));
    String message = String.valueOf(search.failure(new IOException("bad sector")).getMessage());
    assertTrue(message.matches(".*height 7.*bad sector.*start the node again.*"), message);
  }

  @Test
  void onlyABlockThatEveryMemberHasPrunedIsAReasonToGiveUpTheStorage() {
    Throwable why = new IOException("too many open files");
    pollUntil(98);
    deny(members.subList(1, 99), 7);
    assertFalse(search.failure(why).toString().contains("empty storage"));
    deny(members.subList(0, 1), 7);
    assertTrue(search.failure(why).toString().contains("empty storage"));
  }
}
