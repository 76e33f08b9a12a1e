package io.hotshot4j.core;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.core.internal.SlowLinkTransitTime;
import io.hotshot4j.core.message.RangeRequest;
import io.hotshot4j.transport.PeerId;
import java.util.List;
import org.junit.jupiter.api.Test;

class ResponseTimeEstimatorTest {
  private static final long SECOND = 1_000_000_000L;
  private static final int LARGE = 2_000_000;

  private final List<PeerId> peers =
      new Fixture(1, 1, 1, 1)
          .genesis.committee().members().stream().map(member -> member.key().toPeerId()).toList();
  private final ResponseTimeEstimator times = new ResponseTimeEstimator(_ -> 1, () -> 2);
  private final RangeRequest request = new RangeRequest(new BlockHeight(1));
  private long now;

  private void ask(int peer, int secondsUntilNext) {
    times.onRequest(peers.get(peer), request, now);
    now += secondsUntilNext * SECOND;
  }

  private void exchange(int peer, int seconds, int bytes) {
    ask(peer, seconds);
    times.onAnswer(peers.get(peer), request, bytes, now);
  }

  @Test
  void faultyMembersAloneCannotLengthenTheWait() {
    exchange(0, 5, LARGE);
    exchange(0, 5, LARGE);
    assertEquals(0, times.waitNanos(now));
  }

  @Test
  void theFastestSupplierDeterminesTheWait() {
    exchange(0, 9, LARGE);
    exchange(1, 10, LARGE);
    assertEquals(SlowLinkTransitTime.MAX_NANOS, times.waitNanos(now));
    exchange(2, 3, LARGE);
    assertEquals(6 * SECOND, times.waitNanos(now));
    exchange(0, 0, LARGE);
    assertEquals(0, times.waitNanos(now));
  }

  @Test
  void aShortAnswerDoesNotShowThatTheLinkIsFree() {
    exchange(0, 3, LARGE);
    exchange(1, 3, LARGE);
    exchange(1, 0, ResponseTimeEstimator.MIN_BYTES - 1);
    assertEquals(6 * SECOND, times.waitNanos(now));
  }

  @Test
  void answersThatWereLateForAnotherReasonThanTheirLengthDoNotCount() {
    exchange(0, 20, ResponseTimeEstimator.MIN_BYTES);
    exchange(1, 20, ResponseTimeEstimator.MIN_BYTES);
    assertEquals(0, times.waitNanos(now));
  }

  @Test
  void measurementsExpire() {
    exchange(0, 3, LARGE);
    exchange(1, 3, LARGE);
    assertEquals(0, times.waitNanos(now + ResponseTimeEstimator.MEMORY_NANOS));
  }

  @Test
  void aRepeatedRequestCountsFromTheFirstUnlessThatWasLostOrAnswered() {
    exchange(0, 7, LARGE);
    ask(1, 2);
    exchange(1, 1, LARGE);
    assertEquals(6 * SECOND, times.waitNanos(now));

    ask(1, 2);
    times.forget(peers.get(1));
    exchange(1, 1, LARGE);
    assertEquals(2 * SECOND, times.waitNanos(now));

    ask(1, 2);
    times.onEmptyRange(peers.get(1));
    exchange(1, 2, LARGE);
    assertEquals(4 * SECOND, times.waitNanos(now));
  }
}
