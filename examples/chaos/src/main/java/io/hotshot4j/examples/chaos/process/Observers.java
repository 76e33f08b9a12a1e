package io.hotshot4j.examples.chaos.process;

import io.hotshot4j.examples.chaos.history.History;
import io.hotshot4j.examples.chaos.history.Transactions;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;

/**
 * Sequencers that are no members and have nothing: each comes, asks for all blocks there are,
 * submits transactions, sees them decided, goes without a word, and is followed by another one.
 */
final class Observers implements AutoCloseable {
  private static final int TRANSACTIONS = 20;
  private static final int LONGEST_STAY_MILLIS = 10_000;

  private final ProcessNetwork network;
  private final History history;
  private final List<Thread> threads = new ArrayList<>();
  private volatile boolean leaving;

  Observers(ProcessNetwork network, History history, long seed, int count) {
    this.network = network;
    this.history = history;
    for (int i = 1; i <= count; i++) {
      String name = "observer-" + Long.toHexString(seed & 0xffffff) + "-" + i;
      Random random = new Random(seed + i);
      Thread thread = new Thread(() -> run(name, random), "chaos-" + name);
      thread.setDaemon(true);
      threads.add(thread);
    }
    threads.forEach(Thread::start);
  }

  /** Nobody comes any more; returns when the last one is gone. */
  void leave() {
    leaving = true;
    Eventually.ended(threads, "exits");
  }

  /** Ends them; their processes go with the network. */
  @Override
  public void close() {
    leaving = true;
    threads.forEach(Thread::interrupt);
  }

  private void run(String name, Random random) {
    try {
      for (int visit = 1; !leaving; visit++) {
        visit(name + "-" + visit, random);
      }
    } catch (RuntimeException e) {
      history.complain(name + ": " + e.getMessage());
    }
  }

  private void visit(String name, Random random) {
    long height = history.height();
    ProcessNetwork.Observer observer = network.observer(name);
    NodeApi api = observer.api();
    observer.program().start();
    try {
      Eventually.until(
          name + " has all blocks up to height " + height, () -> api.height().orElse(-1) >= height);
      List<String> hashes = new ArrayList<>();
      for (int i = 1; i <= TRANSACTIONS; i++) {
        hashes.add(submit(api, name + "-" + i));
      }
      for (String hash : hashes) {
        Eventually.until(
            "a transaction that " + name + " accepted is decided",
            () -> api.transaction(hash).filter(NodeApi.Answer::isOk).isPresent());
      }
      long end =
          System.nanoTime() + Duration.ofMillis(random.nextInt(LONGEST_STAY_MILLIS)).toNanos();
      while (!leaving && System.nanoTime() < end) {
        Eventually.pause(100);
      }
    } finally {
      observer.program().kill();
    }
  }

  private String submit(NodeApi api, String what) {
    byte[] payload = what.getBytes(StandardCharsets.US_ASCII);
    String hash = Transactions.hash(0, payload);
    history.submitting(hash, what);
    Eventually.until(
        what + " is accepted",
        () -> api.submit(0, payload).filter(NodeApi.Answer::isOk).isPresent());
    return hash;
  }
}
