package io.hotshot4j.runtime.internal.repair;

import io.hotshot4j.api.types.BlockHeight;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.BiFunction;
import java.util.function.LongSupplier;

/**
 * Repairs the old blocks that a reader has found damaged. Clients and peers choose what is read, so
 * the number of repairs is limited. A report beyond the limit is dropped, and the next read repeats
 * it. Thread-safe.
 */
public final class DamagedBlockRepairer {
  static final int AT_ONCE = 4;

  /**
   * The maximum number of tracked heights: those awaiting repair, being repaired, or in the pause
   * after an attempt.
   */
  static final int MAX_KNOWN = 256;

  /** How long further reports that a block is damaged are ignored after an attempt to repair it. */
  static final long REST_NANOS = 30_000_000_000L;

  private final BiFunction<BlockHeight, Throwable, CompletionStage<?>> repair;
  private final LongSupplier nanoTime;
  private final Executor executor;

  // Guarded by this.
  private final Map<BlockHeight, Long> knownUntil = new HashMap<>();
  private final Queue<Runnable> waiting = new ArrayDeque<>();
  private int running;

  /** Starts each repair on the executor, which must not block. */
  public DamagedBlockRepairer(
      BiFunction<BlockHeight, Throwable, CompletionStage<?>> repair,
      LongSupplier nanoTime,
      Executor executor) {
    this.repair = repair;
    this.nanoTime = nanoTime;
    this.executor = executor;
  }

  /** Reports a failed read. */
  public synchronized void report(BlockHeight height, Throwable why) {
    long now = nanoTime.getAsLong();
    knownUntil.values().removeIf(until -> now >= until);
    if (knownUntil.size() < MAX_KNOWN && knownUntil.putIfAbsent(height, Long.MAX_VALUE) == null) {
      waiting.add(() -> repair.apply(height, why).whenComplete((_, _) -> ended(height)));
      startNext();
    }
  }

  private synchronized void ended(BlockHeight height) {
    knownUntil.put(height, nanoTime.getAsLong() + REST_NANOS);
    running--;
    startNext();
  }

  private void startNext() {
    if (running < AT_ONCE && !waiting.isEmpty()) {
      running++;
      executor.execute(waiting.remove());
    }
  }
}
