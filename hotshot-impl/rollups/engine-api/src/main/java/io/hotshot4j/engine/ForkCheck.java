package io.hotshot4j.engine;

import io.hotshot4j.support.internal.json.JsonException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Compares the node's fork schedule with the execution client's (EIP-7910), so that an operator
 * learns of a difference before the fork. A client that does not tell its schedule is not checked.
 */
final class ForkCheck {
  private static final Logger LOG = LoggerFactory.getLogger(ForkCheck.class);
  private static final Duration INTERVAL = Duration.ofMinutes(1);
  private static final int CHECKS_PER_WARNING = 60;

  /**
   * The difference between the node's and the execution client's clocks that is tolerated when
   * their fork schedules are compared. It exceeds what the client's JWT authentication accepts.
   */
  private static final long SKEW_SECONDS = 120;

  private final EngineApi api;
  private final ForkSchedule forks;
  private final InstantSource clock;
  private volatile Optional<String> mismatch = Optional.empty();
  private int repeated;

  ForkCheck(EngineApi api, ForkSchedule forks, InstantSource clock) {
    this.api = api;
    this.forks = forks;
    this.clock = clock;
  }

  /**
   * Compares the node's and the execution client's fork schedules now and then once a minute,
   * because a client can be restarted with another genesis file.
   */
  void start(Worker worker) {
    var _ =
        worker
            .call(this::check)
            .exceptionally(_ -> mismatch)
            .thenCompose(_ -> worker.after(INTERVAL))
            .thenRun(() -> start(worker));
  }

  /**
   * Returns how the node's and the execution client's fork schedules differed at the latest check;
   * empty if they did not. Thread-safe.
   */
  Optional<String> mismatch() {
    return mismatch;
  }

  Optional<String> check() {
    Optional<String> found;
    try {
      found = compare(api.forks());
    } catch (JsonException e) {
      LOG.debug("cannot read the client's fork schedule: {}", e.getMessage());
      return mismatch;
    }
    repeated = found.equals(mismatch) ? repeated + 1 : 0;
    if (found.isPresent() && repeated % CHECKS_PER_WARNING == 0) {
      LOG.warn(
          "the fork schedules differ: {}. Give the node and its client the same genesis file, or"
              + " this member stops building and voting at that time",
          found.get());
    }
    mismatch = found;
    return found;
  }

  /**
   * Returns how the client's forks differ from the node's schedule, if they do. {@code theirs} has
   * the client's current fork, then its next and last ones if there are any.
   */
  private Optional<String> compare(List<EngineApi.Activation> theirs) {
    for (EngineApi.Activation each : theirs) {
      if (each.hasUnknownContract() || changesNothingKnown(each, theirs)) {
        return Optional.of(
            "the node has %s, but its client has an unknown fork from %d; the newest that works is Osaka, with BPO1 and BPO2"
                .formatted(forks, each.seconds()));
      }
    }
    EngineApi.Activation current = theirs.get(0);
    NavigableMap<Long, Fork> expected = new TreeMap<>();
    long now = clock.instant().getEpochSecond();
    // Geth's current fork is that of its latest block, so its next one may have begun.
    long end = theirs.size() > 1 ? theirs.get(1).seconds() - 1 : Long.MAX_VALUE;
    expected.put(Math.min(end, Math.max(current.seconds(), now - SKEW_SECONDS)), current.fork());
    expected.put(end, current.fork());
    theirs.stream().skip(1).forEach(later -> expected.put(later.seconds(), later.fork()));
    expected.put(Long.MAX_VALUE, theirs.getLast().fork());
    boolean agree =
        expected.entrySet().stream().allMatch(at -> forks.at(at.getKey()) == at.getValue());
    return agree
        ? Optional.empty()
        : Optional.of("the node has %s, but its client has %s".formatted(forks, describe(theirs)));
  }

  /**
   * Returns whether the client has a fork that the node's schedule lacks, with the same contracts
   * and blob schedule as an earlier one. It must then change something unknown.
   */
  private boolean changesNothingKnown(EngineApi.Activation later, List<EngineApi.Activation> all) {
    return later.blobs().isPresent()
        && !forks.times().contains(later.seconds())
        && all.stream()
            .filter(it -> it.seconds() < later.seconds() && it.fork() == later.fork())
            .anyMatch(it -> it.blobs().equals(later.blobs()));
  }

  private static String describe(List<EngineApi.Activation> theirs) {
    return String.join(
        ", ",
        theirs.stream()
            .map(each -> each.fork().title() + " from " + each.seconds())
            .distinct()
            .toList());
  }
}
