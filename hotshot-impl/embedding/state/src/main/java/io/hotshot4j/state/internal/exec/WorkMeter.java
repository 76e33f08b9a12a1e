package io.hotshot4j.state.internal.exec;

import io.hotshot4j.state.machine.WorkLimits;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Counts the work of one call or hook (such as {@code beginBlock}) at a time. The amounts depend
 * only on the store operations that it makes and on their results.
 */
final class WorkMeter {
  static final WorkLimits UNLIMITED = WorkLimits.of(Long.MAX_VALUE, Long.MAX_VALUE);
  static final long CALL = 10;
  static final long WITHDRAWAL = 500;

  private static final long READ = 10;
  private static final int READ_BYTES_PER_UNIT = 256;
  private static final long WRITE = 50;
  private static final int WRITTEN_BYTES_PER_UNIT = 32;

  /** The units of work between two polls of {@code isAbandoned}. */
  private static final long ASK_AFTER = 500;

  private final BooleanSupplier isAbandoned;
  private long limit = Long.MAX_VALUE;
  private long used;
  private long readable = Long.MAX_VALUE;
  private long unasked;
  private @Nullable Stop stop;
  private boolean hasAbandoned;

  /**
   * Thrown to abort a call that has exceeded a limit or whose block is abandoned. It is an {@code
   * Error}, so that a state machine's {@code catch (Exception e)} does not continue its loop.
   */
  static final class Stop extends Error {
    private static final long serialVersionUID = 1L;

    private Stop(String message) {
      super(message);
    }

    @Override
    public String toString() {
      return String.valueOf(getMessage());
    }
  }

  WorkMeter(BooleanSupplier isAbandoned) {
    this.isAbandoned = isAbandoned;
  }

  void begin(long max) {
    limit = max;
    used = 0;
    stop = null;
  }

  long used() {
    return used;
  }

  /** Limits the bytes that a query reads, and so the memory that its answer can take. */
  void limitReads(long bytes) {
    readable = bytes;
  }

  void read(long bytes) {
    readable -= bytes;
    if (readable < 0) {
      stop = new Stop("it has read too many bytes; ask for less");
    }
    charge(READ + bytes / READ_BYTES_PER_UNIT);
  }

  void write(long bytes) {
    charge(WRITE + bytes / WRITTEN_BYTES_PER_UNIT);
  }

  void charge(long units) {
    requireNotStopped();
    long total = sum(used, units);
    used = Math.min(total, limit);
    unasked = sum(unasked, units);
    if (total > limit) {
      stop = new Stop("the limit of " + limit + " units of work is exceeded");
    } else if (unasked >= ASK_AFTER) {
      unasked = 0;
      hasAbandoned = isAbandoned.getAsBoolean();
      stop = hasAbandoned ? new Stop("this node has abandoned the block") : null;
    }
    requireNotStopped();
  }

  /**
   * Rethrows the {@code Stop} of the current call, if there is one, in case the state machine has
   * caught it.
   */
  void requireNotStopped() {
    if (stop != null) {
      throw stop;
    }
  }

  boolean hasAbandoned() {
    return hasAbandoned;
  }

  /** Adds two non-negative amounts, saturating at {@code Long.MAX_VALUE}. */
  static long sum(long one, long other) {
    return one + other < 0 ? Long.MAX_VALUE : one + other;
  }
}
