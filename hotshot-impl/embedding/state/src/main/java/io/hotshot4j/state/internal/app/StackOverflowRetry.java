package io.hotshot4j.state.internal.app;

import io.hotshot4j.api.HotShotException;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.state.internal.exec.NodeLocalFailure;
import java.util.Objects;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.stream.Stream;

/**
 * Repeats an execution that has overflowed the stack. Interpreted frames are several times as large
 * as compiled ones, so a fresh JVM may overflow on a block that a quorum has executed.
 */
final class StackOverflowRetry {
  /**
   * The stack size of the thread that repeats an execution. This reserves address space; only the
   * used part takes memory.
   */
  private static final long BYTES = 512 << 20;

  private static final int MAX_CAUSES = 32;

  interface Execution<T> {
    T run() throws DecodeException;
  }

  private StackOverflowRetry() {}

  /** Executes on this thread, and after a stack overflow once more on a new one. */
  static <T> T ifNeeded(Execution<T> execution) throws DecodeException {
    try {
      return execution.run();
    } catch (NodeLocalFailure e) {
      if (Stream.<Throwable>iterate(e, Objects::nonNull, Throwable::getCause)
          .limit(MAX_CAUSES)
          .noneMatch(StackOverflowError.class::isInstance)) {
        throw e;
      }
      return onNewThread(execution);
    }
  }

  private static <T> T onNewThread(Execution<T> execution) throws DecodeException {
    FutureTask<T> task = new FutureTask<>(execution::run);
    String name = Thread.currentThread().getName() + "-large-stack";
    Thread.ofPlatform().name(name).daemon().stackSize(BYTES).start(task);
    try {
      return task.get();
    } catch (InterruptedException e) {
      task.cancel(true);
      Thread.currentThread().interrupt();
      throw new HotShotException("interrupted while executing a block", e);
    } catch (ExecutionException e) {
      if (e.getCause() instanceof DecodeException invalid) {
        throw invalid;
      }
      throw e.getCause() instanceof RuntimeException cause
          ? cause
          : new HotShotException("cannot execute a block: " + e.getCause(), e);
    }
  }
}
