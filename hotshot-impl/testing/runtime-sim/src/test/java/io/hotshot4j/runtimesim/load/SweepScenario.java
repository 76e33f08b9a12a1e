package io.hotshot4j.runtimesim.load;

import io.hotshot4j.runtimesim.load.Workload.Failure;
import io.hotshot4j.runtimesim.load.Workload.Kind;
import io.hotshot4j.sim.kit.Dice;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;

/** The dimensions of one seed of the sweep, drawn independently, and the bound that they imply. */
final class SweepScenario {
  enum Build {
    DEFAULT,
    CUSTOM,
    SELF_LIMITING,
    OWN_POOL
  }

  enum Shape {
    STEADY,
    BURST,
    UNORDERED_NONCES
  }

  enum Flaw {
    THROW_AT_ONCE,
    THROW_AFTER_A_SECOND,
    REJECTED_IN_VALIDATE
  }

  enum Event {
    MEMBER_DOWN,
    ROLLING_RESTART,
    DATABASE_OUTAGE,
    NETWORK_PAUSE,
    SLOW_DISK,
    SLOW_APPLICATION,
    FINAL_CRASH
  }

  static final long SYNC_MILLIS = 2;
  static final long OUTAGE_MILLIS = 30_000;

  /** The values that the seed has drawn, and all those that it could have drawn, in words. */
  final List<String> drawn = new ArrayList<>();

  final List<String> choices = new ArrayList<>();

  final long seed;
  final Workload workload = new Workload();
  final List<Event> events = new ArrayList<>();
  final long transactionMillis;
  final boolean isHeavyTailed;
  final Shape shape;
  final int badCount;
  final Flaw flaw;
  final long pauseMillis;
  final int diskSlowdown;
  final int applicationSlowdown;
  private final Dice dice;
  private final Build build;
  private final double share;

  SweepScenario(long seed) {
    this.seed = seed;
    dice = Dice.of(~seed);
    workload.segmentBytes = 1 << 16;
    workload.members = draw("%d members", List.of(4, 4, 7));
    workload.latencyMillis = draw("link %d ms", List.of(1, 10, 40, 100));
    workload.readMillis = draw("call %d ms", List.of(5, 20, 100, 400));
    workload.jitters = either("jittered", "constant");
    transactionMillis = draw("transaction %d ms", List.of(5, 10, 20, 40));
    isHeavyTailed = either("heavy-tailed", "uniform");
    workload.commitMillis = draw("commit %d ms", List.of(10, 30, 100, 500, 2_000));
    workload.commitBlocks = either("blocking", "asynchronous");
    build = draw("%s build", List.of(Build.values()));
    workload.kind =
        switch (build) {
          case DEFAULT -> Kind.DEFAULT_BUILD;
          case CUSTOM, SELF_LIMITING -> Kind.CUSTOM_BUILD;
          case OWN_POOL -> Kind.OWN_POOL;
        };
    if (build == Build.SELF_LIMITING) {
      workload.buildLimit = (int) (draw("limit %d ms", List.of(250, 1_000)) / transactionMillis);
    }
    switch (draw("%s", List.of("unpaced", "spaced", "periodic"))) {
      case "spaced" -> workload.spacingMillis = draw("spacing %d ms", List.of(55, 250));
      case "periodic" -> workload.periodMillis = draw("period %d ms", List.of(1_000, 2_000));
      default -> {}
    }
    workload.version = either("commit votes", "no commit votes") ? 2 : 1;
    share = draw("%d %% of capacity", List.of(10, 20, 30, 40, 50, 60)) / 100.0;
    shape =
        draw(
            "%s",
            List.of(Shape.STEADY, Shape.STEADY, Shape.STEADY, Shape.BURST, Shape.UNORDERED_NONCES));
    workload.hasNonces = shape == Shape.UNORDERED_NONCES;
    badCount = draw("%d bad", List.of(0, 0, 0, 0, 0, 0, 1, 3, 6));
    flaw = badCount == 0 ? Flaw.THROW_AT_ONCE : draw("%s", List.of(Flaw.values()));
    workload.buildsRejected = flaw == Flaw.REJECTED_IN_VALIDATE;
    workload.failure = workload.buildsRejected ? Failure.REJECTED : Failure.THROWS;
    List<Event> left = new ArrayList<>(List.of(Event.values()));
    for (int count = draw("events: %d", List.of(0, 1, 1, 2, 2)); count > 0; count--) {
      events.add(draw("%s", left));
      left.removeAll(events);
    }
    events.sort(Comparator.comparing(Event.FINAL_CRASH::equals));
    workload.emptyBlocksRead =
        events.contains(Event.DATABASE_OUTAGE) && either("for all blocks", "for transactions");
    pauseMillis =
        events.contains(Event.NETWORK_PAUSE) ? draw("pause %d ms", List.of(5_000, 15_000)) : 0;
    diskSlowdown = events.contains(Event.SLOW_DISK) ? draw("disk x%d", List.of(3, 5)) : 1;
    applicationSlowdown =
        events.contains(Event.SLOW_APPLICATION) ? draw("application x%d", List.of(3, 5)) : 1;
  }

