package io.hotshot4j.harness;

import io.hotshot4j.support.internal.time.Scheduler;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.EnumMap;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.Callable;
import tools.jackson.databind.JsonNode;

/**
 * An L1 with a block each second, behind a provider that limits, lags, prunes and loses answers.
 * doc/contributing/testing.md lists its rules and their sources. Thread-safe.
 */
public final class HostedProvider implements AutoCloseable {
  private static final int CALLS_PER_SECOND = 6;
  private static final int LATE_PERCENT = 30;
  private static final int LOST_PERCENT = 3;
  private static final int SPIKE = 20;
  private static final Duration SECOND = Duration.ofSeconds(1);

  /** A fault that a client has met. */
  public enum Trouble {
    RATE_LIMIT,
    /** Counted only if the answer differs from the current one. */
    LATE_READ,
    PRUNED_STATE,
    LOST_READ,
    /** The pool has taken a transaction, and its sender got no answer. */
    LOST_SEND,
    /** A transaction has missed a block. */
    CAP_BELOW_BASE_FEE
  }

  private final Scheduler time;
  private final long began;
  private final Random random;
  private final Anvil anvil;
  private final GethNode node;
  private final ProxyProvider proxy;
  private final Scheduler.Task miner;
  private final Map<Trouble, Integer> troubles = new EnumMap<>(Trouble.class);
  private final Deque<Long> admitted = new ArrayDeque<>();
  private int readsUntilLoss;
  private long transactions;
  private boolean isSpikeDue;

  /** Starts one in real time, with the seed in {@code HOTSHOT4J_SEED} or a random one. */
  public static HostedProvider start(Path anvil) throws IOException {
    String seed = System.getenv().getOrDefault("HOTSHOT4J_SEED", "" + new Random().nextInt());
    System.out.println("hosted provider: HOTSHOT4J_SEED=" + seed);
    return new HostedProvider(anvil, Scheduler.SYSTEM, seed.hashCode());
  }

  /** Starts anvil and the provider. The seed chooses the reads that are late or lost. */
  public HostedProvider(Path program, Scheduler time, long seed) throws IOException {
    this.time = time;
    began = time.nanoTime();
    random = new Random(seed);
    readsUntilLoss = nextLoss();
    anvil = new Anvil(program, "--no-mining");
    node = new GethNode(anvil, this::count);
    proxy = new ProxyProvider(this::answer);
    miner = time.start("l1-miner", this::keepMining);
  }

  public URI url() {
    return proxy.url();
  }

  /** Returns the chain itself, to fund accounts and read the truth. Do not mine on it. */
  public Anvil anvil() {
    return anvil;
  }

  /** Raises the base fee twentyfold, for good, as soon as the pool has taken a transaction. */
  public synchronized void spikeAfterNextTransaction() {
    isSpikeDue = true;
  }

  /**
   * Mines until all present blocks are final. From then on finality is at least 128 blocks behind,
   * so that the finalized block has no state.
   */
  public synchronized void finalizeBeyondStates() throws IOException {
    node.finalizeBeyondStates();
  }

  /**
   * Calls {@link #finalizeBeyondStates} after each transaction of an account from now on, so that
   * its payments need not wait for 128 blocks.
   */
  public synchronized void finalizeTransactionsOf(String account) {
    node.hurry(account);
  }

  /** Waits for a condition, which counts as false while it throws an exception. */
  public void await(String what, Callable<Boolean> condition) {
    Eventually.retryUntil(what, condition);
    System.out.printf("after %s ms: %s%n", millis(), what);
  }

  /** Returns the kinds of trouble that clients have met. */
  public synchronized Set<Trouble> troubles() {
    return Set.copyOf(troubles.keySet());
  }

  /** Fails unless clients meet every kind. A node meets pruned state only at its next poll. */
  public void awaitAllTroubles() {
    Eventually.until(
        "every kind of trouble",
        () -> troubles().size() == Trouble.values().length,
        this::troubles);
  }

  private void keepMining() {
    try {
      while (true) {
        time.sleep(SECOND);
        synchronized (this) {
          node.mine();
        }
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    } catch (IOException e) {
      if (!Thread.currentThread().isInterrupted()) {
        throw new UncheckedIOException(e);
      }
    }
  }

  private synchronized JsonNode answer(JsonNode request) throws IOException {
    String method = ProxyProvider.method(request);
    Object outcome = "429";
    try {
      admit();
      outcome = "lost";
      JsonNode response = method.equals("eth_sendRawTransaction") ? send(request) : read(request);
      outcome = response.has("error") ? response.get("error") : response.path("result");
      return response;
    } finally {
      String line = "%s %s %s %s".formatted(millis(), method, request.get("params"), outcome);
      System.out.println(
          "%.140s".formatted(line.replaceAll("(0x\\w{8})\\w{12,}(\\w{4})", "$1..$2")));
    }
  }

  private void admit() throws IOException {
    long now = millis();
    admitted.removeIf(at -> now - at >= SECOND.toMillis());
    if (admitted.size() == CALLS_PER_SECOND) {
      count(Trouble.RATE_LIMIT);
      throw new ProxyProvider.Refusal(429, 1);
    }
    admitted.add(now);
  }

  private JsonNode send(JsonNode request) throws IOException {
    JsonNode response = node.answer(request, 0);
    if (response.has("result")) {
      if (isSpikeDue) {
        isSpikeDue = false;
        node.multiplyBaseFee(SPIKE);
      }
      if (transactions++ % 2 == 0) {
        throw lost(Trouble.LOST_SEND);
      }
    }
    return response;
  }

  private JsonNode read(JsonNode request) throws IOException {
    if (readsUntilLoss-- == 0) {
      readsUntilLoss = nextLoss();
      throw lost(Trouble.LOST_READ);
    }
    JsonNode current = node.answer(request, 0);
    JsonNode response = random.nextInt(100) < LATE_PERCENT ? node.answer(request, 1) : current;
    if (!response.equals(current)) {
      count(Trouble.LATE_READ);
    }
    return response;
  }

  /** The gap is bounded, so that even a short test loses a read with every seed. */
  private int nextLoss() {
    return random.nextInt(200 / LOST_PERCENT);
  }

  private IOException lost(Trouble trouble) {
    count(trouble);
    return new IOException("the answer is lost");
  }

  private void count(Trouble trouble) {
    troubles.merge(trouble, 1, Integer::sum);
  }

  private long millis() {
    return (time.nanoTime() - began) / 1_000_000;
  }

  /** Stops everything, and prints the counts. */
  @Override
  public void close() {
    miner.stop();
    proxy.close();
    anvil.close();
    synchronized (this) {
      System.out.printf("%s calls in %s ms: %s%n", proxy.calls(), millis(), troubles);
    }
  }
}
