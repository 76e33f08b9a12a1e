package io.hotshot4j.program.internal.http;

import java.util.ArrayList;
import java.util.List;
import org.eclipse.jetty.io.Connection;
import org.eclipse.jetty.util.thread.QueuedThreadPool;

/** The thread pool of an HTTP server, which also runs its selectors. */
final class ServerThreads extends QueuedThreadPool {
  @SuppressWarnings("ThreadLocalUsage") // Per server; set only during a call.
  private final ThreadLocal<List<Runnable>> kept = new ThreadLocal<>();

  ServerThreads(int most) {
    super(most, 4);
    setName("http");
  }

  /**
   * Runs {@code step}, which ends a response, and then looks for the connection's next request on
   * the calling thread. Jetty would otherwise wake another thread just for that. Use it only in a
   * server whose outermost handler never blocks.
   */
  void answerAndReadOn(Runnable step) {
    if (kept.get() != null) {
      step.run();
      return;
    }
    List<Runnable> connections = new ArrayList<>(1);
    kept.set(connections);
    try {
      step.run();
    } finally {
      kept.set(null);
      connections.forEach(Runnable::run);
    }
  }

  @Override
  public void execute(Runnable job) {
    List<Runnable> connections = job instanceof Connection ? kept.get() : null;
    if (connections == null) {
      super.execute(job);
    } else {
      connections.add(job);
    }
  }
}
