package io.hotshot4j.query.internal.db;

import io.hotshot4j.api.app.DecidedBlock;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.query.PayloadLog;
import io.hotshot4j.query.SampleChain;
import java.lang.management.ManagementFactory;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Fills an embedded database as a sequencer does, and prints for each tenth the CPU time per
 * transaction, the time per block and the time per look-up. Making and hashing the transactions is
 * the engine's work and is not counted.
 *
 * <p>Arguments: an empty directory, the number of blocks, transactions per block, and their length.
 */
public final class StoreBenchmark {
  private final AtomicLong backgroundNanos = new AtomicLong();
  private final SampleChain chain = new SampleChain();
  private final Random random = new Random(1);
  private final int perBlock;
  private final int length;
  private long count;

  private StoreBenchmark(int perBlock, int length) {
    this.perBlock = perBlock;
    this.length = length;
  }

  /** Runs the benchmark. */
  public static void main(String[] arguments) {
    new StoreBenchmark(Integer.parseInt(arguments[2]), Integer.parseInt(arguments[3]))
        .run(Path.of(arguments[0]), Integer.parseInt(arguments[1]));
  }

  private static long cpuNanos() {
    return ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime();
  }

  private void inBackground(Runnable task) {
    FileIndex.Tuning.defaults()
        .background()
        .execute(() -> {
          task.run();
          backgroundNanos.addAndGet(cpuNanos());
        });
  }

  private void run(Path directory, int blocks) {
    FileIndex.Tuning tuning =
        new FileIndex.Tuning(FileIndex.Tuning.defaults().tableEntries(), this::inBackground);
    PayloadLog log = (_, _) -> Optional.empty();
    try (QueryDatabase database = QueryDatabase.inDirectory(directory, Optional.of(log), tuning)) {
      database.bind(SampleChain.GENESIS);
      for (int part = 0; part < 10; part++) {
        long writer = -database.housekeeping().onWriter(StoreBenchmark::cpuNanos);
        long[] times = new long[blocks / 10];
        Arrays.setAll(times, _ -> write(database));
        writer += database.housekeeping().onWriter(StoreBenchmark::cpuNanos);
        Arrays.sort(times);
        double micros = 1e3 * times.length * perBlock;
        System.out.printf(
            "%,d stored: writer %.2f us, background %.2f us; block p50 %.2f ms, p99 %.2f ms;"
                + " look-up %.2f us%n",
            count,
            writer / micros,
            backgroundNanos.getAndSet(0) / micros,
            times[times.length / 2] / 1e6,
            times[times.length * 99 / 100] / 1e6,
            lookUp(database) / 1e3);
      }
    }
  }

  private Transaction transaction(long number) {
    return Transaction.of(
        Bytes.wrap(ByteBuffer.allocate(length).putLong(1).putLong(number).array()));
  }

  private long write(QueryDatabase database) {
    Transaction[] transactions = new Transaction[perBlock];
    Arrays.setAll(transactions, _ -> transaction(count++));
    DecidedBlock block = chain.next(transactions);
    long start = System.nanoTime();
    database.add(block).toCompletableFuture().join();
    return System.nanoTime() - start;
  }

  private double lookUp(QueryDatabase database) {
    Hash[] hashes = new Hash[20_000];
    Arrays.setAll(hashes, _ -> transaction(random.nextLong(count)).hash());
    long start = cpuNanos();
    for (Hash hash : hashes) {
      database.reader().transaction(hash).orElseThrow();
    }
    return (cpuNanos() - start) / (double) hashes.length;
  }
}
