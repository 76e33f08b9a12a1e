package io.hotshot4j.transport.nats.internal;

import io.hotshot4j.support.internal.thread.DaemonThreads;
import io.hotshot4j.transport.PeerId;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BiConsumer;

/** Opens a transport's connections, and runs the tasks that need one only briefly. Any thread. */
final class NatsDialer {
  /** The servers that are known. */
  final ClusterServerList cluster;

  final NatsThreadPools threads;

  private final PeerId self;
  private final ClusterAccessSettings access;

  // Guarded by this.
  private final Set<Thread> dialing = new HashSet<>();
  private final Set<Thread> tasks = new HashSet<>();
  private boolean stopped;

  NatsDialer(PeerId self, ClusterAccessSettings access, NatsThreadPools threads) {
    this.self = self;
    this.access = access;
    this.threads = threads;
    this.cluster = new ClusterServerList(access.servers());
  }

  /** Returns the addresses of a server, or none if its name is unknown. */
  List<InetAddress> resolve(ClusterServerList.Target target) {
    try {
      return isStopped() ? List.of() : List.of(InetAddress.getAllByName(target.server().host()));
    } catch (UnknownHostException _) {
      return List.of();
    }
  }

  /**
   * Connects a link, which the caller must close even if this fails.
   *
   * @param purpose the suffix of the connection's name in the server's monitoring
   */
  void dial(
      ServerLink link, String purpose, NatsTrafficLane lane, BiConsumer<String, byte[]> receiver)
      throws ServerLink.Failure {
    synchronized (this) {
      if (stopped) {
        throw new ServerLink.Failure("the transport is closed", false);
      }
      dialing.add(Thread.currentThread());
    }
    try {
      link.connect(access, "hotshot " + self + " " + purpose, lane, threads, receiver);
    } finally {
      synchronized (this) {
        dialing.remove(Thread.currentThread());
      }
    }
    if (link.isLameDuck()) {
      throw new ServerLink.Failure("it is shutting down", false);
    }
  }

  /** Runs a task on a thread of its own, unless the dialer has stopped. */
  synchronized void spawn(String name, Runnable task) {
    if (!stopped) {
      tasks.removeIf(thread -> !thread.isAlive());
      Thread thread = threads.create(name, task);
      tasks.add(thread);
      thread.start();
    }
  }

  /** Waits for this long, or until the dialer stops. */
  synchronized void pause(long nanos) {
    long deadline = System.nanoTime() + nanos;
    try {
      for (long left = nanos; !stopped && left > 0; left = deadline - System.nanoTime()) {
        wait(left / 1_000_000 + 1);
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }

  synchronized boolean isStopped() {
    return stopped;
  }

  /** Ends the attempts to connect, and refuses further ones. */
  synchronized void stop() {
    stopped = true;
    dialing.forEach(Thread::interrupt);
    tasks.forEach(Thread::interrupt);
    notifyAll();
  }

  /**
   * Waits until the deadline for the threads that {@code spawn} has started to end. Call this after
   * {@link #stop}.
   */
  void join(long deadline) {
    List<Thread> running;
    synchronized (this) {
      running = List.copyOf(tasks);
    }
    running.forEach(thread -> DaemonThreads.join(thread, deadline - System.nanoTime()));
  }
}