  private <T> T draw(String format, List<T> values) {
    T value = dice.pick(values);
    drawn.add(words(format, value));
    values.forEach(each -> choices.add(words(format, each)));
    return value;
  }

  private boolean either(String yes, String no) {
    return draw("%s", List.of(yes, no)).equals(yes);
  }

  private static String words(String format, Object value) {
    return String.format(Locale.ROOT, format, value).toLowerCase(Locale.ROOT).replace('_', ' ');
  }

  /** Returns an empty block's time, if nothing overlaps and all are as slow as the slowest. */
  private double emptyBlockMillis() {
    long pacing = workload.spacingMillis + workload.periodMillis;
    long calls = 2 * workload.readMillis * applicationSlowdown;
    long commit = workload.commitMillis * Math.max(applicationSlowdown, diskSlowdown);
    return pacing + calls + commit + 4 * workload.latencyMillis + 3 * SYNC_MILLIS * diskSlowdown;
  }

  /** Returns the time that a transaction adds: the leader executes it, and then the voters do. */
  private double workMillis() {
    return 2.0 * transactionMillis * applicationSlowdown;
  }

  /** Returns transactions per millisecond, in blocks of the builder's limit or of 2 s of work. */
  private double capacity() {
    double size = build == Build.SELF_LIMITING ? workload.buildLimit : 4_000 / workMillis();
    return size / (emptyBlockMillis() + size * workMillis());
  }

  /** Returns the steady load, in transactions per millisecond. */
  double rate() {
    return share * capacity();
  }

  private double loadedBlockMillis() {
    return emptyBlockMillis() / (1 - rate() * workMillis());
  }

  int burst() {
    return shape == Shape.BURST ? (int) (15_000 * capacity()) : 0;
  }

  long loadMillis() {
    return loadedBlockMillis() < 500 ? 120_000 : 200_000;
  }

  /**
   * Returns the longest wait that passes: 20 s, 10 blocks, and twice the time to clear the backlog
   * of the burst and the outages. It is doubled if drafts can fail.
   */
  long boundMillis() {
    long outages = pauseMillis + (events.contains(Event.DATABASE_OUTAGE) ? OUTAGE_MILLIS : 0);
    double clearing = (burst() + outages * rate()) / (capacity() - rate());
    double bound = 20_000 + 10 * loadedBlockMillis() + 2 * clearing;
    return Math.round(badCount > 0 || workload.hasNonces ? 2 * bound : bound);
  }

  @Override
  public String toString() {
    return String.join(", ", drawn)
        + String.format(Locale.ROOT, "; %.1f/s, bound %d s", 1_000 * rate(), boundMillis() / 1_000);
  }
}
