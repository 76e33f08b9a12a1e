package io.hotshot4j.ethereum.internal.l1;

import io.hotshot4j.ethereum.internal.http.Rpc;
import io.hotshot4j.ethereum.internal.http.RpcException;
import io.hotshot4j.support.internal.text.FailureText;
import io.hotshot4j.support.internal.thread.RepeatingTaskThread;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongConsumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Polls the HotShot height up to which a contract is written in L1's finalized block, at a fixed
 * interval or whenever that block changes. The height never decreases, so a provider that fails or
 * lags does no harm. Providers are trusted not to overstate it. Thread-safe.
 */
public final class FinalityPoller implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(FinalityPoller.class);

  /**
   * The delay before the contract is read a second time after L1's finalized block has changed, in
   * case the first read reached a lagging server.
   */
  private static final Duration SECOND_READ = Duration.ofSeconds(15);

  private static final Duration LONGEST_PAUSE = Duration.ofMinutes(10);

  /** Reads the HotShot height up to which one kind of contract is written in finalized L1 state. */
  @FunctionalInterface
  public interface Reader {
    /**
     * Reads the HotShot height up to which the contract is written in L1's finalized block, and
     * passes it to {@code found}. Heights below {@code known}, the highest so far, are ignored.
     */
    void read(Rpc provider, long known, LongConsumer found)
        throws IOException, InterruptedException;
  }

  private final L1Client l1;
  private final Reader reader;
  private final RepeatingTaskThread worker;
  private final AtomicLong finalizedUntil = new AtomicLong();
  private volatile Optional<L1Fault> fault = Optional.empty();
  private long finalizedBlock = -1;
  private long dueNanos;
  private int turn;

  /**
   * Creates a poller, which never closes {@code l1}. Without an interval, it polls when L1's
   * finalized block changes.
   */
  public FinalityPoller(L1Client l1, Optional<Duration> interval, Reader reader) {
    this.l1 = l1;
    this.reader = reader;
    this.worker =
        new RepeatingTaskThread(
            l1.scheduler(),
            "hotshot-l1-finality",
            () -> {
              if (interval.isPresent() || isDue()) {
                poll();
              }
              return interval.orElse(fault.isPresent() ? l1.pace() : L1Client.FASTEST_PACE);
            },
            defect -> {
              LOG.error(
                  "reading L1 finality failed; polling continues. Please report this bug"
                      + " with the stack trace",
                  defect);
              fault = Optional.of(L1Fault.of(defect));
              return interval.orElse(l1.pace());
            });
  }

  /** Starts the thread, and returns this poller. */
  public FinalityPoller start() {
    worker.start();
    return this;
  }

  /**
   * Returns the HotShot height below which all blocks have reached the contract in a finalized L1
   * block; 0 if unknown.
   */
  public long finalizedUntil() {
    return finalizedUntil.get();
  }

  /** Returns why the last poll failed with every provider, or an empty string if it did not. */
  public String problem() {
    return fault.map(L1Fault::getMessage).orElse("");
  }

  /** Returns the failure of the last poll, or empty if it succeeded. */
  public Optional<L1Fault> fault() {
    return fault;
  }

  private boolean isDue() {
    long before = finalizedBlock;
    try {
      finalizedBlock = l1.finalized();
    } catch (IOException e) {
      fail(e);
      return false;
    }
    long now = l1.scheduler().nanoTime();
    if (finalizedBlock == before && fault.isEmpty() && now - dueNanos < 0) {
      return false;
    }
    dueNanos = now + (finalizedBlock == before ? LONGEST_PAUSE : SECOND_READ).toNanos();
    return true;
  }

  /**
   * Reads the contract's finalized height once, trying providers until one answers. Each poll
   * starts with a different provider, because one may lag.
   */
  public void poll() {
    l1.prefer(turn);
    turn = (turn + 1) % l1.providers().size();
    try {
      l1.fromOne(this::read);
      fault = Optional.empty();
    } catch (IOException e) {
      fail(e);
    } finally {
      l1.endPreference();
    }
  }

  private long read(Rpc provider) throws IOException {
    try {
      reader.read(
          provider,
          finalizedUntil.get(),
          height -> finalizedUntil.accumulateAndGet(height, Math::max));
      return finalizedUntil.get();
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException();
    } catch (RpcException | Contract.Refused e) {
      throw e; // Their messages already name the provider.
    } catch (IOException e) {
      throw new L1Fault(L1Fault.of(e).kind(), provider + ": " + FailureText.text(e));
    }
  }

  private void fail(IOException failure) {
    if (!worker.isClosed()) {
      String now = "cannot read the finalized L1 block: " + FailureText.text(failure);
      if (!FailureText.isSame(now, problem())) {
        LOG.warn(
            "{}. The rollup's finalized block does not advance meanwhile; check that the"
                + " provider ({}) is reachable and has finished syncing",
            now,
            L1AdviceNames.L1_PROVIDER);
      }
      fault = Optional.of(new L1Fault(L1Fault.of(failure).kind(), now));
    }
  }

  @Override
  public void close() {
    worker.close();
  }
}
