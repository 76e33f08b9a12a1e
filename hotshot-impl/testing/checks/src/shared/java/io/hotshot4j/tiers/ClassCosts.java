package io.hotshot4j.tiers;

import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.support.descriptor.ClassSource;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;

/**
 * Appends a line for each test class to the file in the system property {@code test.costs}: seconds
 * elapsed, seconds of CPU time, tier and name. The CPU time is that of the JVM and of the processes
 * that it has waited for, and is 0 except on Linux. Classes that run concurrently count each
 * other's.
 */
public final class ClassCosts implements TestExecutionListener {
  private static final Path STAT = Path.of("/proc/self/stat");
  private static final double TICKS_PER_SECOND = 100;

  private record Start(String name, long nanos, long ticks) {}

  private final String file = System.getProperty("test.costs", "");
  private final Map<TestIdentifier, Start> running = new ConcurrentHashMap<>();

  @Override
  public void executionStarted(TestIdentifier test) {
    if (!file.isEmpty()
        && test.getSource().orElse(null) instanceof ClassSource source
        && test.getUniqueIdObject().getSegments().size() == 2) {
      running.put(test, new Start(source.getClassName(), System.nanoTime(), ticks()));
    }
  }

  @Override
  public void executionFinished(TestIdentifier test, TestExecutionResult result) {
    Start start = running.remove(test);
    if (start == null) {
      return;
    }
    String line =
        String.format(
            Locale.ROOT,
            "%7.1f %7.1f  %s  %s%n",
            (System.nanoTime() - start.nanos()) / 1e9,
            (ticks() - start.ticks()) / TICKS_PER_SECOND,
            TierFilter.tier(),
            start.name());
    try {
      Files.writeString(Path.of(file), line, CREATE, APPEND);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  static long cpuSeconds() {
    return Math.round(ticks() / TICKS_PER_SECOND);
  }

  /** Adds utime, stime, cutime and cstime, which are fields 14 to 17 in proc(5). */
  private static long ticks() {
    try {
      String stat = Files.readString(STAT);
      String[] fromThird = stat.substring(stat.lastIndexOf(')') + 2).split(" ");
      return Arrays.stream(fromThird, 11, 15).mapToLong(Long::parseLong).sum();
    } catch (IOException _) {
      return 0;
    }
  }
}
