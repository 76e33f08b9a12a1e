package io.hotshot4j.engine.internal.relay;

import io.hotshot4j.api.NotAdmittedException;
import io.hotshot4j.api.SubmitResult;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.ethereum.internal.http.JsonRpc;
import io.hotshot4j.support.internal.json.JsonException;
import io.hotshot4j.support.internal.text.SettingName;
import io.hotshot4j.support.internal.thread.FutureFailures;
import io.hotshot4j.support.internal.time.LongWaitLogger;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Relays transactions between execution clients through the consensus network, so that the clients
 * need not be peers. Transactions in the local client's pool go to the node, which forwards them to
 * the next leaders. Those that the node receives go to the local client's pool.
 */
public final class Relay {
  public static final SettingName ETH_URL =
      new SettingName("ETH_URL", "EngineClient.Builder.ethUrl");

  private static final Logger LOG = LoggerFactory.getLogger(Relay.class);
  private static final long POLL_MILLIS = 40;
  private static final long RESCAN_NANOS = TimeUnit.SECONDS.toNanos(5);

  /** The time between attempts to send the forced transactions whose call has failed. */
  private static final long RESEND_NANOS = TimeUnit.SECONDS.toNanos(5);

  private static final long RECONCILE_NANOS = TimeUnit.SECONDS.toNanos(15);
  private static final long LOG_NANOS = TimeUnit.MINUTES.toNanos(1);

  /**
   * How long calls to the execution client are skipped after one has failed. Otherwise each queued
   * transaction would wait for the timeout while the client is unreachable.
   */
  private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(250);

  private final ClientPool pool;
  private final ScheduledExecutorService thread;
  private final LongSupplier nanoTime;
  private final RelayQueue relayQueue;
  private final LongWaitLogger waiting;
  private final AtomicLong relayed = new AtomicLong();
  private final AtomicBoolean sending = new AtomicBoolean();

  /**
   * Whether the node has failed to take a transaction, for example because its pool was full, since
   * the execution client's pool was last listed.
   */
  private final AtomicBoolean missed = new AtomicBoolean();

  /**
   * Whether this relay has already warned that the node refuses transactions because the network no
   * longer admits the node's key.
   */
  private final AtomicBoolean refused = new AtomicBoolean();

  // The following fields are used only on the relay's thread.
  private boolean failing;
  private long failedNanos;
  private long rescannedNanos;
  private long resentNanos;
  private long loggedNanos;
  private long unlogged;

  /**
   * Creates a relay.
   *
   * @param thread a single thread for the calls, which discards tasks once it is shut down
   * @param period the block period
   */
  public Relay(
      JsonRpc client, ScheduledExecutorService thread, LongSupplier nanoTime, Duration period) {
    this.pool = new ClientPool(client);
    this.thread = thread;
    this.nanoTime = nanoTime;
    this.waiting = new LongWaitLogger(nanoTime, LOG::info, LOG::warn);
    this.relayQueue = new RelayQueue(nanoTime, period);
    this.rescannedNanos = nanoTime.getAsLong() - RESCAN_NANOS;
    this.resentNanos = nanoTime.getAsLong();
    this.loggedNanos = nanoTime.getAsLong() - LOG_NANOS;
  }

  /**
   * Starts to pass the client's new transactions to the node.
   *
   * @param leads whether the node is a member, whose own blocks can take what is not relayed
   */
  public void start(Function<Bytes, CompletionStage<SubmitResult>> node, BooleanSupplier leads) {
    ClientPool.Receiver receiver =
        new ClientPool.Receiver() {
          @Override
          public boolean knows(Hash hash) {
            return relayQueue.knows(hash);
          }

          @Override
          public void accept(Hash hash, Bytes raw) {
            relayQueue.onInClient(hash);
            submit(node.apply(raw), hash, this);
          }

          @Override
          public void skip(Hash hash, String reason) {
            relayQueue.onInClient(hash);
            logSkipped(hash, reason, leads.getAsBoolean());
          }
        };
    var _ =
        thread.scheduleWithFixedDelay(
            () -> {
              call(this::resendForced);
              call(() -> poll(receiver, leads.getAsBoolean()));
            },
            0,
            POLL_MILLIS,
            TimeUnit.MILLISECONDS);
  }

  private void logSkipped(Hash hash, String reason, boolean leads) {
    long now = nanoTime.getAsLong();
    if (now - loggedNanos < LOG_NANOS) {
      unlogged++;
      LOG.debug("not relaying transaction {}: {}", hash, reason);
      return;
    }
    String others = unlogged == 0 ? "" : " (and " + unlogged + " since the last such line)";
    if (leads) {
      LOG.info("transaction {}{} waits until this member leads: {}", hash, others, reason);
    } else {
      LOG.warn(
          "this observer cannot relay transaction {}{}: {}. Send it to a member's client",
          hash,
          others,
          reason);
    }
    loggedNanos = now;
    unlogged = 0;
  }

