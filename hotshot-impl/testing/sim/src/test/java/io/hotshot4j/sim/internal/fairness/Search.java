package io.hotshot4j.sim.internal.fairness;

import io.hotshot4j.core.Limits;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/** Runs consecutive seeds and prints each failure. See {@code hotshot-impl/testing/sim/run}. */
public final class Search {
  private final Map<String, Integer> failures = new TreeMap<>();
  private final Map<String, FairnessReport> closest = new TreeMap<>();
  private int seeds;
  private int large;
  private long views;
  private long events;
  private long commitDecisions;

  private Search() {}

  /**
   * Takes the detail of the log, the number of seeds and the first seed. Exits with 1 if a seed
   * fails.
   */
  public static void main(String[] arguments) {
    RunLog.Detail detail = RunLog.Detail.valueOf(arguments[0].toUpperCase(Locale.ROOT));
    int count = Integer.parseInt(arguments[1]);
    long first = Long.parseLong(arguments[2]);
    long start = System.nanoTime();
    Search search = new Search();
    for (long seed = first; seed < first + count; seed++) {
      FairnessReport report = FairnessRun.run(seed, detail, System.out::println);
      search.add(report);
      if (report.violation().isPresent() || count == 1) {
        System.out.println(report.summary());
      }
    }
    search.print((System.nanoTime() - start) / 1_000_000_000L);
    System.exit(search.failures.isEmpty() ? 0 : 1);
  }

  private void add(FairnessReport report) {
    seeds++;
    large += report.members() > Limits.VOTE_TO_EVERYONE_MEMBERS ? 1 : 0;
    views += report.views();
    events += report.events();
    commitDecisions += report.commitDecisions();
    if (report.violation().isPresent()) {
      failures.merge(report.violation().get().checker(), 1, Integer::sum);
      return;
    }
    for (String bound : report.usage().keySet()) {
      closest.merge(
          bound, report, (one, other) -> used(one, bound) >= used(other, bound) ? one : other);
    }
  }

  private static double used(FairnessReport report, String bound) {
    return report.usage().getOrDefault(bound, 0.0);
  }

  private void print(long seconds) {
    closest.forEach((bound, report) ->
        System.out.printf(
            "%s: at most %.0f%% of the bound (seed %d)%n",
            bound, 100 * used(report, bound), report.seed()));
    System.out.println(commitDecisions + " decisions by commit certificate");
    int failed = failures.values().stream().mapToInt(Integer::intValue).sum();
    System.out.printf(
        "%d seeds (%d with more than %d members), %d views, %d events, %d s: %d failed%s%n",
        seeds,
        large,
        Limits.VOTE_TO_EVERYONE_MEMBERS,
        views,
        events,
        seconds,
        failed,
        failed == 0 ? "" : " " + failures);
  }
}
