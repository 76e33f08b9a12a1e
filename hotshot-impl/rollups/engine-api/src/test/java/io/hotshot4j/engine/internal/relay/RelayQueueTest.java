package io.hotshot4j.engine.internal.relay;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Hash;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RelayQueueTest {
  private static final long SECOND = 1_000_000_000;
  private static final Bytes A = Bytes.ofHex("c10a");
  private static final Bytes B = Bytes.ofHex("c10b");

  /** Overflows during the tests, as System.nanoTime may. */
  private final AtomicLong nanos = new AtomicLong(Long.MAX_VALUE - SECOND);

  private final RelayQueue relayQueue = new RelayQueue(nanos::get, Duration.ofSeconds(1));

  static RawTransaction hashed(Bytes raw) {
    return new RawTransaction(RawTransactions.hash(raw), raw);
  }

  private List<Bytes> drain() {
    List<Bytes> sent = new ArrayList<>();
    while (!relayQueue.isEmpty()) {
      RawTransaction next = relayQueue.next().orElseThrow();
      sent.add(next.raw());
      relayQueue.onInClient(next.hash());
      relayQueue.remove(next.hash());
    }
    return sent;
  }

  @Test
  void aTransactionIsSentAgainOnlyAfterTwoPeriods() {
    List.of(B, A, B).forEach(raw -> relayQueue.add(hashed(raw)));
    assertEquals(List.of(B, A), drain());

    for (long step : List.of(0L, 2 * SECOND - 1)) {
      nanos.addAndGet(step);
      relayQueue.add(hashed(A));
      assertTrue(relayQueue.prefer(List.of(hashed(B))).isDone());
      assertEquals(List.of(), drain());
    }

    nanos.incrementAndGet();
    relayQueue.add(hashed(A));
    assertEquals(List.of(A), drain());
  }

  @Test
  void aFloodStopsAt16MiBAndDoesNotHoldUpTheBlocksOrForcedTransactions() {
    for (byte i = 0; i < 16; i++) {
      byte[] raw = new byte[(1 << 20) - 200];
      raw[0] = i;
      relayQueue.add(hashed(Bytes.wrap(raw)));
    }
    relayQueue.add(hashed(B));
    relayQueue.force(hashed(Bytes.ofHex("c10c")));
    relayQueue.prefer(List.of(hashed(A)));

    List<Bytes> sent = drain();

    assertEquals(0, sent.indexOf(A));
    assertEquals(18, sent.size());
    assertEquals(17, sent.indexOf(Bytes.ofHex("c10c")));
    relayQueue.add(hashed(B));
    assertEquals(List.of(B), drain());
  }

  @Test
  void theLatestBlocksTransactionsAreAwaitedToTheLast() {
    relayQueue.prefer(List.of(hashed(Bytes.ofHex("c0"))));
    CompletableFuture<Void> sent = relayQueue.prefer(List.of(hashed(A), hashed(B)));

    relayQueue.remove(RawTransactions.hash(A));
    assertFalse(sent.isDone());
    assertEquals(List.of(B), drain());
    assertTrue(sent.isDone());
  }

  @ParameterizedTest
  @CsvSource({"1, 60", "12, 120"})
  void aTransactionExpiresAfterAMinuteOrTenPeriodsEvenIfItIsSentAgain(int period, int lifetime) {
    RelayQueue timed = new RelayQueue(nanos::get, Duration.ofSeconds(period));
    assertFalse(timed.expire(Hash.ZERO));
    nanos.addAndGet(lifetime * SECOND - 1);
    timed.onInClient(Hash.ZERO);
    assertFalse(timed.expire(Hash.ZERO));

    nanos.incrementAndGet();

    assertTrue(timed.expire(Hash.ZERO));
    assertFalse(timed.knows(Hash.ZERO));
  }

  @Test
  void onlyTheLast100000HashesAreRemembered() {
    IntStream.rangeClosed(0, 100_000).forEach(i -> relayQueue.onInClient(hash(i)));

    assertFalse(relayQueue.knows(hash(0)));
    assertTrue(relayQueue.knows(hash(1)));
  }

  private static Hash hash(int number) {
    byte[] bytes = new byte[Hash.LENGTH];
    new Random(number).nextBytes(bytes);
    return Hash.of(bytes);
  }
}
