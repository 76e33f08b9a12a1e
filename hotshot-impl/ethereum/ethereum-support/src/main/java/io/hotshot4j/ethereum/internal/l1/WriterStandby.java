package io.hotshot4j.ethereum.internal.l1;

import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.BinaryOperator;
import java.util.function.Supplier;

/**
 * Keeps the writers of one contract from racing, without any message between them. The writer that
 * wrote last is active, and so is one that has seen nobody write. The others stand by, and send a
 * call only after it has been due for longer than an active writer needs.
 *
 * <p>A writer is <em>established</em> once it has written alone for 2 minutes or has taken over
 * twice. Because anyone can post a state, such a writer stays active despite a limited number of
 * states from others, which doubles with each takeover. The limit makes one of two established
 * writers yield.
 */
final class WriterStandby {
  private static final long MAX_BLOCK_SECONDS = 12;

  /**
   * The shortest wait of a standby writer, in L1 blocks. The active writer may have to finish two
   * transactions, and then send two more.
   */
  private static final int MIN_BLOCKS = 6;

  /**
   * The longest wait of a standby writer, in L1 blocks. Each wait has a random length, so that one
   * of several writers takes over first.
   */
  private static final int MAX_BLOCKS = 12;

  /** Extra waiting time for the active writer to collect signatures and poll for receipts. */
  private static final Duration MARGIN = Duration.ofSeconds(5);

  /**
   * Extra waiting time while another writer's call is in the pending block. Such a call is mined by
   * then, unless it was sent only to hold other writers back.
   */
  private static final Duration PENDING = Duration.ofSeconds(2 * MAX_BLOCK_SECONDS);

  /**
   * How long a writer must write alone to become established. Writers that start or take over
   * together have seen each other by then.
   */
  private static final Duration ALONE = Duration.ofMinutes(2);

  private static final int FIRST_TOLERANCE = 8;
  private static final int MAX_DOUBLINGS = 7;

  /** The kinds of call, which become due independently. */
  enum Duty {
    POST,
    CONFIRM
  }

  /** Identifies a wait. Waits are per provider, so that a dishonest one cannot end the others. */
  private record Key(Duty duty, int provider) {}

  private record Wait(long height, long sinceNanos, long nanos) {}

  private final L1Client l1;
  private final Supplier<Duration> interval;
  private final Map<Key, Wait> waits = new HashMap<>();

  /** The height that this writer claims. If the contract is above it, another has written last. */
  private long own;

  private boolean isStandby;
  private int provider;

  /** Whether this writer's last wait has expired. Reset once no confirmation is due. */
  private boolean hasTakenOver;

  /** When this writer's first call was mined since it was last on standby. */
  private OptionalLong aloneSinceNanos = OptionalLong.empty();

  private boolean isEstablished;
  private int takeovers;

  /** How many states of others this writer has ignored since its last takeover. */
  private int ignored;

  WriterStandby(L1Client l1, Supplier<Duration> interval) {
    this.l1 = l1;
    this.interval = interval;
  }

  boolean isStandby() {
    return isStandby;
  }

  /** Takes note of the contract's height, as the provider with an index reports it. */
  void onRead(int index, long written) {
    provider = index;
    if (written > own && isTolerant()) {
      ignored++;
      own = written;
    }
    isStandby = written > own;
    if (isStandby) {
      aloneSinceNanos = OptionalLong.empty();
    } else if (aloneSinceNanos.isPresent()) {
      isEstablished |= l1.scheduler().nanoTime() - aloneSinceNanos.getAsLong() >= ALONE.toNanos();
    }
  }

  private boolean isTolerant() {
    return isEstablished && ignored < (FIRST_TOLERANCE << takeovers);
  }

  /** Takes note that a call of this writer was mined. */
  void onWritten() {
    aloneSinceNanos = OptionalLong.of(aloneSinceNanos.orElseGet(l1.scheduler()::nanoTime));
  }

  long own() {
    return own;
  }

  /** Makes this writer the active one, until the contract is above a height. */
  void claim(long height) {
    own = height;
    isStandby = false;
    waits.clear();
  }

  /**
   * Returns the height that this writer would have posted when it began to wait for another writer;
   * empty if it is not waiting.
   */
  Optional<Long> awaited() {
    return Optional.ofNullable(waits.get(new Key(Duty.POST, provider))).map(Wait::height);
  }

  void stopWaiting(Duty duty) {
    waits.remove(new Key(duty, provider));
    hasTakenOver &= duty != Duty.CONFIRM;
  }

  /**
   * Returns whether a call that is due should still be left to another writer.
   *
   * @param isPending whether another writer's call waits to be mined, which prolongs the wait
   */
  boolean leaves(Duty duty, long height, boolean isPending) throws IOException {
    isStandby |= isPending && !isTolerant();
    // After a takeover, confirm without waiting again: by the end of a second wait, a busy node
    // could no longer prove the state.
    if (!isStandby || (duty == Duty.CONFIRM && hasTakenOver)) {
      return false;
    }
    Key key = new Key(duty, provider);
    Wait wait = waits.get(key);
    if (wait == null) {
      wait = new Wait(height, l1.scheduler().nanoTime(), newWait().toNanos());
      waits.put(key, wait);
    }
    hasTakenOver = left(wait) + (isPending ? PENDING.toNanos() : 0) <= 0;
    if (hasTakenOver) {
      // A second takeover establishes it too: a third party may never let it write alone.
      isEstablished |= takeovers > 0;
      takeovers = Math.min(takeovers + 1, MAX_DOUBLINGS);
      ignored = 0;
    }
    return !hasTakenOver;
  }

  /**
   * Returns the delay before the next round. During a wait, each provider is read each interval.
   */
  Duration delay() {
    Duration delay = interval.get().dividedBy(waits.isEmpty() ? 1 : l1.providers().size());
    return waits.values().stream()
        .map(this::left)
        .map(nanos -> nanos > 0 ? nanos : nanos + PENDING.toNanos())
        .filter(nanos -> nanos > 0)
        .map(Duration::ofNanos)
        .reduce(delay, BinaryOperator.minBy(Duration::compareTo));
  }

  private long left(Wait wait) {
    return wait.nanos() - (l1.scheduler().nanoTime() - wait.sinceNanos());
  }

  private Duration newWait() throws IOException {
    L1Header head = L1Header.read(l1, "latest");
    long seconds =
        head.timeSeconds() - L1Header.read(l1, Math.max(0, head.number() - 1)).timeSeconds();
    long block = 1000 * Math.max(1, Math.min(seconds, MAX_BLOCK_SECONDS));
    return interval
        .get()
        .plus(MARGIN)
        .plusMillis(l1.scheduler().random().nextLong(MIN_BLOCKS * block, MAX_BLOCKS * block));
  }
}
