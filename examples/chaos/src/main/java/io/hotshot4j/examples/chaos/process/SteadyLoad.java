package io.hotshot4j.examples.chaos.process;

import io.hotshot4j.examples.chaos.history.History;
import io.hotshot4j.examples.chaos.history.Transactions;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.function.Predicate;

/**
 * Submits transactions at a steady rate to random nodes, and times the pauses between decisions. No
 * transaction is submitted twice, so one that a node accepts and then loses stays lost.
 */
final class SteadyLoad implements AutoCloseable {
  static final long NAMESPACE = 7;

  private static final int SUBMITTERS = 2;
  private static final int READERS = 2;
  private static final int LONGEST_PADDING = 500;
  private static final long POLL_MILLIS = 50;

  private final ProcessNetwork network;
  private final History history;
  private final List<Thread> threads = new ArrayList<>();
  private final Set<Integer> targets = new ConcurrentSkipListSet<>();
  private final Map<String, Integer> accepted = new ConcurrentHashMap<>();
  private final AtomicLong made = new AtomicLong();

  /** Submissions hold the read lock, so that {@link #withdraw} can wait for them. */
  private final ReadWriteLock submitting = new ReentrantReadWriteLock();

  private volatile boolean closed;

  // Guarded by this.
  private final Stretch pause = new Stretch();
  private long height;

  SteadyLoad(ProcessNetwork network, History history) {
    this.network = network;
    this.history = history;
  }

  void start(long seed, int rate) {
    long interval = Duration.ofSeconds(SUBMITTERS).toNanos() / rate;
    for (int i = 0; i < SUBMITTERS; i++) {
      Random random = new Random(seed + i);
      repeat(
          "submitter-" + i,
          interval,
          () ->
              any(random, node -> true)
                  .ifPresent(node -> submitIfTarget(node, random.nextInt(LONGEST_PADDING))));
    }
    for (int i = 0; i < READERS; i++) {
      Random random = new Random(seed - i);
      int share = i; // History needs the readings of one node in order.
      repeat(
          "reader-" + i,
          Duration.ofMillis(POLL_MILLIS).toNanos(),
          () -> any(random, node -> node % READERS == share).ifPresent(this::read));
    }
  }

  /** Sends requests to a node from now on. */
  void serve(int node) {
    targets.add(node);
  }

  /** Sends no more transactions to a node; returns when the last one has been answered. */
  void withdraw(int node) {
    submitting.writeLock().lock();
    try {
      targets.remove(node);
    } finally {
      submitting.writeLock().unlock();
    }
  }

  /** Submits a new transaction; returns its hash if the node accepts it. */
  Optional<String> submit(int node, int padding) {
    String what = "load-" + made.incrementAndGet();
    byte[] payload = (what + "x".repeat(padding)).getBytes(StandardCharsets.US_ASCII);
    String hash = Transactions.hash(NAMESPACE, payload);
    history.submitting(hash, what);
    Optional<NodeApi.Answer> answer =
        network.api(node).submit(NAMESPACE, payload).filter(NodeApi.Answer::isOk);
    if (answer.isEmpty()) {
      return Optional.empty();
    }
    history.acknowledged(node, hash, answer.get().body().asText());
    accepted.put(hash, node);
    return Optional.of(hash);
  }

  /** The hashes of the accepted transactions, each with the node that accepted it. */
  Map<String, Integer> accepted() {
    return Map.copyOf(accepted);
  }

  /** The longest time between two decisions since the last call, including the current pause. */
  synchronized Duration takePause() {
    pause.look(System.nanoTime());
    return pause.take();
  }

  /** Returns when the last request has been answered. */
  @Override
  public void close() {
    closed = true;
    Eventually.ended(threads, "exits");
  }

  private void submitIfTarget(int node, int padding) {
    submitting.readLock().lock();
    try {
      if (targets.contains(node)) {
        submit(node, padding);
      }
    } finally {
      submitting.readLock().unlock();
    }
  }

  private void read(int node) {
    long told = network.api(node).height().orElse(0);
    if (told > 0) { // A node that does not know its network yet says 0.
      history.height(node, told);
      onHeight(told);
    }
  }

  private synchronized void onHeight(long told) {
    if (told > height) {
      height = told;
      long now = System.nanoTime();
      pause.end(now);
      pause.since(now);
    }
  }

  private Optional<Integer> any(Random random, Predicate<Integer> among) {
    List<Integer> nodes = targets.stream().filter(among).toList();
    return nodes.isEmpty()
        ? Optional.empty()
        : Optional.of(nodes.get(random.nextInt(nodes.size())));
  }

  private void repeat(String name, long intervalNanos, Runnable body) {
    Thread thread =
        new Thread(
            () -> {
              try {
                while (!closed) {
                  long next = System.nanoTime() + intervalNanos;
                  body.run();
                  Eventually.pause(Math.max(0, next - System.nanoTime()) / 1_000_000);
                }
              } catch (RuntimeException e) {
                // A defect of the client must not look like a quiet network.
                history.complain(name + " failed: " + e);
              }
            },
            "chaos-" + name);
    thread.setDaemon(true);
    threads.add(thread);
    thread.start();
  }
}
