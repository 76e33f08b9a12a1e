package io.hotshot4j.runtimesim;

import io.hotshot4j.runtimesim.disks.DiskLossRun;
import io.hotshot4j.runtimesim.load.LoadRun;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongFunction;
import java.util.stream.Stream;

/**
 * Runs consecutive seeds, each once with changes of members, once with a slow or failing
 * application, and once each with an operator who prunes and one who loses disks. The script {@code
 * soak} starts it.
 */
public final class Soak {
  private static final int PROGRESS_EVERY = 250;

  private static final List<Kind> OTHER_RUNS =
      List.of(
          new Kind("a slow or failing application", LoadRun::violation),
          new Kind("an operator who prunes", PruningRun::violation),
          new Kind("an operator who loses disks", DiskLossRun::violation));

  private record Kind(String name, LongFunction<Optional<String>> violation) {}

  private Soak() {}

  /** Takes the number of seeds, the number of threads and the first seed. */
  public static void main(String[] arguments) {
    long seeds = Long.parseLong(arguments[0]);
    int threads = Integer.parseInt(arguments[1]);
    long first = Long.parseLong(arguments[2]);
    System.out.printf("seeds %d..%d%n", first, first + seeds - 1);
    Tally tally = new Tally();
    // Also when it is interrupted.
    Runtime.getRuntime().addShutdownHook(new Thread(() -> System.out.print(tally)));
    AtomicLong taken = new AtomicLong();
    AtomicBoolean failed = new AtomicBoolean();
    Runnable worker =
        () -> {
          for (long i = taken.getAndIncrement(); i < seeds; i = taken.getAndIncrement()) {
            ChangingRun run = ChangingRun.ofAnyKind(first + i);
            tally.add(run);
            if (run.report().violation().isPresent()) {
              failed.set(true);
              System.out.println(run.summary());
            }
            for (Kind kind : OTHER_RUNS) {
              Optional<String> violation = kind.violation().apply(first + i);
              tally.addRun(kind.name(), violation.isPresent());
              if (violation.isPresent()) {
                failed.set(true);
                System.out.println(violation.get());
              }
            }
            if ((i + 1) % PROGRESS_EVERY == 0 && i + 1 < seeds) {
              System.out.println(tally.totals());
            }
          }
        };
    Stream.generate(() -> CompletableFuture.runAsync(worker, task -> new Thread(task).start()))
        .limit(threads)
        .toList()
        .forEach(CompletableFuture::join);
    System.exit(failed.get() ? 1 : 0);
  }
}
