package io.hotshot4j.examples.l2adaptor.outbox;

import com.google.common.util.concurrent.MoreExecutors;
import io.hotshot4j.adaptor.internal.EnvelopeSubmitter;
import io.hotshot4j.adaptor.internal.InFlightEnvelopes;
import io.hotshot4j.adaptor.internal.OutboxLog;
import io.hotshot4j.adaptor.internal.SubmitApi;
import io.hotshot4j.adaptor.internal.SubmitBatch;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.client.ClientException;
import io.hotshot4j.ethereum.internal.http.JsonRpc;
import io.hotshot4j.ethereum.internal.types.EthereumAddress;
import io.hotshot4j.ethereum.internal.types.SignedTransaction;
import io.hotshot4j.examples.l2adaptor.Rules;
import io.hotshot4j.examples.l2adaptor.chain.Stage;
import io.hotshot4j.examples.l2adaptor.feed.FeedListener;
import io.hotshot4j.examples.l2adaptor.feed.Progress;
import io.hotshot4j.examples.l2adaptor.feed.Skip;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Takes accepted transactions through HotShot until the rollup has executed them. They survive node
 * failures and, with a storage directory, restarts.
 *
 * <p>HotShot may reorder envelopes, and the rollup skips a transaction that comes before a lower
 * nonce. An account therefore has one envelope in flight at a time. Under rules 2 it holds all of
 * the account's consecutive nonces, and under rules 1 the first. The envelopes of different
 * accounts are submitted at once.
 */
