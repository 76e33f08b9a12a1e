package io.hotshot4j.bench;

import io.hotshot4j.bench.bank.Accounts;
import io.hotshot4j.bench.bank.BankCluster;
import io.hotshot4j.bench.bank.BankSettings;
import io.hotshot4j.program.internal.http.HttpBounds;
import java.io.IOException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * {@code hotshot-impl/testing/bench/transfers}: a state machine as an embedder runs it.
 *
 * <p>Overload is an open loop. Its requests are signed ahead, in about 250 bytes of {@code
 * BENCH_HEAP} each, so that signing takes no CPU time from the members. The capacity is measured in
 * the same way just before, on a colder JVM, which favours the ratio.
 *
 * <p>With {@code --http}, the wallets take turns on one network with single requests, batches of
 * 16, and calls in process, which the benchmark's own socket feeds. A turn lasts from its first
 * connection to its last answer.
 *
 * <p>With {@code --restart}, the load ends at the kill, and the time includes the start of the JVM.
 *
 * <p>Deleting history is a large part of the cost, so the program warns if that has not begun in
 * the warm-up. In a steady state, about one height is dropped per block.
 */
@Command(
    name = "transfers",
    description = {
      "Measures wallet-signed transfers on members with durable homes, a database and the TLS mesh,"
          + " in JVMs without flags. Prints a Markdown table, whose costs are per call and member.",
      "Each start is measured at saturation, and then with --lone, --overload and --restart. It fails"
          + " if a member's state lacks a transfer that has succeeded."
    })
final class Transfers extends Series {
  @Mixin private final BankSettings network = new BankSettings();
  @Mixin private final Comparison comparison = new Comparison();

  @Option(names = "--window", paramLabel = "W", description = "Calls in flight at saturation.")
  private int window = TransferRun.WINDOW;

  @Option(
      names = "--lone",
      paramLabel = "S",
      description = "Measure lone calls for so long, after a warm-up of half as long.")
  private int lone;

  @Option(
      names = "--overload",
      paramLabel = "S",
      description = "Offer three times the capacity for so long.")
  private int overload;

  @Option(
      names = "--restart",
      paramLabel = "S",
      description = "After so much more load, kill -9 one JVM and measure its restart.")
  private int restart;

  @Option(
      names = "--http",
      paramLabel = "ROUNDS",
      description = "Compare the HTTP API with calls in process, in turns of --seconds each.")
  private int http;

  Transfers() {
    seconds = 30;
  }

  /** See {@code --help}. */
  public static void main(String[] arguments) {
    new Transfers().run(arguments);
  }

  @Override
  public Integer call() throws InterruptedException {
    checkTiming();
    require(windows == 1, "--windows must be 1; use --seconds for a longer measurement");
    comparison.check(this);
    requireRange("--accounts", network.accounts, 1, 10_000_000);
    requireRange("--wallets", network.wallets, 1, 1_000_000);
    requireRange("--members", network.members, 1, 64);
    requireAtLeast("--history", network.historyMebibytes, 0);
    requireRange("--window", window, 1, 1_000_000);
    requireAtLeast("--lone", lone, 0);
    requireRange("--overload", overload, 0, 600);
    requireAtLeast("--restart", restart, 0);
    requireRange("--http", http, 0, 100);
    int pending = HttpBounds.POSTS.perClient() * network.members;
    require(
        http == 0 || window < pending,
        "--http needs a --window below " + pending + ", the members' limit for one client");
    require(http == 0 || comparison.sides(1).size() == 1, "--http cannot be used with --base");
    Accounts accounts = new Accounts(network.accounts, network.wallets);
    for (int round = 1; round <= repeat; round++) {
      for (Comparison.Side side : comparison.sides(round)) {
        attempt(side.name(), round, () -> measure(side, accounts))
            .ifPresent(load -> side.figures().record(HeadlineReport.OTHER_LOAD, load));
      }
    }
    System.out.print(comparison.table());
    return report();
  }

  private void measure(Comparison.Side side, Accounts accounts)
      throws IOException, InterruptedException {

    long limit =
        3 * ((long) warmup + seconds * (http == 0 ? 1 : 3L * http + 4) + lone + overload + restart)
            + 300
            + network.accounts / 1_000;
    try (TransferRun run =
        new TransferRun(
            new BankCluster(network, accounts, side.jars(), limit), window, side.figures())) {
      double rate = run.saturate(warmup, seconds);
      if (http > 0) {
        run.http(http, seconds);
      }
      if (lone > 0) {
        run.lone(lone);
      }
      if (overload > 0) {
        run.overload(rate, seconds, overload);
      }
      if (restart > 0) {
        run.restart(restart);
      }
    }
  }
}
