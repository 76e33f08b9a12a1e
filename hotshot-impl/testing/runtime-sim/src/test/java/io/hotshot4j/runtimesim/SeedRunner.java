package io.hotshot4j.runtimesim;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.stream.LongStream;

/** Runs consecutive seeds of a simulation, prints in how many each event took effect, and exits. */
public final class SeedRunner {
  private SeedRunner() {}

  /**
   * Takes the number of seeds, the number of threads and the first seed.
   *
   * @param play runs a seed with a log, and returns the counts of its events
   */
  public static void run(
      String[] args,
      List<String> events,
      BiFunction<Long, Consumer<String>, Map<String, Long>> play)
      throws InterruptedException {
    int count = Integer.parseInt(args[0]);
    long first = Long.parseLong(args[2]);
    Map<String, Integer> tally = new ConcurrentSkipListMap<>();
    events.forEach(it -> tally.put(it, 0));
    Set<Long> failed = new ConcurrentSkipListSet<>();
    System.out.printf("%d seeds from %d%n", count, first);
    ExecutorService threads = Executors.newFixedThreadPool(Integer.parseInt(args[1]));
    LongStream.range(first, first + count)
        .forEach(seed ->
            threads.execute(() -> {
              try {
                Map<String, Long> counts =
                    play.apply(seed, count == 1 ? System.out::println : _ -> {});
                counts.keySet().forEach(it -> tally.merge(it, 1, Integer::sum));
                System.out.printf("Seed %d passes%n", seed);
              } catch (RuntimeException | Error e) {
                // Failure policy: reported, and the other seeds still run.
                failed.add(seed);
                e.printStackTrace(System.out);
              }
            }));
    threads.shutdown();
    threads.awaitTermination(Long.MAX_VALUE, TimeUnit.DAYS);
    System.out.println("Passing seeds in which each took effect: " + tally);
    System.out.printf("%d of %d seeds failed: %s%n", failed.size(), count, failed);
    System.exit(failed.isEmpty() ? 0 : 1);
  }
}
