package io.hotshot4j.transport.tcp.internal.pieces;

import io.hotshot4j.vid.ReedSolomon;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Runs the erasure code on a thread of its own, with a bounded backlog. Any thread. */
public final class AsyncErasureCoder {
  private static final int MAX_WAITING = 8;

  private final Executor thread;
  private final AtomicInteger waiting = new AtomicInteger();

  // The last code used, cached because the number of recipients rarely changes. Accessed only on
  // the coder's thread.
  private @Nullable ReedSolomon code;
  private int codeRecipients;

  public AsyncErasureCoder(Executor thread) {
    this.thread = thread;
  }

  /**
   * Queues a task that uses the erasure code for this number of recipients. Returns false if the
   * backlog is full.
   */
  boolean offer(int recipients, Consumer<ReedSolomon> work) {
    if (waiting.incrementAndGet() > MAX_WAITING) {
      waiting.decrementAndGet();
      return false;
    }
    thread.execute(() -> {
      waiting.decrementAndGet();
      work.accept(codeFor(recipients));
    });
    return true;
  }

  private ReedSolomon codeFor(int recipients) {
    if (code == null || codeRecipients != recipients) {
      code = ReedSolomon.of(BroadcastManifest.needed(recipients), recipients);
      codeRecipients = recipients;
    }
    return code;
  }
}