public final class Outbox implements FeedListener, AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(Outbox.class);

  private static final long TICK_MILLIS = 250;

  /** After this, the rollup node is asked about an account. */
  private static final long OVERDUE_NANOS = TimeUnit.SECONDS.toNanos(5);

  /** The first pause after a skip. */
  private static final long RETRY_NANOS = TimeUnit.SECONDS.toNanos(1);

  /** Each skip doubles the pause, this often at most: every attempt costs space on L1. */
  private static final int MAX_DOUBLINGS = 9;

  /** The number of accounts that one tick asks about, at most. */
  private static final int MAX_QUESTIONS = 100;

  /**
   * What an outbox runs on.
   *
   * @param sender runs the submissions
   * @param end stops the threads
   * @param firstSalt the start of the numbers that make envelopes differ
   */
  record Host(Executor sender, Runnable end, LongSupplier nanoClock, long firstSalt) {}

  private final SubmitApi hotshot;
  private final EnvelopeSubmitter<OutboxEnvelope> submitter;
  private final AccountState.Source rollup;
  private final Progress progress;
  private final OutboxLog<SignedTransaction> file;
  private final Host host;
  private volatile Consumer<SignedTransaction> onAccepted = _ -> {};

  /** Keeps a lasting defect from being logged at every tick. Only {@link #tick} uses it. */
  private long quietUntilNanos;

  // Guarded by this.
  private final Pool pool;

  /** The accounts that may be ready, in the order in which they became so. */
  private final Set<EthereumAddress> ready = new LinkedHashSet<>();

  private final InFlightEnvelopes<OutboxEnvelope> inFlight;
  private long salt;

  private long executions;

  /** Opens an outbox, which resumes any transactions that are stored in {@code directory}. */
  public static Outbox open(
      SubmitApi hotshot, JsonRpc rollup, Progress progress, Optional<Path> directory) {
    OutboxLog<SignedTransaction> file = OutboxFile.open(directory);
    // One thread each for submitting, checking and syncing, since any of them may block.
    ScheduledExecutorService threads =
        Executors.newScheduledThreadPool(3, Thread.ofPlatform().name("rollup-outbox").factory());
    Runnable end = () -> MoreExecutors.shutdownAndAwaitTermination(threads, Duration.ofSeconds(10));
    Outbox outbox =
        new Outbox(
            hotshot,
            account -> AccountState.parse(rollup.call(AccountState.calls(account))),
            progress,
            file,
            Pool.Limits.DEFAULT,
            new Host(threads, end, System::nanoTime, ThreadLocalRandom.current().nextLong()));
    threads.scheduleWithFixedDelay(outbox::tick, TICK_MILLIS, TICK_MILLIS, TimeUnit.MILLISECONDS);
    threads.scheduleWithFixedDelay(file::sync, TICK_MILLIS, TICK_MILLIS, TimeUnit.MILLISECONDS);
    return outbox;
  }

  Outbox(
      SubmitApi hotshot,
      AccountState.Source rollup,
      Progress progress,
      OutboxLog<SignedTransaction> file,
      Pool.Limits limits,
      Host host) {
    this.hotshot = hotshot;
    this.rollup = rollup;
    this.progress = progress;
    this.file = file;
    this.host = host;
    this.pool = new Pool(limits, file);
    this.salt = host.firstSalt();
    Packer packer = new Packer();
    this.submitter = new EnvelopeSubmitter<>(hotshot, packer, host.sender());
    this.inFlight = new InFlightEnvelopes<>(packer, submitter, host.nanoClock());
    this.quietUntilNanos = now();
    for (SignedTransaction stored : file.read()) {
      Waiting waiting = new Waiting(stored, now());
      pool.recover(waiting);
      // Release 2 accepted some transactions that can never be executed.
      unfit(stored).ifPresent(reason -> pool.drop(waiting, reason));
    }
    pool.accounts().forEach(account -> account.askedNanos = now() - OVERDUE_NANOS);
    if (pool.size() > 0) {
      LOG.info("recovered {} pending transactions from the previous run", pool.size());
    }
  }

  private long now() {
    return host.nanoClock().getAsLong();
  }

  private Optional<String> unfit(SignedTransaction transaction) {
    int limit = hotshot.maxEnvelopeBytes() - OutboxEnvelope.OVERHEAD_BYTES;
    if (transaction.encoded().length() > limit) {
      return Optional.of(
          "oversized data: transaction size %s, limit %s in this network's blocks"
              .formatted(transaction.encoded().length(), limit));
    }
    try {
      Rules.checkLimits(transaction.transaction());
      return Optional.empty();
    } catch (DecodeException e) {
      return Optional.of(String.valueOf(e.getMessage()));
    }
  }

  /** Sets the listener for accepted transactions. It must not block. */
  public void onAccepted(Consumer<SignedTransaction> listener) {
    onAccepted = listener;
  }

  /**
   * Accepts a transaction that passes {@link Rules#check}, and submits it when its turn comes.
   *
   * @param state a recent state of its sender
   */
  public void add(SignedTransaction transaction, AccountState state) throws OutboxException {
    Optional<String> unfit = unfit(transaction);
    if (unfit.isPresent()) {
      throw OutboxException.refused(unfit.get());
    }
    Waiting waiting = new Waiting(transaction, now());
    synchronized (this) {
      try {
        pool.add(waiting, state, now());
      } finally {
        changed(transaction.sender());
      }
    }
    onAccepted.accept(transaction);
  }

  /**
   * Returns the nonce after an account's consecutive transactions.
   *
   * @param nonce the account's nonce in a recent state
   */
  public synchronized long nextNonce(EthereumAddress address, long nonce) {
    long known = pool.settle(address, nonce);
    changed(address);
    return pool.account(address).map(Account::gap).orElse(known);
  }

  /** Returns a transaction that is waiting. */
  public synchronized Optional<SignedTransaction> find(Hash hash) {
    return pool.find(hash).map(waiting -> waiting.transaction);
  }

  /** Waits, for this long at most, while a transaction is on its way to being executed. */
  public synchronized void awaitEnd(Hash hash, Duration timeout) throws InterruptedException {
    long end = now() + timeout.toNanos();
    while (pool.find(hash).filter(this::isOnItsWay).isPresent() && end - now() > 0) {
      TimeUnit.NANOSECONDS.timedWait(this, end - now());
    }
  }

  /** An old one is not, or each receipt of a batch would wait in turn while HotShot is down. */
  private boolean isOnItsWay(Waiting waiting) {
    return now() - waiting.sinceNanos < OVERDUE_NANOS
        && !pool.account(waiting.transaction.sender()).orElseThrow().isStuck(waiting.nonce());
  }

  /** Returns the number of waiting transactions. */
  public synchronized int size() {
    return pool.size();
  }

  /** Returns a number that changes whenever the rollup executes a transaction. */
  public synchronized long executions() {
    return executions;
  }

  @Override
  public synchronized void ordered(SignedTransaction transaction, Optional<Skip> skipped) {
    if (skipped.isEmpty()) {
      executions++;
      pool.executed(transaction);
    } else {
      pool.find(transaction.hash()).ifPresent(waiting -> skipped(waiting, skipped.get()));
    }
    // Submitted when the block is complete, so that its accounts share an envelope again.
    markIfReady(transaction.sender());
    notifyAll();
  }

  private void skipped(Waiting waiting, Skip skip) {
    waiting.inFlight = null;
    waiting.ordered = true;
    if (!skip.tooEarly() && !waiting.held) {
      if (waiting.skips == 0) {
        LOG.info("transaction {} was skipped and waits: {}", waiting.hash, skip.reason());
        waiting.sinceNanos = now();
      }
      waiting.held = true;
      waiting.retryNanos = now() + (RETRY_NANOS << Math.min(waiting.skips++, MAX_DOUBLINGS));
    }
  }

  @Override
  public synchronized void reached(long height) {
    inFlight.reached(height);
  }

  private void changed(EthereumAddress address) {
    if (markIfReady(address)) {
      inFlight.send();
    }
  }

  private boolean markIfReady(EthereumAddress address) {
    boolean isReady = pool.account(address).filter(Account::isReady).isPresent();
    if (isReady) {
      ready.add(address);
    }
    return isReady;
  }

  // ---------------------------------------------------------------- submitting

  private final class Packer
      implements InFlightEnvelopes.Source<OutboxEnvelope>, EnvelopeSubmitter.Steps<OutboxEnvelope> {
    @Override
    public boolean mayHaveMore() {
      return !ready.isEmpty();
    }

    @Override
    public SubmitBatch<OutboxEnvelope> nextBatch() {
      Optional<Stage> stage = progress.stage();
      boolean activating =
          stage.equals(Optional.of(Stage.NEW)) && hasReady() && progress.activate();
      synchronized (Outbox.this) {
        // Packing makes an account unready, so it is in one envelope at most.
        return inFlight.nextBatch(
            activating ? Optional::empty : () -> stage.flatMap(Outbox.this::pack));
      }
    }

    @Override
    public void update(Consumer<InFlightEnvelopes<OutboxEnvelope>> step) {
      synchronized (Outbox.this) {
        step.accept(inFlight);
      }
    }

    @Override
    public void recall(OutboxEnvelope entry, boolean wasDecided) {
      for (Waiting waiting : entry.outstanding()) {
        waiting.inFlight = null;
        waiting.ordered |= wasDecided;
        markIfReady(waiting.transaction.sender());
      }
    }
  }

  private synchronized boolean hasReady() {
    return !readyAccounts(1).isEmpty();
  }

  private Optional<OutboxEnvelope> pack(Stage stage) {
    boolean bundles = stage.activation().isPresent();
    List<Account> accounts = readyAccounts(bundles ? Integer.MAX_VALUE : 1);
    if (accounts.isEmpty()) {
      return Optional.empty();
    }
    if (!bundles) {
      return Optional.of(OutboxEnvelope.single(accounts.getFirst().first().orElseThrow(), salt++));
    }
    List<List<Waiting>> runs = accounts.stream().map(Outbox::sendable).toList();
    return Optional.of(OutboxEnvelope.bundle(runs, salt++, hotshot.maxEnvelopeBytes()));
  }

  /** Returns the run of a ready account, up to a transaction that would be skipped again. */
  private static List<Waiting> sendable(Account account) {
    return account.run().stream().takeWhile(waiting -> !waiting.held).toList();
  }

  private List<Account> readyAccounts(int max) {
    List<Account> accounts = new ArrayList<>();
    for (var each = ready.iterator(); each.hasNext() && accounts.size() < max; ) {
      pool.account(each.next())
          .filter(Account::isReady)
          .ifPresentOrElse(accounts::add, each::remove);
    }
    return accounts;
  }

  // ---------------------------------------------------------------- checking

  /** Expires what is too old, and asks about what takes too long. */
  void tick() {
    try {
      tidy();
      // Until the feed has caught up, the rollup node may have any earlier state.
      if (progress.stage().isPresent()) {
        checkAccounts();
        submitter.check();
      }
    } catch (ClientException e) {
      LOG.debug("cannot check pending transactions: {}", e.getMessage());
    } catch (RuntimeException e) {
      if (now() - quietUntilNanos >= 0) {
        quietUntilNanos = now() + OVERDUE_NANOS;
        LOG.error(
            "checking pending transactions failed; the adaptor continues. Please report"
                + " this bug with the stack trace",
            e);
      }
    }
  }

  private synchronized void tidy() {

    pool.expire(now());
    pool.compact();
    inFlight.tidy();
  }

  /** The feed reports nothing of what was executed before a restart, or during a node failure. */
  private void checkAccounts() {
    try {
      for (EthereumAddress address : overdueAccounts()) {
        update(address, rollup.of(address));
      }
    } catch (IOException e) {
      LOG.debug("cannot check accounts: {}", e.getMessage());
    }
  }

  private synchronized List<EthereumAddress> overdueAccounts() {
    long now = now();
    List<Account> overdue =
        pool.accounts().stream()
            .filter(it -> now - it.askedNanos >= (it.isHeld() ? RETRY_NANOS : OVERDUE_NANOS))
            .sorted(Comparator.comparingLong(account -> account.askedNanos - now))
            .limit(MAX_QUESTIONS)
            .toList();
    overdue.forEach(account -> account.askedNanos = now);
    return overdue.stream().map(account -> account.address).toList();
  }

  private synchronized void update(EthereumAddress address, AccountState state) {
    pool.settle(address, state.nonce());
    pool.account(address)
        .flatMap(Account::first)
        .filter(first -> first.held && now() - first.retryNanos >= 0)
        .filter(
            first -> state.objection(first.transaction.transaction(), BigInteger.ZERO).isEmpty())
        .ifPresent(first -> first.held = false);
    changed(address);
    notifyAll();
  }

  @Override
  public void close() {
    host.end().run();
    file.close();
  }
}
