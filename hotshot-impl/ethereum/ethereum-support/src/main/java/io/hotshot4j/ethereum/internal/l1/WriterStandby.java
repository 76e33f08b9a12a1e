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
 * Keeps several {@link BatchWriter}s of one L1 contract from sending the same calls, without any
 * message between them. The writer that wrote last is active, and so is one that has seen nobody
 * write. The others stand by, and send a call only after it has been due for longer than an active
 * writer needs.
 *
 * <p>A writer is <em>established</em> once it has written alone for 2 minutes or has taken over
 * twice. Because anyone can update the contract, such a writer stays active despite a limited
 * number of updates by others. That limit doubles with each takeover. It makes one of two
 * established writers yield.
 */
final class WriterStandby {
  private static final long MAX_BLOCK_SECONDS = 12;

  /**
   * The shortest time that a standby writer waits before taking over, in L1 blocks. The active
   * writer may have to finish two transactions, and then send two more.
   */
  private static final int MIN_BLOCKS = 6;

  /**
   * The longest time that a standby writer waits before taking over, in L1 blocks. Each wait has a
   * random length, so that one of several writers takes over first.
   */
  private static final int MAX_BLOCKS = 12;

  /**
   * The time added to a standby writer's wait before it takes over, so that the active writer can
   * collect signatures and poll for receipts.
   */
  private static final Duration MARGIN = Duration.ofSeconds(5);

  /**
   * The time added to a standby writer's wait while another writer's call is in L1's pending block.
   * Such a call is mined by then, unless it was sent only to hold other writers back.
   */
  private static final Duration PENDING = Duration.ofSeconds(2 * MAX_BLOCK_SECONDS);

  /**
   * How long a writer must be the only one posting before it starts to ignore occasional posts by
   * others. Writers that start or take over together have seen each other by then.
   */
  private static final Duration ALONE = Duration.ofMinutes(2);

  private static final int FIRST_TOLERANCE = 8;
  private static final int MAX_DOUBLINGS = 7;

  /**
   * The L1 calls that a standby writer waits for separately: posting a batch or state, and
   * confirming message delivery to an inbox contract.
   */
  enum Duty {
    POST,
    CONFIRM
  }

  /**
   * The map key of a standby writer's takeover timer. Timers are per provider, so that a dishonest
   * provider cannot cancel those of the others.
   */
  private record Key(Duty duty, int provider) {}

  private record Wait(long height, long sinceNanos, long nanos) {}

  private final L1Client l1;
  private final Supplier<Duration> interval;
  private final Map<Key, Wait> waits = new HashMap<>();

  /**
   * The HotShot height up to which this writer counts the contract's progress as its own. If the
   * contract is above it, another writer has written last.
   */
  private long own;

  private boolean isStandby;
  private int provider;

  /**
   * Whether this writer's last standby wait expired, so that it took over from the active writer.
   * Reset once no {@code confirm} call is due.
   */
  private boolean hasTakenOver;

  /** The time at which this writer's first call since leaving standby was mined; empty if none. */
  private OptionalLong aloneSinceNanos = OptionalLong.empty();

  private boolean isEstablished;
  private int takeovers;

  /**
   * How many contract updates by other writers this one has ignored, instead of going on standby,
   * since it last took over.
   */
  private int ignored;

  WriterStandby(L1Client l1, Supplier<Duration> interval) {
    this.l1 = l1;
    this.interval = interval;
  }

  boolean isStandby() {
    return isStandby;
  }

  /**
   * Records the HotShot height up to which the provider with this index reports the contract
   * written, and puts this writer on standby if another has written last.
   */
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

  /** Records that a call of this writer was mined, which starts its time as the only writer. */
  void onWritten() {
    aloneSinceNanos = OptionalLong.of(aloneSinceNanos.orElseGet(l1.scheduler()::nanoTime));
  }

  long own() {
    return own;
  }

  /** Makes this writer the active one until the contract is written beyond this HotShot height. */
  void claim(long height) {
    own = height;
    isStandby = false;
    waits.clear();
  }

  /**
   * Returns the HotShot height that this writer would have posted when it began to wait for another
   * writer; empty if it is not waiting.
   */
  Optional<Long> awaited() {
    return Optional.ofNullable(waits.get(new Key(Duty.POST, provider))).map(Wait::height);
  }

  void stopWaiting(Duty duty) {
    waits.remove(new Key(duty, provider));
    hasTakenOver &= duty != Duty.CONFIRM;
  }

  /**
   * Returns whether this writer should still leave a due call to another writer. The first such
   * query on standby starts a timer, and this writer takes over once it expires.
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
   * Returns the delay before the {@link BatchWriter} polls again. While it waits to take over, the
   * delay is shortened so that every provider is read once per interval.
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
    long block = 1000 * Math.clamp(seconds, 1, MAX_BLOCK_SECONDS);
    return interval
        .get()
        .plus(MARGIN)
        .plusMillis(l1.scheduler().random().nextLong(MIN_BLOCKS * block, MAX_BLOCKS * block));
  }
}
