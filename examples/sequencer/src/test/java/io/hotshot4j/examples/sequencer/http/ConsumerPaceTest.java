package io.hotshot4j.examples.sequencer.http;

import static io.hotshot4j.query.SampleChain.transaction;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.client.HotShotClient;
import io.hotshot4j.client.NamespaceBlocks;
import io.hotshot4j.client.NamespaceStream;
import io.hotshot4j.light.NamespacedTransaction;
import io.hotshot4j.query.SampleChain;
import io.hotshot4j.query.internal.db.QueryDatabase;
import java.lang.management.ManagementFactory;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * A consumer catches up a chain of mostly foreign blocks, and then follows it. Prints how long that
 * takes with {@code -Dconsumer.blocks=10000}.
 */
@Timeout(180)
class ConsumerPaceTest {
  private static final int MEASURED = Integer.getInteger("consumer.blocks", 0);
  private static final int BLOCKS = MEASURED > 0 ? MEASURED : 300;
  private static final int OURS_EVERY = 100;
  private static final int FOREIGN = 10;
  private static final int FOLLOWED = 100;
  private static final long OURS = 7;

  private final SampleChain chain = new SampleChain();

  @Test
  @Tag("slow")
  void aConsumerGetsTheWholeChainAndThenEachBlock(@TempDir Path directory) throws Exception {
    try (QueryDatabase database = QueryDatabase.inDirectory(directory)) {
      database.bind(SampleChain.GENESIS);
      for (int height = 1; height <= BLOCKS; height++) {
        database.add(chain.next(transactions(height))).toCompletableFuture().join();
      }
      try (ApiServer server =
              ApiFixture.serve(database.reader(), new FakeGateway(SampleChain.GENESIS, true));
          HotShotClient client =
              HotShotClient.of(
                  SampleChain.GENESIS, List.of(URI.create("http://127.0.0.1:" + server.port())))) {
        for (int round = 1; round <= (MEASURED > 0 ? 3 : 1); round++) {
          catchUp(client, round);
        }
        follow(client, database);
      }
    }
  }

  private static void catchUp(HotShotClient client, int round) throws InterruptedException {
    long begin = System.nanoTime();
    int got = 0;
    int answers = 0;
    try (NamespaceStream stream = client.stream(OURS, 1)) {
      for (long next = 1; next <= BLOCKS; answers++) {
        NamespaceBlocks blocks = stream.next();
        next = blocks.until();
        got += blocks.transactions().size();
      }
    }
    assertEquals(BLOCKS / OURS_EVERY, got);
    print(
        "round %d: %d blocks in %d answers after %d ms",
        round, BLOCKS, answers, (System.nanoTime() - begin) / 1_000_000);
  }

  /** Each block is decided when the one before has arrived, and the consumer waits for it. */
  private void follow(HotShotClient client, QueryDatabase database) throws InterruptedException {
    long[] micros = new long[FOLLOWED];
    try (NamespaceStream stream = client.stream(OURS, BLOCKS + 1)) {
      assertEquals(Optional.empty(), stream.next(Duration.ZERO));
      for (int i = 0; i < FOLLOWED; i++) {
        while (database.waiting() == 0) {
          LockSupport.parkNanos(100_000);
        }
        Transaction ours = transaction(OURS, "followed " + i);
        var block = chain.next(ours);
        long begin = System.nanoTime();
        database.add(block);
        assertEquals(ours.hash(), stream.next().transactions().getFirst().hash());
        micros[i] = (System.nanoTime() - begin) / 1000;
      }
      Arrays.sort(micros);
      print(
          "a decided block arrives after %d us (median), %d us (most)",
          micros[FOLLOWED / 2], micros[FOLLOWED - 1]);
      if (MEASURED > 0) {
        idle(stream);
      }
    }
  }

  private static void idle(NamespaceStream stream) throws InterruptedException {
    var system =
        (com.sun.management.OperatingSystemMXBean) ManagementFactory.getOperatingSystemMXBean();
    long before = system.getProcessCpuTime();
    stream.next(Duration.ofSeconds(30));
    print(
        "an idle stream and its node take %d ms of processor time in 30 s",
        (system.getProcessCpuTime() - before) / 1_000_000);
  }

  private static void print(String format, Object... values) {
    if (MEASURED > 0) {
      System.out.println(format.formatted(values));
    }
  }

  private static Transaction[] transactions(int height) {
    return IntStream.range(0, FOREIGN)
        .mapToObj(i ->
            i == 0 && height % OURS_EVERY == 0
                ? transaction(OURS, "ours " + height)
                : new NamespacedTransaction(
                        i < FOREIGN / 2 ? OURS + i + 1 : 1000 + i,
                        Bytes.wrap(
                            Arrays.copyOf(
                                new byte[] {(byte) height, (byte) (height >> 8), (byte) i}, 200)))
                    .toTransaction())
        .toArray(Transaction[]::new);
  }
}