  /**
   * Handles the node's answer to a submitted transaction. If the node refuses it because the
   * network no longer admits the node's key, it is offered again later, since that may change.
   */
  private void submit(
      CompletionStage<SubmitResult> answer, Hash hash, ClientPool.Receiver receiver) {
    var _ =
        answer.whenComplete((result, failure) -> {
          Throwable cause = failure == null ? null : FutureFailures.cause(failure);
          if (cause instanceof NotAdmittedException && !refused.getAndSet(true)) {
            LOG.warn(
                "transactions stay in the execution client: {}. If this lasts, point wallets at"
                    + " another node's client, and resend their pending transactions",
                cause.getMessage());
          }
          if (result == SubmitResult.TOO_LARGE) {
            thread.execute(() -> receiver.skip(hash, "it is too large for the node's pool"));
          } else {
            onSubmitted(hash, failure == null && result != SubmitResult.POOL_FULL);
          }
        });
  }

  private void onSubmitted(Hash hash, boolean taken) {
    if (taken) {
      refused.set(false);
      relayed.incrementAndGet();
    } else {
      relayQueue.forget(hash);
      missed.set(true);
    }
  }

  /**
   * Passes the client's new transactions to the receiver. It lists the whole pool again if the node
   * has missed some. A node that is not a member also does so regularly, since nobody else can
   * offer its expired transactions again.
   */
  private void poll(ClientPool.Receiver receiver, boolean leads) throws JsonException {
    long now = nanoTime.getAsLong();
    if ((now - rescannedNanos >= RESCAN_NANOS && missed.getAndSet(false))
        || (!leads && now - rescannedNanos >= RECONCILE_NANOS)) {
      rescannedNanos = now;
      pool.rescan();
    }
    pool.poll(receiver);
    failing = false;
    if (waiting.end()) {
      LOG.info("relaying transactions again");
    }
  }

  /** Returns the number of transactions that were passed from the client to the node. */
  public long relayed() {
    return relayed.get();
  }

  /**
   * Queues a transaction that the node has received, to be sent to the execution client. Does not
   * block.
   */
  public void offer(RawTransaction transaction) {
    relayQueue.add(transaction);
    send();
  }

  /**
   * Queues for the execution client a transaction that a user has submitted through L1. It may use
   * reserved queue capacity that peers cannot fill, and is sent until the client answers. Does not
   * block.
   */
  public void force(RawTransaction transaction) {
    relayQueue.force(transaction);
    send();
  }

  /**
   * Queues for the execution client, ahead of all others, the transactions for the block that this
   * member is about to build. Does not block.
   *
   * @return completes when they have been sent
   */
  public CompletableFuture<Void> offerAll(List<RawTransaction> transactions) {
    CompletableFuture<Void> sent = relayQueue.prefer(transactions);
    send();
    return sent;
  }

  /** Returns whether the node should stop offering a transaction that no leader has included. */
  public boolean expire(Hash hash) {
    return relayQueue.expire(hash);
  }

  /**
   * Sends the queued transactions to the client. Each is a task of its own, so that polls get their
   * turn.
   */
  private void send() {
    if (!relayQueue.isEmpty() && sending.compareAndSet(false, true)) {
      thread.execute(() -> {
        relayQueue.next().ifPresent(this::send);
        sending.set(false);
        send();
      });
    }
  }

  private void send(RawTransaction entry) {
    call(() -> deliver(entry));
    relayQueue.remove(entry.hash());
  }

  private void resendForced() throws JsonException {
    long now = nanoTime.getAsLong();
    if (now - resentNanos >= RESEND_NANOS) {
      resentNanos = now;
      for (RawTransaction entry : relayQueue.undelivered()) {
        deliver(entry);
      }
    }
  }

  private void deliver(RawTransaction entry) throws JsonException {
    pool.add(entry.raw());
    relayQueue.onInClient(entry.hash());
  }

  private interface Call {
    void run() throws JsonException;
  }

  private void call(Call call) {
    if (failing && nanoTime.getAsLong() - failedNanos < PAUSE_NANOS) {
      return;
    }
    try {
      call.run();
    } catch (JsonException e) {
      if (!thread.isShutdown()) {
        waiting.warn(
            "cannot relay transactions: "
                + e.getMessage()
                + (". They wait until this node leads; check %s, and that the client's eth API is"
                        + " enabled")
                    .formatted(ETH_URL));
      }
      failing = true;
      failedNanos = nanoTime.getAsLong();
    }
  }
}
