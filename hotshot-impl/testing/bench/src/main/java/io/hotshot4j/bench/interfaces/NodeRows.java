package io.hotshot4j.bench.interfaces;

import static io.hotshot4j.bench.interfaces.Registry.CASH;
import static io.hotshot4j.bench.interfaces.Registry.NAMES;
import static io.hotshot4j.bench.interfaces.Row.check;
import static io.hotshot4j.state.Consistency.LOCAL;

import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.state.receipt.BlockReceipt;
import io.hotshot4j.state.receipt.CallPage;
import io.hotshot4j.state.receipt.Subscription;
import io.hotshot4j.state.typed.Table;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/** The calls that a program makes to the node that it embeds. */
final class NodeRows {
  private static final int PAGE = 100;

  /** A short operation, which returns the size of its data. */
  interface Unit {
    long run() throws Exception;
  }

  private NodeRows() {}

  /** Times a number of short operations together, because the CPU clock is coarse. */
  static void repeat(int count, Cost cost, Unit unit) throws Exception {
    long bytes =
        cost.time(() -> {
          long sum = 0;
          for (int i = 0; i < count; i++) {
            sum += unit.run();
          }
          return sum;
        });
    cost.addWork(count, bytes);
  }

  static void read(Chain chain, Cost cost) throws Exception {
    repeat(
        2_000,
        cost,
        () -> {
          Registry.Open call = chain.any(chain.calls);
          long gwei = chain.node.read(LOCAL, state -> CASH.value(state, call.owner())).join();
          check(gwei == call.gwei(), "a read has a wrong value");
          return length(CASH, Map.entry(call.owner(), gwei));
        });
  }

  static void scanAccounts(Chain chain, Cost cost) throws Exception {
    scan(chain, cost, CASH, Registry.Open::owner);
  }

  static void scanNames(Chain chain, Cost cost) throws Exception {
    scan(chain, cost, NAMES, Registry.Open::name);
  }

  /** Scans from random keys, forward and backward in turn. */
  private static <K, V> void scan(
      Chain chain, Cost cost, Table<K, V> table, Function<Registry.Open, K> key) throws Exception {
    List<K> starts =
        chain.random.ints(200, 0, chain.size).mapToObj(chain.calls::get).map(key).toList();
    List<Map.Entry<K, V>> rows = new ArrayList<>();
    cost.time(() -> {
      for (int i = 0; i < starts.size(); i++) {
        K from = starts.get(i);
        boolean isForward = i % 2 == 0;
        rows.addAll(
            chain
                .node
                .read(
                    LOCAL,
                    state ->
                        (isForward ? table.scanFrom(state, from) : table.scanBefore(state, from))
                            .limit(PAGE)
                            .toList())
                .join());
      }
      return rows;
    });
    check(rows.getFirst().getKey().equals(starts.getFirst()), "a scan begins at a wrong key");
    cost.addWork(rows.size(), rows.stream().mapToLong(row -> length(table, row)).sum());
  }

  static <K, V> long length(Table<K, V> table, Map.Entry<K, V> row) {
    return table.storeKey(row.getKey()).length() + table.values().encode(row.getValue()).length();
  }

  static void prove(Chain chain, Cost cost) throws Exception {
    repeat(1_000, cost, () -> proofLength(chain));
  }

  /** Proves a random balance. */
  static long proofLength(Chain chain) {
    Bytes key = CASH.storeKey(chain.any(chain.calls).owner());
    return chain.node.prove(LOCAL, key).join().encoded().length();
  }

  static void find(Chain chain, Cost cost) throws Exception {
    repeat(
        20,
        cost,
        () -> {
          Bytes id = Bytes.wrap(chain.any(chain.requests).toByteArray());
          for (Optional<String> from = Optional.empty(); ; ) {
            CallPage page = chain.node.findCalls(LOCAL, id, from, 1).join().value();
            if (!page.calls().isEmpty()) {
              return page.calls().getFirst().transaction().bytes().length();
            }
            from = page.next();
            check(from.isPresent(), "a search has not found its request");
          }
        });
  }

  static void subscribe(Chain chain, Cost cost) throws Exception {
    BlockHeight last = chain.height();
    CompletableFuture<BlockReceipt> end = new CompletableFuture<>();
    cost.time(() -> {
      try (Subscription receipts =
          chain.node.subscribe(
              BlockHeight.GENESIS,
              block -> {
                if (!end.isDone()) {
                  block
                      .calls()
                      .forEach(call -> cost.addWork(1, call.transaction().bytes().length()));
                }
                if (block.height().equals(last)) {
                  end.complete(block);
                }
              })) {
        return CompletableFuture.anyOf(end, receipts.ended().toCompletableFuture()).join();
      }
    });
  }
}
