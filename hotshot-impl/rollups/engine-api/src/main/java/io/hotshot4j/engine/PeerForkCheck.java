package io.hotshot4j.engine;

import java.time.InstantSource;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Compares the node's fork schedule with those that the members announce. A difference is a
 * mismatch only if the members that differ have enough stake to include a correct one.
 */
final class PeerForkCheck {
  private static final Logger LOG = LoggerFactory.getLogger(PeerForkCheck.class);
  private static final int MAX_SCHEDULES = 3;

  private final List<Long> own;
  private final InstantSource clock;

  // Rate limits for the log. They ignore the message's text, which a faulty member could vary.
  private final Interval warnings;
  private final Interval remarks;

  private volatile Optional<String> mismatch = Optional.empty();

  PeerForkCheck(ForkSchedule forks, InstantSource clock) {
    this.own = forks.times();
    this.clock = clock;
    this.warnings = Interval.ofSeconds(600, clock);
    this.remarks = Interval.ofSeconds(3600, clock);
  }

  /**
   * Returns how the node's fork schedule differed at the latest check from those of other members;
   * empty unless those hold enough stake to include a correct member. Thread-safe.
   */
  Optional<String> mismatch() {
    return mismatch;
  }

  void check(Survey survey) {
    long now = clock.instant().getEpochSecond();
    List<Integer> others =
        survey.members(
            notice -> notice.filter(it -> !ForkSchedule.agree(own, it.forks(), now)).isPresent());
    long stake = others.stream().mapToLong(index -> survey.committee().member(index).stake()).sum();
    if (stake >= survey.committee().oneHonest()) {
      mismatch = Optional.of(describe(survey, others));
      if (warnings.begin()) {
        LOG.warn(
            "the members' fork schedules differ: {}. Restart the nodes and clients that"
                + " have the old genesis file with the new one before the fork, at which the side"
                + " without a quorum stops",
            mismatch.get());
      }
    } else {
      mismatch = Optional.empty();
      if (!others.isEmpty() && remarks.begin()) {
        LOG.info("a minority has another fork schedule: {}", describe(survey, others));
      }
    }
  }

  private String describe(Survey survey, List<Integer> others) {
    Map<List<Long>, List<Integer>> groups =
        others.stream()
            .collect(
                Collectors.groupingBy(
                    index -> survey.notices().get(index).orElseThrow().forks(),
                    LinkedHashMap::new,
                    Collectors.toList()));
    return groups.entrySet().stream()
            .sorted((one, other) -> other.getValue().size() - one.getValue().size())
            .limit(MAX_SCHEDULES)
            .map(group ->
                "; %s %s %s"
                    .formatted(
                        survey.names(group.getValue()),
                        group.getValue().size() == 1 ? "has" : "have",
                        ForkSchedule.describe(group.getKey())))
            .collect(Collectors.joining("", "this node has " + ForkSchedule.describe(own), ""))
        + (groups.size() > MAX_SCHEDULES ? "; more members differ" : "");
  }
}
