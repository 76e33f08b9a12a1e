package io.hotshot4j.examples.l2adaptor.rpc;

import io.hotshot4j.ethereum.internal.types.SignedTransaction;
import io.hotshot4j.examples.l2adaptor.feed.Progress;
import io.hotshot4j.support.internal.thread.RepeatingTaskThread;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The subscriptions of all WebSocket clients. One thread reads each new block from the node once,
 * however many clients there are. Thread-safe.
 */
final class Subscriptions implements AutoCloseable {
  static final int PER_CONNECTION = 128;

  private static final Logger LOG = LoggerFactory.getLogger(Subscriptions.class);

  /** 10,000 subscriptions, or fewer with long lists of addresses and topics. */
  private static final int MAX_WEIGHT = 100_000;

  private static final int BLOCKS_PER_ROUND = 64;
  private static final Duration RETRY = Duration.ofMillis(500);

  private enum Kind {
    HEADS,
    LOGS,
    HASHES,
    TRANSACTIONS
  }

  /** A subscription. Its notifications are held back until the client has been sent its id. */
  static final class Subscription {
    private final String id = Values.newId();
    private final Connection client;
    private final Kind kind;
    private final LogFilter criteria;
    private final long firstBlock;

    // Guarded by this.
    private final List<String> held = new ArrayList<>();
    private boolean isStarted;

    private Subscription(Connection client, Kind kind, LogFilter criteria, long firstBlock) {
      this.client = client;
      this.kind = kind;
      this.criteria = criteria;
      this.firstBlock = firstBlock;
    }

    String id() {
      return id;
    }

    synchronized void start() {
      isStarted = true;
      held.forEach(client::sendReserved);
      held.clear();
    }

    private synchronized void send(String result) {
      String text =
          "{\"jsonrpc\":\"2.0\",\"method\":\"eth_subscription\",\"params\":{\"subscription\":\""
              + id
              + "\",\"result\":"
              + result
              + "}}";
      if (isStarted) {
        client.send(text);
      } else if (client.reserve(text)) {
        held.add(text);
      }
    }
  }

  private final Progress progress;
  private final ReadingMethods reading;
  private final Semaphore newHead = new Semaphore(0);
  private final AtomicLong disconnects = new AtomicLong();
  private final RepeatingTaskThread worker =
      new RepeatingTaskThread("rpc-subscriptions", this::round, Subscriptions::failed);

  /** Changed only while holding this. */
  private final Map<String, Subscription> all = new ConcurrentHashMap<>();

  /** Guarded by this. */
  private int weight;

  /** The first block that was not yet announced. Used only by the worker. */
  private long next;

  Subscriptions(Progress progress, ReadingMethods reading) {
    this.progress = progress;
    this.reading = reading;
    progress.onHead(newHead::release);
    worker.start();
  }

  int size() {
    return all.size();
  }

  long disconnects() {
    return disconnects.get();
  }

  void countDisconnect() {
    disconnects.incrementAndGet();
  }

  Subscription add(Connection client, JsonNode parameters) throws RpcError {
    JsonNode option = parameters.path(1);
    Kind kind =
        switch (parameters.path(0).asString("")) {
          case "newHeads" -> Kind.HEADS;
          case "logs" -> Kind.LOGS;
          case "newPendingTransactions" ->
              option.asBoolean(false) ? Kind.TRANSACTIONS : Kind.HASHES;
          default ->
              throw Values.invalid(
                  "no subscription "
                      + Methods.shown(parameters.path(0).asString(""))
                      + "; use newHeads, logs or newPendingTransactions");
        };
    LogFilter criteria =
        kind == Kind.LOGS && !Values.isAbsent(option) ? LogFilter.parse(option) : LogFilter.ALL;
    reading.sync().requireCaughtUp();
    return register(client, kind, criteria);
  }

