package io.hotshot4j.transport.nats.internal;

import java.util.ArrayList;
import java.util.List;

/** Lets callbacks through until it is closed, and lets {@link #close} wait for those that run. */
final class CallbackGate {
  private final List<Thread> inside = new ArrayList<>();
  private volatile boolean closed;

  boolean isClosed() {
    return closed;
  }

  /** Returns whether the callback may run. If so, {@link #leave} must follow. */
  synchronized boolean enter() {
    return !closed && inside.add(Thread.currentThread());
  }

  synchronized void leave() {
    inside.remove(Thread.currentThread());
    if (closed) {
      notifyAll();
    }
  }

  /**
   * Closes the gate and waits for the running callbacks, except those that have called close
   * themselves.
   */
  synchronized void close() {
    closed = true;
    leave();
    boolean interrupted = false;
    while (!inside.isEmpty()) {
      try {
        wait();
      } catch (InterruptedException _) {
        interrupted = true;
      }
    }
    if (interrupted) {
      Thread.currentThread().interrupt();
    }
  }
}
