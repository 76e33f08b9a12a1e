package io.hotshot4j.bench.interfaces;

import static io.hotshot4j.bench.interfaces.Registry.CASH;
import static io.hotshot4j.bench.interfaces.Registry.NAMES;
import static io.hotshot4j.bench.interfaces.Row.check;

import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.bench.load.Child;
import io.hotshot4j.rollup.RollupReader;
import io.hotshot4j.rollup.Scan;
import io.hotshot4j.server.internal.web.WebModule;
import io.hotshot4j.state.machine.Event;
import io.hotshot4j.state.typed.Account;
import io.hotshot4j.support.internal.json.Json;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Stream;

/**
 * The requests that wallets send to the first member over HTTP, with the Java and the JavaScript
 * client.
 */
final class ClientRows {
  private static final String SCRIPT = "client.mjs";

  /** The calls that one client may have in progress at a node. */
  private static final int MAX_CALLS = 250;

  private ClientRows() {}

  static void get(Chain chain, Cost cost) throws Exception {
    RollupReader reader = chain.client.reader(BlockHeight.GENESIS);
    long length = NodeRows.proofLength(chain);
    NodeRows.repeat(
        200,
        cost,
        () -> {
          Registry.Open call = chain.any(chain.calls);
          long gwei = reader.get(CASH, call.owner()).value().orElseThrow();
          check(gwei == call.gwei(), "a verified read has a wrong value");
          return length;
        });
  }

  static void scan(Chain chain, Cost cost) throws Exception {
    RollupReader reader = chain.client.reader(BlockHeight.GENESIS);
    Scan<String, Account> all = Scan.of(NAMES).limit(1_000);
    List<Map.Entry<String, Account>> rows = new ArrayList<>();
    cost.time(() -> {
      for (var page = reader.scan(all).value();
          ;
          page = reader.scan(all.from(page.next().get())).value()) {
        rows.addAll(page.rows());
        if (page.next().isEmpty()) {
          return rows;
        }
      }
    });
    cost.addWork(rows.size(), rows.stream().mapToLong(row -> NodeRows.length(NAMES, row)).sum());
  }

  static void follow(Chain chain, Cost cost) throws Exception {
    follow(chain, cost, BlockHeight.GENESIS, chain.size);
  }

  private static void follow(Chain chain, Cost cost, BlockHeight from, int count) throws Exception {
    List<Event> events = new ArrayList<>();
    cost.time(() -> {
      chain.client.follow(from, (_, block) -> events.addAll(block) && events.size() < count);
      return events;
    });
    cost.addWork(events.size(), events.stream().mapToLong(it -> it.data().length()).sum());
  }

  /** The work limit of a block allows about 24,000 of these events. */
  static void followLargeBlocks(Chain chain, Cost cost) throws Exception {
    int count = Math.min(2 * chain.size / 5, 20_000);
    follow(chain, cost, chain.announce(count), count);
  }

  /** Returns the number of calls that a client makes at once. */
  private static int concurrency(Chain chain) {
    return Math.clamp(chain.size / 250, 2, MAX_CALLS);
  }

  private static List<String> newCalls(Chain chain, int count) {
    return Stream.generate(() -> Chain.encode(Registry.Open.random(chain.random)).utf8())
        .limit(count)
        .toList();
  }

  static void call(Chain chain, Cost cost) throws Exception {
    List<String> calls = newCalls(chain, concurrency(chain));
    List<Callable<Object>> tasks = new ArrayList<>();
    calls.forEach(call -> tasks.add(() -> chain.client.execute(chain.client.sign(call))));
    try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      for (Future<Object> done : cost.time(() -> threads.invokeAll(tasks))) {
        done.get();
      }
    }
    cost.addWork(calls.size(), calls.stream().mapToLong(String::length).sum());
  }

  /** Returns the operation that runs a function of the script, which times itself. */
  static Row.Operation script(String function) {
    return (chain, cost) -> {
      Path directory = chain.scratch();
      try (InputStream script = ClientRows.class.getResourceAsStream(SCRIPT)) {
        Files.copy(Objects.requireNonNull(script), directory.resolve(SCRIPT));
      }
      WebModule.bundle(
          Path.of(System.getProperty("bench.peers"), "web"), directory.resolve("hotshot.mjs"));
      List<String> owners =
          Stream.generate(() -> chain.any(chain.calls).owner().toString()).limit(1_000).toList();
      Map<String, Object> input =
          Map.of(
              "node", chain.url.toString(),
              "genesisHash", chain.genesis.hash(),
              "seconds", cost.wantedSeconds,
              "events", chain.size,
              "owners", owners,
              "proofBytes", NodeRows.proofLength(chain),
              "calls", newCalls(chain, concurrency(chain)));
      Files.write(directory.resolve("input.json"), Json.write(input));
      String[] printed =
          Child.output(
                  directory,
                  "node",
                  "--experimental-eventsource",
                  "--no-warnings",
                  SCRIPT,
                  function)
              .split(" ", -1);
      cost.addTime(Double.parseDouble(printed[0]), Double.parseDouble(printed[1]));
      cost.addWork(Long.parseLong(printed[2]), Long.parseLong(printed[3]));
    };
  }
}
