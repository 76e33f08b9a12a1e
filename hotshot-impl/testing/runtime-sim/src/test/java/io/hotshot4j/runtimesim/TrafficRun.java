package io.hotshot4j.runtimesim;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.NodeOptions;
import io.hotshot4j.api.PoolLimits;
import io.hotshot4j.api.SubmitResult;
import io.hotshot4j.api.types.Availability;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.runtimesim.QuietNetwork.Ledger;
import java.time.Duration;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/** Submits transactions to whole nodes, and checks when and how often each one is decided. */
final class TrafficRun {
  private static final int SUBMISSIONS = 120;
  private static final int BLOCK_TRANSACTIONS = 50;
  private static final int POOL_TRANSACTIONS = 150;

  /** The bound of doc/spec/safety.md, if views need less than the minimum timeout. */
  private static final int ROUNDS = 4;

  /** Three message delays of up to 60 ms, disk writes, and 250 ms for an idle leader. */
  private static final long HONEST_VIEW_MILLIS = 500;

  private final TrafficPlan plan;
  private final QuietNetwork network;
  private final Ledger ledger;
  private final Map<String, Accepted> accepted = new LinkedHashMap<>();
  private int submitted;

  /** A transaction that a node accepted when so many others were decided. */
  private record Accepted(int node, long view, long millis, int decided) {}

  /** The number of transactions and of repetitions, and the longest waits. */
  record Result(int transactions, int duplicates, long views, long millis) {}

  private TrafficRun(TrafficPlan plan, QuietNetwork network) {
    this.plan = plan;
    this.network = network;
    this.ledger = network.machine(plan.witness()).ledger;
  }

  static Result run(TrafficPlan plan) {
    int nodes = plan.members() + plan.observers();
    var availability = new Availability(plan.keepers());
    try (var network =
        new QuietNetwork(plan.seed(), nodes, plan.members(), availability, plan.version())) {
      var run = new TrafficRun(plan, network);
      run.start(nodes);
      run.load();
      run.awaitDecisions();
      return run.checkChain();
    }
  }

  private void start(int nodes) {
    NodeOptions options = NodeOptions.defaults();
    network.blockSpacing = Duration.ofMillis(plan.spacingMillis());
    if (plan.flood()) {
      network.genesis = network.genesis.withMaxTransactions(BLOCK_TRANSACTIONS);
      options = options.withPool(new PoolLimits(POOL_TRANSACTIONS, 1 << 20, 1 << 10));
    }
    for (int node = 0; node < nodes; node++) {
      network.options = options.withRetrieval(!plan.withoutRetrieval().contains(node));
      network.machine(node).start();
    }
    network.require(
        "the start",
        () -> IntStream.range(0, nodes).allMatch(i -> network.machine(i).node != null));
    network.decide(plan.witness());
    network.run(Duration.ofSeconds(3));
    for (int member : plan.faulty()) {
      if (plan.silent()) {
        network.machine(member).freeze();
      } else {
        network.kill(member);
      }
    }
  }

  private void load() {
    List<Integer> running = plan.running();
    for (int i = 0; i < SUBMISSIONS; i++) {
      int node = network.dice.pick(running);
      boolean fills = plan.flood() && i % 20 == 0;
      for (int more = fills ? POOL_TRANSACTIONS : 0; submit(node) && more > 0; ) {
        more--;
      }
      network.run(Duration.ofMillis(network.dice.below(2 * plan.pauseMillis() + 1)));
    }
  }

  private boolean submit(int node) {
    String text = "load " + submitted++;
    long view = network.node(plan.witness()).status().view().value();
    var result = network.node(node).submit(Transaction.ofUtf8(text)).toCompletableFuture().join();
    if (result == SubmitResult.ACCEPTED) {
      int decided = ledger.transactions.size() - 1; // One was decided during the start.
      accepted.put(text, new Accepted(node, view, network.millis(), decided));
    }
    return result == SubmitResult.ACCEPTED;
  }

