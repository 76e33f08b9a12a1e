package io.hotshot4j.ethereum.internal.l1;

import io.hotshot4j.support.internal.file.DurableFiles;
import io.hotshot4j.support.internal.text.FailureText;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Limits the gas that an account spends in 24 hours. Without a limit, anyone could drain it by
 * submitting free HotShot transactions that must then be posted to L1. Gas is counted per nonce,
 * because L1 mines at most one of a transaction's replacements and retries. Thread-safe.
 */
final class GasBudget {
  private static final Logger LOG = LoggerFactory.getLogger(GasBudget.class);
  private static final long DAY_NANOS = Duration.ofDays(1).toNanos();
  private static final long NANOS_PER_MILLI = 1_000_000;

  /** The size of one entry in the budget's file: nonce, time in Unix milliseconds, and gas. */
  private static final int ENTRY_BYTES = 3 * Long.BYTES;

  private record Storage(Path file, LongSupplier millisClock) {}

  private record Spent(long atNanos, long gas) {}

  private final long limit;
  private final LongSupplier nanoClock;
  private final Map<Long, Spent> byNonce = new HashMap<>();
  private @Nullable Storage storage;

  GasBudget(long limit, LongSupplier nanoClock) {
    this.limit = limit;
    this.nanoClock = nanoClock;
  }

  /**
   * Loads the spent gas that a file records, and saves every later change to it. A file that cannot
   * be read or written causes only a warning, because a bridge closes to deposits if posting to L1
   * stops.
   */
  synchronized void keepIn(Path file, LongSupplier millisClock) {
    storage = new Storage(file, millisClock);
    try {
      ByteBuffer entries =
          ByteBuffer.wrap(Files.exists(file) ? Files.readAllBytes(file) : new byte[0]);
      while (entries.hasRemaining()) {
        if (entries.remaining() < ENTRY_BYTES) {
          throw new IOException("it ends within an entry");
        }
        long nonce = entries.getLong();
        // After the clock was set back, an entry counts for at most another day.
        long ageMillis = Math.max(0, millisClock.getAsLong() - entries.getLong());
        long gas = entries.getLong();
        if (gas < 0 || gas > Integer.MAX_VALUE) {
          throw new IOException("an entry has " + gas + " gas");
        }
        if (ageMillis < DAY_NANOS / NANOS_PER_MILLI) {
          byNonce.put(nonce, new Spent(nanoClock.getAsLong() - ageMillis * NANOS_PER_MILLI, gas));
        }
      }
    } catch (IOException e) {
      warn(file, e);
    }
  }

  long limit() {
    return limit;
  }

  /**
   * Returns the gas spent in the last 24 hours. An unmined transaction counts with its gas limit.
   */
  synchronized long used() {
    long now = nanoClock.getAsLong();
    byNonce.values().removeIf(spent -> now - spent.atNanos() >= DAY_NANOS);
    return byNonce.values().stream().mapToLong(Spent::gas).sum();
  }

  /** Returns whether a transaction with this nonce and gas limit fits in the remaining budget. */
  synchronized boolean allows(long nonce, long gas) {
    long left = limit - used();
    return gas - counted(nonce) <= left;
  }

  /** Charges the gas limit of a transaction that may have reached L1 to the budget. */
  synchronized void sent(long nonce, long gas) {
    count(nonce, Math.max(gas, counted(nonce)));
  }

  /** Replaces what was counted for a nonce with the gas in its receipt. */
  synchronized void mined(long nonce, long gasUsed) {
    count(nonce, gasUsed);
  }

  private void count(long nonce, long gas) {
    byNonce.put(nonce, new Spent(nanoClock.getAsLong(), gas));
    if (storage != null) {
      save(storage);
    }
  }

  private void save(Storage to) {
    long nanos = nanoClock.getAsLong();
    long millis = to.millisClock().getAsLong();
    ByteBuffer entries = ByteBuffer.allocate(ENTRY_BYTES * byNonce.size());
    byNonce.forEach((nonce, spent) ->
        entries
            .putLong(nonce)
            .putLong(millis - (nanos - spent.atNanos()) / NANOS_PER_MILLI)
            .putLong(spent.gas()));
    // Clear the interrupt for the write: a closing writer must still record its last transaction.
    boolean isInterrupted = Thread.interrupted();
    try {
      DurableFiles.write(to.file(), entries.array());
    } catch (IOException e) {
      if (!Thread.currentThread().isInterrupted()) {
        warn(to.file(), e);
      }
    } finally {
      if (isInterrupted) {
        Thread.currentThread().interrupt();
      }
    }
  }

  private static void warn(Path file, IOException cause) {
    LOG.warn(
        "cannot keep the count of daily gas in {}: {}. The writer continues and replaces a"
            + " damaged file, but may spend the daily limit again after a restart; check the disk",
        file,
        FailureText.text(cause));
  }

  private long counted(long nonce) {
    Spent spent = byNonce.get(nonce);
    return spent == null ? 0 : spent.gas();
  }
}
