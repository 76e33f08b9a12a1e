package io.hotshot4j.examples.l2adaptor.outbox;

import com.google.common.util.concurrent.MoreExecutors;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.client.TransactionStatus;
import io.hotshot4j.examples.ethereum.EthereumAddress;
import io.hotshot4j.examples.ethereum.JsonRpcClient;
import io.hotshot4j.examples.ethereum.JsonRpcException;
import io.hotshot4j.examples.ethereum.SignedTransaction;
import io.hotshot4j.examples.l2adaptor.feed.FeedListener;
import io.hotshot4j.examples.l2adaptor.feed.Progress;
import io.hotshot4j.examples.l2adaptor.feed.Skip;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Submits each account's transactions to HotShot one at a time, because the rollup skips a
 * transaction that is ordered ahead of a lower nonce. An accepted transaction stays here until it
 * is executed, surviving node failures and, with a storage directory, restarts.
 */
public final class Outbox implements FeedListener, AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(Outbox.class);

  /** Most transactions, of all accounts and of one. */
  static final int MAX_TRANSACTIONS = 10_000;

  static final int MAX_OF_ACCOUNT = 64;
  private static final long MAX_BYTES = 64L << 20;

  /** After this HotShot is asked what has become of a transaction, or given it again. */
  private static final long PATIENCE_NANOS = TimeUnit.SECONDS.toNanos(5);

  /** After this one that has not been sent is looked at again. */
  private static final long RETRY_NANOS = TimeUnit.SECONDS.toNanos(1);

  /** Most accounts that are looked at in one go. */
  private static final int MOST_QUESTIONS = 500;

  private final Hotshot hotshot;
  private final Nonces rollup;
  private final LongSupplier nanoClock;
  private final OutboxFile file;
  private final Executor sender;
  private final Runnable end;

  // Guarded by this.
  private final Map<EthereumAddress, NavigableMap<Long, Waiting>> accounts = new HashMap<>();
  private final Map<EthereumAddress, Long> nonces = new HashMap<>();
  private final Map<Hash, Waiting> all = new HashMap<>();
  private long bytes;
  private long fedUntil;

  /** Opens an outbox and recovers any transactions stored in {@code directory}. */
  public static Outbox open(Hotshot hotshot, Nonces rollup, Optional<Path> directory) {
    ScheduledExecutorService sender =
        Executors.newSingleThreadScheduledExecutor(task -> new Thread(task, "rollup-outbox"));
    Outbox outbox =
        new Outbox(
            hotshot,
            rollup,
            OutboxFile.open(directory),
            sender,
            () -> MoreExecutors.shutdownAndAwaitTermination(sender, Duration.ofSeconds(10)),
            System::nanoTime);
    sender.scheduleWithFixedDelay(outbox::tick, 1, 1, TimeUnit.SECONDS);
    return outbox;
  }

  /** Opens an outbox for a rollup node, and resumes the stored transactions. */
  public static Outbox open(
      Hotshot hotshot, JsonRpcClient rollup, Progress progress, Optional<Path> directory) {
    Outbox outbox = open(hotshot, nonces(rollup), directory);
    resume(outbox, nonces(rollup));
    return outbox;
  }

  private static Nonces nonces(JsonRpcClient rollup) {
    return account -> {
      try {
        String nonce =
            rollup.call("eth_getTransactionCount", account.toString(), "latest").asText();
        return Long.parseLong(nonce.replaceFirst("0x", ""), 16);
      } catch (JsonRpcException | NumberFormatException e) {
        throw new IOException("cannot get a nonce from " + rollup.server() + ": " + e, e);
      }
    };
  }

  /** What was accepted before the last end goes on from where its accounts are now. */
  private static void resume(Outbox outbox, Nonces nonces) {
    List<EthereumAddress> accounts = outbox.unfinished();
    if (!accounts.isEmpty()) {
      LOG.info("recovered {} pending transactions from the previous run", outbox.size());
    }
    for (EthereumAddress account : accounts) {
      try {
        outbox.resume(account, nonces.of(account));
      } catch (IOException e) {
        throw new IllegalArgumentException(e.getMessage(), e);
      }
    }
  }

  /**
   * Runs what waits for HotShot on an executor.
   *
   * @param end ends that
   */
  Outbox(
      Hotshot hotshot,
      Nonces rollup,
      OutboxFile file,
      Executor sender,
      Runnable end,
      LongSupplier nanoClock) {
    this.end = end;
    this.hotshot = hotshot;
    this.rollup = rollup;
    this.file = file;
    this.sender = sender;
    this.nanoClock = nanoClock;
    synchronized (this) {
      file.read(transaction -> put(new Waiting(transaction)));
    }
  }

  /** Those of before the last end whose accounts' nonces are to be told with {@link #resume}. */
  public synchronized List<EthereumAddress> unfinished() {
    return accounts.keySet().stream().filter(account -> !nonces.containsKey(account)).toList();
  }

  /** Goes on with the transactions of an account from before the last end. */
  public synchronized void resume(EthereumAddress account, long nonce) {
    settle(account, nonce);
  }

  /**
   * Takes a transaction, and sends it if it is its turn.
   *
   * @param nonce of its account in the rollup's state
   */
  public synchronized void add(SignedTransaction transaction, long nonce) throws OutboxException {
    EthereumAddress account = transaction.sender();
    settle(account, nonce);
    if (all.containsKey(transaction.hash())) {
      throw OutboxException.refused("already known: transaction " + transaction.hash());
    }
    NavigableMap<Long, Waiting> queue = accounts.getOrDefault(account, new TreeMap<>());
    Waiting before = queue.get(transaction.transaction().nonce());
    if (before != null) {
      requireReplaceable(before, transaction);
    } else if (queue.size() >= MAX_OF_ACCOUNT) {
      throw OutboxException.full(
          "account " + account + " already has " + MAX_OF_ACCOUNT + " pending transactions");
    }
    boolean isNext = transaction.transaction().nonce() == nonces.getOrDefault(account, nonce);
    requireRoom(before == null ? 0 : before.length(), transaction, isNext);
    put(new Waiting(transaction));
    nonces.merge(account, nonce, Math::max);
    file.add(transaction);
    sendFirst(account);
  }

  /**
   * One that can be executed takes the place of those that wait for a transaction that nobody has
   * sent: they may wait forever.
   */
  private void requireRoom(int freed, SignedTransaction transaction, boolean isNext)
      throws OutboxException {
    long more = transaction.encoded().length() - freed;
    while ((freed == 0 && all.size() >= MAX_TRANSACTIONS) || bytes + more > MAX_BYTES) {
      Optional<Waiting> stuck = isNext ? lastWithoutTurn() : Optional.empty();
      if (stuck.isEmpty()) {
        throw OutboxException.full("too many pending transactions; try again later");
      }
      drop(stuck.get(), "the outbox is full and an earlier nonce is missing");
    }
  }

  private Optional<Waiting> lastWithoutTurn() {
    return accounts.entrySet().stream()
        .filter(entry -> !entry.getValue().firstKey().equals(nonces.get(entry.getKey())))
        .map(entry -> entry.getValue().lastEntry().getValue())
        .findFirst();
  }

  private static void requireReplaceable(Waiting before, SignedTransaction transaction)
      throws OutboxException {
    if (before.sent) {
      throw OutboxException.refused(
          "replacement transaction underpriced: the transaction with this nonce was already "
              + "submitted");
    }
    if (!isTenthHigher(
            transaction.transaction().maxFee(), before.transaction.transaction().maxFee())
        || !isTenthHigher(
            transaction.transaction().maxPriorityFee(),
            before.transaction.transaction().maxPriorityFee())) {
      throw OutboxException.refused(
          "replacement transaction underpriced: both fees must be at least 10% higher than "
              + "those of the pending transaction");
    }
  }

  private static boolean isTenthHigher(BigInteger fee, BigInteger before) {
    return fee.multiply(BigInteger.TEN).compareTo(before.multiply(BigInteger.valueOf(11))) >= 0;
  }

  /** The nonce behind those that wait without a gap. */
  public synchronized long nextNonce(EthereumAddress account, long nonce) {
    NavigableMap<Long, Waiting> queue = accounts.getOrDefault(account, new TreeMap<>());
    long next = nonce;
    while (queue.containsKey(next)) {
      next++;
    }
    return next;
  }

  /** A transaction that waits. */
  public synchronized Optional<SignedTransaction> find(Hash hash) {
    return Optional.ofNullable(all.get(hash)).map(waiting -> waiting.transaction);
  }

  /**
   * Waits until a transaction waits no more, but not for longer than this; at once if it never did.
   */
  public synchronized void awaitEnd(Hash hash, Duration most) throws InterruptedException {
    long end = nanoClock.getAsLong() + most.toNanos();
    while (all.containsKey(hash)) {
      long millis = TimeUnit.NANOSECONDS.toMillis(end - nanoClock.getAsLong());
      if (millis <= 0) {
        return;
      }
      wait(millis);
    }
  }

  /** How many wait. */
  public synchronized int size() {
    return all.size();
  }

  @Override
  public synchronized void ordered(SignedTransaction transaction, Optional<Skip> skipped) {
    EthereumAddress account = transaction.sender();
    if (skipped.isEmpty()) {
      settle(account, transaction.transaction().nonce() + 1);
      return;
    }
    Waiting waiting = all.get(transaction.hash());
    if (waiting == null) {
      return;
    }
    if (skipped.get().tooEarly()) {
      waiting.attempt++;
      waiting.sent = false;
    } else {
      drop(waiting, skipped.get().reason());
    }
    sendFirst(account);
  }

  @Override
  public synchronized void reached(long height) {
    fedUntil = height;
  }

  /** The account has this nonce: what is below it is done, and the next one has its turn. */
  private void settle(EthereumAddress account, long nonce) {
    NavigableMap<Long, Waiting> queue = accounts.get(account);
    if (queue == null) {
      return;
    }
    long known = nonces.merge(account, nonce, Math::max);
    new ArrayList<>(queue.headMap(known).values()).forEach(done -> remove(account, done));
    sendFirst(account);
  }

  /** In the place of the one with its nonce, if there is one. */
  private void put(Waiting waiting) {
    EthereumAddress account = waiting.transaction.sender();
    Waiting before =
        accounts.computeIfAbsent(account, one -> new TreeMap<>()).put(waiting.nonce(), waiting);
    if (before != null) {
      forget(before);
    }
    waiting.lastTryNanos = nanoClock.getAsLong();
    all.put(waiting.transaction.hash(), waiting);
    bytes += waiting.length();
  }

  private void forget(Waiting waiting) {
    all.remove(waiting.transaction.hash());
    bytes -= waiting.length();
    notifyAll();
  }

  /** Gives one up that was accepted. */
  private void drop(Waiting waiting, String reason) {
    LOG.info("dropped transaction {}: {}", waiting.transaction.hash(), reason);
    file.drop(waiting.transaction);
    remove(waiting.transaction.sender(), waiting);
  }

  private void remove(EthereumAddress account, Waiting waiting) {
    NavigableMap<Long, Waiting> queue = accounts.get(account);
    if (queue != null && queue.remove(waiting.nonce(), waiting)) {
      forget(waiting);
      if (queue.isEmpty()) {
        accounts.remove(account);
        nonces.remove(account);
      }
      file.remove(all.values(), bytes);
    }
  }

  private void sendFirst(EthereumAddress account) {
    NavigableMap<Long, Waiting> queue = accounts.get(account);
    if (queue != null && queue.firstKey().equals(nonces.get(account))) {
      Waiting first = queue.firstEntry().getValue();
      if (!first.sent) {
        first.sent = true;
        send(first);
      }
    }
  }

  // ---------------------------------------------------------------- on the sender's thread

  private void send(Waiting waiting) {
    waiting.lastTryNanos = nanoClock.getAsLong();
    Bytes envelope = waiting.envelope();
    try {
      sender.execute(() -> submit(waiting, envelope));
    } catch (RejectedExecutionException e) {
      LOG.debug("shutting down; {} remains in the outbox file", waiting.transaction.hash());
    }
  }

  private void submit(Waiting waiting, Bytes envelope) {
    try {
      hotshot.submit(envelope);
    } catch (RuntimeException e) {
      LOG.warn("cannot submit {}, will retry: {}", waiting.transaction.hash(), e.getMessage());
      synchronized (this) {
        waiting.sent = false;
      }
    }
  }

  /** Sends again what failed, and asks after what takes too long. */
  void tick() {
    try {
      for (Waiting waiting : overdue()) {
        askAfter(waiting);
      }
    } catch (IOException | RuntimeException e) {
      LOG.debug("cannot check pending transactions: {}", e.getMessage());
    }
  }

  /** The first of each account that has been silent for too long, the longest silence first. */
  private synchronized List<Waiting> overdue() {
    long now = nanoClock.getAsLong();
    List<Waiting> overdue =
        accounts.values().stream()
            .map(queue -> queue.firstEntry().getValue())
            .filter(
                first -> now - first.lastTryNanos >= (first.sent ? PATIENCE_NANOS : RETRY_NANOS))
            .sorted(Comparator.comparingLong(first -> first.lastTryNanos - now))
            .limit(MOST_QUESTIONS)
            .toList();
    overdue.forEach(first -> first.lastTryNanos = now);
    return overdue;
  }

  /**
   * The rollup's state is looked at first. What is told here of it may be old by the time it comes,
   * and of a transaction that was executed while the rollup node was lost sight of nothing is told.
   */
  private void askAfter(Waiting waiting) throws IOException {
    EthereumAddress account = waiting.transaction.sender();
    Optional<Bytes> sent = sentEnvelope(waiting);
    resume(account, rollup.of(account));
    if (sent.isEmpty() || sentEnvelope(waiting).isEmpty()) {
      return;
    }
    TransactionStatus status = hotshot.status(sent.get());
    if (status.isDecided()) {
      again(waiting, status.height());
    } else {
      submit(waiting, sent.get());
    }
  }

  private synchronized Optional<Bytes> sentEnvelope(Waiting waiting) {
    return waiting.sent && all.get(waiting.transaction.hash()) == waiting
        ? Optional.of(waiting.envelope())
        : Optional.empty();
  }

  /** It was decided before it came here, at a moment when the account could not send it. */
  private synchronized void again(Waiting waiting, long height) {
    if (height < fedUntil && all.get(waiting.transaction.hash()) == waiting) {
      waiting.attempt++;
      send(waiting);
    }
  }

  @Override
  public void close() {
    end.run();
    file.close();
  }
}
