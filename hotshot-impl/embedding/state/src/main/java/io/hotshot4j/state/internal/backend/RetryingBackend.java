package io.hotshot4j.state.internal.backend;

import io.hotshot4j.api.storage.StateBackend;
import io.hotshot4j.api.types.Bytes;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.ToLongFunction;

/**
 * Wraps the backend from one start of a node's engine to its stop, and makes calls wait for the end
 * of an outage. If the backend comes back without the latest writes, the node is restarted, and
 * replays the lost blocks.
 */
public final class RetryingBackend implements StateBackend {
  private final Shared shared;
  private final BackendOutageRetrier.Waiter run;
  private final Runnable restart;

  /**
   * Held while reading or replacing the backend's head (the record that identifies its latest
   * state), so that such calls never overlap.
   */
  private final Lock headLock = new ReentrantLock();

  // Guarded by headLock.
  private boolean hasRead;
  private Optional<Bytes> known = Optional.empty();
  private Optional<Bytes> inDoubt = Optional.empty();

  private volatile StateBackend backend;
  private volatile boolean waits;
  private volatile boolean isObsolete;

  /**
   * The state that survives restarts of a node's engine, each of which creates a new {@code
   * RetryingBackend}.
   */
  public static final class Shared {
    private final StateBackend backend;
    private final BackendOutageRetrier outage;
    private final ToLongFunction<Bytes> revision;

    /**
     * The highest revision (count of writes) of the backend that this node has found at a start or
     * may have written. A higher one reveals another writer.
     */
    private final AtomicLong reached = new AtomicLong();

    private volatile boolean hasOpened;

    /**
     * Wraps a node's backend.
     *
     * @param revision returns the number of writes that have led to a head (the record that
     *     identifies the backend's latest state)
     */
    public Shared(
        StateBackend backend, BackendOutageRetrier outage, ToLongFunction<Bytes> revision) {
      this.backend = backend;
      this.outage = outage;
      this.revision = revision;
    }
  }

  /**
   * Creates the wrapper for one start of the node's engine.
   *
   * @param restart restarts the engine, without blocking
   */
  public RetryingBackend(Shared shared, BackendOutageRetrier.Waiter run, Runnable restart) {
    this.shared = shared;
    this.run = run;
    this.restart = restart;
    this.backend = shared.backend;
    if (shared.hasOpened) {
      onOpened();
    }
  }

  /**
   * Marks the backend as opened, after which calls wait for the end of an outage. Before that, a
   * failing backend fails the node's start.
   */
  public void onOpened() {
    shared.hasOpened = true;
    // Turn off JdbcBackend's own retries, which would hide the outage from the node's readiness.
    backend = shared.backend instanceof JdbcBackend jdbc ? jdbc.withoutRetries() : shared.backend;
    waits = true;
  }

  @Override
  public Optional<Bytes> head() throws IOException {
    return call(() ->
        withHead(() -> {
          Optional<Bytes> found = backend.head();
          if (!hasRead) {
            hasRead = true;
            known = found;
            reach(found);
            if (!shared.hasOpened && found.isPresent()) {
              // Tolerate one write beyond the state just found: the last write of the node
              // that used this backend before may still complete after its close().
              shared.reached.accumulateAndGet(revision(found) + 1, Math::max);
            }
          }
          return found;
        }));
  }

  @Override
  public Map<Long, Bytes> read(List<Long> ids) throws IOException {
    return call(() -> {
      Map<Long, Bytes> found;
      try {
        found = backend.read(ids);
      } catch (IOException e) {
        if (run.timeoutNanos() > 0) {
          checkHead(); // The tables may be gone.
        }
        throw e;
      }
      if (found.size() < ids.size() && found.size() < Set.copyOf(ids).size()) {
        // Check whether the backend has lost recent writes, as in a failover. Only if it has
        // not does a missing record mean damage.
        checkHead();
      }
      return found;
    });
  }

  /**
   * Throws if the backend's head (the record that identifies its latest state) is not the expected
   * one. Does nothing before the backend is opened, or once the engine is stopping, because a
   * restarted engine may then change the head.
   */
  private void checkHead() throws IOException {
    if (waits && !run.isOver()) {
      requireOwnHead();
    }
  }

  @Override
  public void write(Update update) throws IOException {
    call(() -> withHead(() -> attempt(update, false)));
  }

  @Override
  public boolean writeDurably(Update update) throws IOException {
    return call(() -> withHead(() -> attempt(update, true)));
  }

  /**
   * Writes an update, unless an earlier attempt has done so, and returns whether it is known to be
   * durable. Returns false if the backend's response was lost.
   */
  private boolean attempt(Update update, boolean syncs) throws IOException {
    Optional<Bytes> next = Optional.of(update.head());
    boolean isDurable = false;
    if (!inDoubt.equals(next) || !requireOwnHead().equals(next)) {
      try {
        if (syncs) {
          isDurable = backend.writeDurably(update);
        } else {
          backend.write(update);
        }
      } catch (IOException e) {
        if (!(e instanceof HeadConflictException)) {
          inDoubt = next;
          reach(next);
        }
        if (!waits || !requireOwnHead().equals(next)) {
          throw e;
        }
      }
    }
    known = next;
    inDoubt = Optional.empty();
    reach(next);
    return isDurable;
  }

  private void reach(Optional<Bytes> head) {
    shared.reached.accumulateAndGet(revision(head), Math::max);
  }

  private long revision(Optional<Bytes> head) {
    return head.isPresent() ? shared.revision.applyAsLong(head.get()) : 0;
  }

  /**
   * Returns the backend's head (the record that identifies its latest state) if it is the one that
   * this instance last saw or has just tried to write. Otherwise throws, and restarts the node if
   * the backend has lost updates.
   */
  private Optional<Bytes> requireOwnHead() throws IOException {
    return withHead(() -> {
      Optional<Bytes> found = backend.head();
      if (found.equals(known) || found.isPresent() && found.equals(inDoubt)) {
        return found;
      }
      // A revision beyond this node's last write means another writer, so fail permanently. A
      // standby database that catches up also moves forward, but never that far.
      if (revision(found) > shared.reached.get()) {
        throw new NonRetryableException(
            "its head is not the one that this node last saw, nor an earlier one. If another node"
                + " uses these tables, give each its own database or table prefix");
      }
      if (waits && !isObsolete && !run.isOver()) {
        isObsolete = true;
        restart.run();
      }
      throw obsolete();
    });
  }

  private static IOException obsolete() {
    return new IOException("it has lost updates, as in a failover; the node replays their blocks");
  }

  private <T> T withHead(BackendOutageRetrier.Attempt<T> attempt) throws IOException {
    try {
      if (!headLock.tryLock()) {
        if (run.timeoutNanos() == 0) {
          throw new IOException("the node is writing to it");
        }
        headLock.lockInterruptibly();
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("interrupted while waiting for the backend");
    }
    try {
      return attempt.run();
    } finally {
      headLock.unlock();
    }
  }

  private <T> T call(BackendOutageRetrier.Attempt<T> attempt) throws IOException {
    if (!waits) {
      return attempt.run();
    }
    return shared.outage.outlast(
        backend,
        run,
        () -> {
          if (isObsolete) {
            throw obsolete();
          }
          return attempt.run();
        });
  }

  @Override
  public String toString() {
    return backend.toString();
  }
}
