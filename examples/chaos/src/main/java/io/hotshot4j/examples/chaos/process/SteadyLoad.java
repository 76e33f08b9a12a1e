package io.hotshot4j.examples.chaos.process;

import io.hotshot4j.examples.chaos.history.History;
import io.hotshot4j.examples.chaos.history.Transactions;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.function.IntUnaryOperator;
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
  private final Map<Integer, Progress> byNode = new TreeMap<>();
  private final Progress overall = new Progress();

  /** The pauses in which a height does not rise. */
  private static final class Progress {
    private final Stretch pause = new Stretch();
    private long height;

    void onHeight(long told) {
      if (told > height) {
        height = told;
        long now = System.nanoTime();
        pause.end(now);
        pause.since(now);
      }
    }

    Duration take() {
      pause.look(System.nanoTime());
      return pause.take();
    }
  }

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
              choose(random::nextInt, node -> true)
                  .ifPresent(node -> submitIfTarget(node, random.nextInt(LONGEST_PADDING))));
    }
    for (int i = 0; i < READERS; i++) {
      AtomicInteger turn = new AtomicInteger();
      int share = i; // History needs the readings of one node in order.
      repeat(
          "reader-" + i,
          Duration.ofMillis(POLL_MILLIS).toNanos(),
          () ->
              choose(count -> turn.getAndIncrement() % count, node -> node % READERS == share)
                  .ifPresent(this::read));
    }
  }

  /** Sends requests to a node from now on. */
  void serve(int node) {
    targets.add(node);
    synchronized (this) {
      byNode.putIfAbsent(node, new Progress());
    }
  }

  /** Sends no more transactions to a node; returns when the last one has been answered. */
  void withdraw(int node) {
    synchronized (this) {
      byNode.remove(node);
    }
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
    return overall.take();
  }

  /** The same for each node that receives load, whatever the others have decided meanwhile. */
  synchronized Duration takeLongestPauseOfANode() {
    Duration longest = Duration.ZERO;
    for (Progress progress : byNode.values()) {
      longest = Collections.max(List.of(longest, progress.take()));
    }
    return longest;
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
      onHeight(node, told);
    }
  }

  private synchronized void onHeight(int node, long told) {
    overall.onHeight(told);
    Optional.ofNullable(byNode.get(node)).ifPresent(progress -> progress.onHeight(told));
  }

  private Optional<Integer> choose(IntUnaryOperator index, Predicate<Integer> among) {
    List<Integer> nodes = targets.stream().filter(among).toList();
    return nodes.isEmpty()
        ? Optional.empty()
        : Optional.of(nodes.get(index.applyAsInt(nodes.size())));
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
