package io.hotshot4j.support.internal.warmup;

import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Identifies the threads of a warm-up's throwaway nodes: the thread that runs the warm-up and all
 * its descendants.
 */
public final class WarmUpThreadDetector {
  /**
   * Matches the names of JDK and Netty threads that serve the whole JVM. They never count as
   * warm-up threads, even if a warm-up started them.
   */
  private static final Pattern SHARED =
      Pattern.compile(
          "CompletableFutureDelayScheduler|ForkJoinPool\\.commonPool.*|globalEventExecutor.*");

  /** Whether the thread's warm-up is still running. */
  private static final ThreadLocal<@Nullable AtomicBoolean> MARK =
      new InheritableThreadLocal<@Nullable AtomicBoolean>() {
        @Override
        protected @Nullable AtomicBoolean childValue(@Nullable AtomicBoolean parent) {
          return isMarked(parent) ? parent : null;
        }
      };

  private WarmUpThreadDetector() {}

  /** Runs a task on this thread, which belongs to the warm-up until the task ends. */
  public static <T> T call(Callable<T> task) throws Exception {
    AtomicBoolean isRunning = new AtomicBoolean(true);
    MARK.set(isRunning);
    try {
      return task.call();
    } finally {
      isRunning.set(false);
      MARK.remove();
    }
  }

  /** Returns whether the calling thread belongs to a running warm-up. */
  public static boolean isCurrent() {
    return isMarked(MARK.get());
  }

  private static boolean isMarked(@Nullable AtomicBoolean mark) {
    return mark != null
        && mark.get()
        && !SHARED.matcher(Thread.currentThread().getName()).matches();
  }
}