  private void awaitDecisions() {
    for (int second = 0; second < 600 && !arePoolsEmpty(); second++) {
      network.run(Duration.ofSeconds(1));
    }
    network.run(Duration.ofSeconds(3));
    long lost = accepted.entrySet().stream().filter(e -> isLost(e.getKey(), e.getValue())).count();
    require(lost == 0, lost + " accepted transactions are neither decided nor pending");
    require(arePoolsEmpty(), "the pools are not empty after 10 minutes");
  }

  private boolean isLost(String text, Accepted since) {
    return !ledger.transactions.contains(text)
        && !network.node(since.node()).isPending(Transaction.ofUtf8(text).hash());
  }

  private boolean arePoolsEmpty() {
    return plan.running().stream().allMatch(i -> network.node(i).status().poolTransactions() == 0);
  }

  private Result checkChain() {
    Set<String> seen = new HashSet<>();
    int duplicates = 0;
    long mostViews = 0;
    long mostMillis = 0;
    for (var block : ledger.payloads.entrySet()) {
      long view = Objects.requireNonNull(ledger.blocks.get(block.getKey())).view().value();
      long millis = Objects.requireNonNull(ledger.decidedMillis.get(block.getKey()));
      for (Transaction each : block.getValue().transactions()) {
        Accepted since = accepted.get(each.utf8());
        if (!seen.add(each.utf8())) {
          duplicates++;
        } else if (since != null) {
          checkWait(since, decidingView(view), millis);
          mostViews = Math.max(mostViews, decidingView(view) - since.view());
          mostMillis = Math.max(mostMillis, millis - since.millis());
        }
      }
    }
    require(
        duplicates == 0 || !plan.faulty().isEmpty(),
        duplicates + " duplicates among " + accepted.size() + " transactions");
    return new Result(accepted.size(), duplicates, mostViews, mostMillis);
  }

  /** Returns the view whose certificate decides a block at the latest. */
  private long decidingView(long view) {
    long first = view;
    while (isFaulty(first) || isFaulty(first + 1)) {
      first++;
    }
    return first + 1;
  }

  private boolean isFaulty(long view) {
    return plan.faulty().contains(network.leader(view));
  }

  /**
   * Counts the transactions that may be ahead of one in a leader's pool, which it reaches within a
   * round. An observer that floods exceeds the limits on forwards, so that all others may go first.
   */
  private long ahead(Accepted since) {
    boolean exceedsLimits = plan.flood() && since.node() >= plan.members();
    long lastView = exceedsLimits ? Long.MAX_VALUE : since.view() + plan.members();
    return accepted.values().stream().filter(each -> each.view() <= lastView).count()
        - since.decided();
  }

  /** Each full block of transactions that are ahead may cost another round. */
  private void checkWait(Accepted since, long view, long millis) {
    long rounds = ROUNDS + ahead(since) / network.genesis.maxTransactions();
    require(
        view - since.view() <= rounds * plan.members(), since + " is decided only in view " + view);
    long faultyViewMillis = plan.members() <= 16 ? 3_000 : 2_000;
    long allowed =
        LongStream.rangeClosed(since.view(), view + 1)
            .map(each -> isFaulty(each) ? faultyViewMillis : HONEST_VIEW_MILLIS)
            .sum();
    require(
        millis - since.millis() <= allowed,
        since + " is decided only at " + millis + " ms, in view " + view);
  }

  private void require(boolean condition, String problem) {
    assertTrue(
        condition,
        () ->
            ("%s in %s%s%nReplay: mvn -pl :hotshot-runtime-sim -am test"
                    + " -Dtest=TransactionWaitTest#freshSeeds -Dtraffic.first=%d -Dtraffic.seeds=1"
                    + " -Dsurefire.failIfNoSpecifiedTests=false")
                .formatted(problem, plan, network, plan.seed()));
  }
}
