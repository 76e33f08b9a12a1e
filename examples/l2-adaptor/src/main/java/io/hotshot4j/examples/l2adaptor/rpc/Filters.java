package io.hotshot4j.examples.l2adaptor.rpc;

import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import java.time.Duration;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.BooleanNode;
import tools.jackson.databind.node.StringNode;

/**
 * Log queries and polled filters. A filter is only a position in the chain, kept here: the node's
 * own filters are unlimited, resolve tags wrongly and are lost when it restarts. Thread-safe.
 */
final class Filters {
  static final int MAX_RANGE = 100_000;

  private static final int BLOCKS_PER_POLL = 256;
  private static final int RECENT_TRANSACTIONS = 8192;
  private static final int MAX_WEIGHT = 100_000;
  private static final Duration EXPIRY = Duration.ofMinutes(5);

  private enum Kind {
    LOGS,
    BLOCKS,
    TRANSACTIONS
  }

  private static final class Filter {
    final Kind kind;
    final LogFilter criteria;

    /** The first block or transaction that was not yet returned. Guarded by this. */
    long next;

    Filter(Kind kind, LogFilter criteria, long next) {
      this.kind = kind;
      this.criteria = criteria;
      this.next = next;
    }
  }

  private final NodeReader node;
  private final BlockTags tags;
  private final Cache<String, Filter> installed =
      CacheBuilder.newBuilder()
          .concurrencyLevel(1)
          .expireAfterAccess(EXPIRY)
          .maximumWeight(MAX_WEIGHT)
          .<String, Filter>weigher((_, filter) -> filter.criteria.weight())
          .build();

  // Guarded by this: a ring of the last accepted transactions.
  private final String[] recent = new String[RECENT_TRANSACTIONS];
  private long accepted;

  Filters(NodeReader node, BlockTags tags) {
    this.node = node;
    this.tags = tags;
  }

  synchronized void accepted(String hash) {
    recent[(int) (accepted++ % recent.length)] = hash;
  }

  JsonNode logs(JsonNode query) throws RpcError {
    LogFilter criteria = LogFilter.parse(query);
    if (!query.hasNonNull("blockHash")) {
      return logs(criteria);
    }
    if (!Values.isAbsent(criteria.from()) || !Values.isAbsent(criteria.to())) {
      throw Values.invalid("give either blockHash or fromBlock and toBlock");
    }
    return node.readExpensive("eth_getLogs", query);
  }

  private JsonNode logs(LogFilter criteria) throws RpcError {
    long head = node.head();
    long from = tags.number(criteria.from(), head);
    long to = tags.number(criteria.to(), head);
    // Pollers ask from the block after their last one to a tag that may not have moved.
    if (from > to && criteria.to().asString("").startsWith("0x")) {
      throw Values.invalid("invalid block range: fromBlock " + from + " is above toBlock " + to);
    }
    long last = Math.min(to, head);
    if (last - from >= MAX_RANGE) {
      throw new RpcError(
          RpcError.LIMIT,
          "the block range may span at most %s blocks, not %s; split it"
              .formatted(MAX_RANGE, last - from + 1));
    }
    return from > last
        ? Values.JSON.arrayNode()
        : node.readExpensive("eth_getLogs", criteria.query(from, last));
  }

  JsonNode newLogFilter(JsonNode query) throws RpcError {
    LogFilter criteria = LogFilter.parse(query);
    if (query.hasNonNull("blockHash")) {
      throw Values.invalid("a filter cannot have a blockHash; use eth_getLogs");
    }
    long head = node.head();
    long next = last(criteria, head) + 1;
    if (criteria.from().asString("").startsWith("0x")) {
      next = Math.max(next, tags.number(criteria.from(), head));
    }
    return install(new Filter(Kind.LOGS, criteria, next));
  }

  JsonNode newBlockFilter() throws RpcError {
    return install(new Filter(Kind.BLOCKS, LogFilter.ALL, node.head() + 1));
  }

  synchronized JsonNode newTransactionFilter() {
    return install(new Filter(Kind.TRANSACTIONS, LogFilter.ALL, accepted));
  }

  private JsonNode install(Filter filter) {
    String id = Values.newId();
    installed.put(id, filter);
    return StringNode.valueOf(id);
  }

  JsonNode uninstall(JsonNode id) {
    return BooleanNode.valueOf(installed.asMap().remove(id.asString("")) != null);
  }

  JsonNode allLogs(JsonNode id) throws RpcError {
    Filter filter = find(id);
    if (filter.kind != Kind.LOGS) {
      throw notFound();
    }
    return logs(filter.criteria);
  }

  JsonNode changes(JsonNode id) throws RpcError {
    Filter filter = find(id);
    synchronized (filter) {
      return switch (filter.kind) {
        case LOGS -> newLogs(filter);
        case BLOCKS -> newBlocks(filter);
        case TRANSACTIONS -> newTransactions(filter);
      };
    }
  }

  private long last(LogFilter criteria, long head) throws RpcError {
    return Math.min(head, tags.number(criteria.to(), head));
  }

  private JsonNode newLogs(Filter filter) throws RpcError {
    long blocks = Math.min(MAX_RANGE, last(filter.criteria, node.head()) - filter.next + 1);
    if (blocks <= 0) {
      return Values.JSON.arrayNode();
    }
    Page page = page(filter.criteria, filter.next, filter.next + blocks - 1);
    filter.next = page.last() + 1;
    return page.logs();
  }

  /** The logs of a range of blocks, and the last block of that range. */
  record Page(JsonNode logs, long last) {}

  /** Returns the logs of as much of an inclusive range as fits into one response. */
  Page page(LogFilter criteria, long from, long to) throws RpcError {
    try {
      return new Page(node.readExpensive("eth_getLogs", criteria.query(from, to)), to);
    } catch (RpcError e) {
      if (from == to || !NodeReader.isTooLarge(e)) {
        throw e;
      }
      return page(criteria, from, from + (to - from) / 8);
    }
  }

  private JsonNode newBlocks(Filter filter) throws RpcError {
    ArrayNode hashes = Values.JSON.arrayNode();
    long last = Math.min(node.head(), filter.next + BLOCKS_PER_POLL - 1);
    node.headers(filter.next, last).forEach(header -> hashes.add(header.path("hash")));
    filter.next += hashes.size();
    return hashes;
  }

  private synchronized JsonNode newTransactions(Filter filter) {
    ArrayNode hashes = Values.JSON.arrayNode();
    for (long i = Math.max(filter.next, accepted - recent.length); i < accepted; i++) {
      hashes.add(recent[(int) (i % recent.length)]);
    }
    filter.next = accepted;
    return hashes;
  }

  private Filter find(JsonNode id) throws RpcError {
    Filter filter = installed.getIfPresent(id.asString(""));
    if (filter == null) {
      throw notFound();
    }
    return filter;
  }

  /** Geth's code and text, on which clients install the filter again. */
  private static RpcError notFound() {
    return new RpcError(RpcError.REFUSED, "filter not found");
  }
}
