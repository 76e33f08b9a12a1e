package io.hotshot4j.runtime.internal.range;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Leaf;
import io.hotshot4j.core.message.RangeRequest;
import io.hotshot4j.core.message.RangeResponse;
import io.hotshot4j.runtime.internal.wire.Samples;
import io.hotshot4j.transport.PeerId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** Who gets the answers of one supplier that has decided 1,000 blocks. */
class RangeFetcherTest {
  private static final long SECOND = 1_000_000_000L;
  private static final PeerId PEER = PeerId.of(new byte[] {1});
  private static final BlockHeight DECIDED = new BlockHeight(1_000);

  private final List<Long> asked = new ArrayList<>();
  private long now;
  private final RangeFetcher fetcher =
      new RangeFetcher(
          (_, request) -> asked.add(request.from().value()),
          (_, range) -> Optional.of(range),
          _ -> true,
          () -> 1 << 20,
          () -> now);
  private final RangeFetchSession search =
      new RangeFetchSession(fetcher, () -> List.of(PEER), false, () -> {});

  private void want(long... heights) {
    LongStream.of(heights).forEach(from -> search.want(from, from + 1, SECOND));
    search.send();
  }

  private void askForReplica(long from) {
    fetcher.askForReplica(PEER, new RangeRequest(new BlockHeight(from)));
  }

  /** Returns the first heights of the ranges that the search gets. */
  private List<Long> poll() {
    List<Long> heights =
        search.takeAnswers().stream().map(it -> BlockProofDeriver.first(it.range())).toList();
    search.send();
    return heights;
  }

  /** Returns whether the answer is for the replica. */
  private boolean supply(long height, int bytes) {
    Leaf like = Samples.BLOCK.leaf();
    var leaf =
        new Leaf(like.view(), like.epoch(), new BlockHeight(height), like.parent(), like.header());
    var entry = new RangeResponse.Entry(new Block(leaf, Samples.BLOCK.header()), Bytes.EMPTY);
    return fetcher.onAnswer(
        PEER, new RangeResponse(DECIDED, List.of(entry), Optional.empty()), bytes);
  }

  private boolean deny() {
    return fetcher.onAnswer(PEER, new RangeResponse(DECIDED, List.of(), Optional.empty()), 10);
  }

  /** One that is slow may have been asked for another range before the first one comes. */
  @Test
  void eachRequestOfTheReplicaAdmitsOneAnswerHoweverLate() {
    assertFalse(fetcher.awaits(PEER));
    askForReplica(5);
    askForReplica(6);
    now = 3_600 * SECOND;
    assertTrue(supply(5, 100));
    assertTrue(deny());
    assertFalse(supply(5, 100));
    assertFalse(deny());
  }

  @Test
  void anUnrequestedRangeEndsTheOldRequestsToItsSender() {
    askForReplica(5);
    assertFalse(supply(6, 100));
    assertTrue(fetcher.awaits(PEER));
    now = 60 * SECOND;
    assertFalse(supply(6, 100));
    assertFalse(fetcher.awaits(PEER));
  }

  @Test
  void anAnswerGoesToOneRequester() {
    askForReplica(5);
    want(5);
    assertFalse(supply(5, 100));
    assertFalse(supply(7, 100));
    assertEquals(List.of(5L), poll());
    assertTrue(supply(5, 100));
  }

  @Test
  void anEmptyAnswerDeniesTheRequestThatIsLeft() {
    want(100, 200);
    deny();
    poll();
    assertTrue(search.mayHave(PEER, 100));
    supply(200, 100);
    assertEquals(List.of(200L), poll());
    assertTrue(search.isExhausted(100));
    assertTrue(search.mayHave(PEER, 101));
  }

  @Test
  void ambiguousAnswersAreAskedAgainSingly() {
    askForReplica(900);
    want(100, 200);
    asked.clear();
    LongStream.range(0, 3).forEach(_ -> assertFalse(deny()));
    poll();
    assertEquals(List.of(900L), asked);
    assertTrue(deny());
    poll();
    assertEquals(List.of(900L, 200L), asked);
    assertTrue(search.mayHave(PEER, 100));
    deny();
    poll();
    assertTrue(search.isExhausted(100) && search.isExhausted(200));
  }

  @Test
  void aPollAboveTheChainIsNoDenialOfOldBlocks() {
    want(100);
    askForReplica(1_001);
    assertTrue(deny());
    poll();
    assertTrue(search.mayHave(PEER, 100));
  }

  @Test
  void theAnswersToACancelledOrRepeatedRequestDenyNoOther() {
    want(100);
    now = SECOND;
    poll();
    assertEquals(List.of(100L, 100L), asked);
    search.cancel(100);
    deny();
    want(200);
    deny();
    now = 4 * SECOND;
    poll();
    assertEquals(List.of(100L, 100L, 200L), asked);
    assertTrue(search.mayHave(PEER, 200));
  }

  @Test
  void aSilentSupplierTimesOut() {
    want(100);
    for (; now < 18 * SECOND; now += RangeFetchSession.TICK_NANOS) {
      poll();
      assertFalse(search.isExhausted(100));
    }
    now += SECOND;
    poll();
    assertTrue(search.isExhausted(100));
    assertEquals(5, asked.size());
  }

  @Test
  void answersThatWaitForTheirSearchTakeBoundedMemory() {
    want(1, 2, 3);
    LongStream.of(1, 2, 3).forEach(height -> supply(height, (int) RangeFetcher.MAX_HELD_BYTES / 2));
    assertEquals(List.of(1L, 2L), poll());
    supply(3, (int) RangeFetcher.MAX_HELD_BYTES / 2);
    assertEquals(List.of(3L), poll());
  }
}
