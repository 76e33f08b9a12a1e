package io.hotshot4j.runtimesim.rollup;

import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** Runs consecutive seeds, also after a failure. The arguments are those of the script soak. */
public final class RollupSoak {
  private RollupSoak() {}

  static RollupRun play(long seed, Consumer<String> log) {
    return RollupRun.play(
        seed,
        new Bank(),
        log,
        "Replay it with: hotshot-impl/testing/runtime-sim/soak --rollup 1 1 " + seed);
  }

  /** Takes the number of seeds, the number of threads and the first seed. */
  public static void main(String[] args) throws InterruptedException {
    int count = Integer.parseInt(args[0]);
    long first = Long.parseLong(args[2]);
    Map<String, Integer> tally = new ConcurrentSkipListMap<>();
    Stream.of(Event.values()).forEach(it -> tally.put(it.name(), 0));
    Set<Long> failed = new ConcurrentSkipListSet<>();
    System.out.printf("%d seeds from %d%n", count, first);
    ExecutorService threads = Executors.newFixedThreadPool(Integer.parseInt(args[1]));
    LongStream.range(first, first + count)
        .forEach(
            seed ->
                threads.execute(
                    () -> {
                      try {
                        RollupRun run = play(seed, count == 1 ? System.out::println : line -> {});
                        run.counts().keySet().forEach(it -> tally.merge(it, 1, Integer::sum));
                        System.out.printf("Seed %d passes, trace %s%n", seed, run.trace());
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