  private synchronized Subscription register(Connection client, Kind kind, LogFilter criteria)
      throws RpcError {
    if (of(client).size() >= PER_CONNECTION) {
      throw new RpcError(
          RpcError.LIMIT,
          "a connection may have at most "
              + PER_CONNECTION
              + " subscriptions; cancel one with eth_unsubscribe");
    }
    if (weight + criteria.weight() > MAX_WEIGHT) {
      throw new RpcError(RpcError.LIMIT, "the server has too many subscriptions; try again later");
    }
    Subscription added = new Subscription(client, kind, criteria, reading.sync().highest() + 1);
    weight += criteria.weight();
    all.put(added.id, added);
    return added;
  }

  synchronized boolean remove(Connection client, String id) {
    Subscription found = all.get(id);
    if (found == null || !found.client.equals(client)) {
      return false;
    }
    all.remove(id);
    weight -= found.criteria.weight();
    return true;
  }

  synchronized void removeAll(Connection client) {
    of(client).forEach(subscription -> remove(client, subscription.id));
  }

  private List<Subscription> of(Connection client) {
    return all.values().stream().filter(each -> each.client.equals(client)).toList();
  }

  private synchronized List<Subscription> of(Kind kind) {
    return all.values().stream().filter(each -> each.kind == kind).toList();
  }

  /** Announces a transaction that the pool accepted. Does not block. */
  void accepted(SignedTransaction transaction) {
    of(Kind.HASHES).forEach(each -> each.send("\"" + transaction.hash() + "\""));
    List<Subscription> whole = of(Kind.TRANSACTIONS);
    if (!whole.isEmpty()) {
      String text = Requests.text(PendingTransaction.json(transaction));
      whole.forEach(each -> each.send(text));
    }
  }

  private Duration round() throws InterruptedException {
    newHead.drainPermits();
    long head = progress.head();
    List<Subscription> heads = of(Kind.HEADS);
    List<Subscription> logs = of(Kind.LOGS);
    next = Math.max(next, Math.min(head + 1, Math.min(firstBlock(heads), firstBlock(logs))));
    if (next > head) {
      newHead.acquire();
      return Duration.ZERO;
    }
    try {
      announce(Math.min(head, next + BLOCKS_PER_ROUND - 1), heads, logs);
      return Duration.ZERO;
    } catch (RpcError e) {
      if (NodeReader.isTooLarge(e)) {
        // These clients would otherwise miss the block's logs without knowing.
        logs.forEach(each -> each.client.abort());
      }
      LOG.debug("cannot read block {} for subscribers: {}", next, e.getMessage());
      return RETRY;
    }
  }

  private static long firstBlock(List<Subscription> subscriptions) {
    return subscriptions.stream().mapToLong(each -> each.firstBlock).min().orElse(Long.MAX_VALUE);
  }

  /** Reads everything before it sends anything, so that a retry repeats nothing. */
  private void announce(long last, List<Subscription> heads, List<Subscription> logs)
      throws RpcError {
    Filters.Page page =
        logs.isEmpty()
            ? new Filters.Page(Values.JSON.arrayNode(), last)
            : reading.filters().page(LogFilter.ALL, next, last);
    List<ObjectNode> headers =
        heads.isEmpty() ? List.of() : reading.node().headers(next, page.last());
    for (JsonNode log : page.logs()) {
      send(log, log.path("blockNumber"), logs);
    }
    for (JsonNode header : headers) {
      send(header, header.path("number"), heads);
    }
    next = page.last() + 1;
  }

  private void send(JsonNode event, JsonNode block, List<Subscription> subscriptions)
      throws RpcError {
    long number = Values.quantity(block, "the node's block number");
    String text = Requests.text(event);
    for (Subscription each : subscriptions) {
      if (number >= each.firstBlock && each.criteria.matches(event) && all.containsKey(each.id)) {
        each.send(text);
      }
    }
  }

  private static Duration failed(RuntimeException failure) {
    LOG.error(
        "cannot announce new blocks to subscribers; the adaptor continues. Please report"
            + " this bug with the stack trace",
        failure);
    return RETRY;
  }

  @Override
  public void close() {
    worker.close();
  }
}
