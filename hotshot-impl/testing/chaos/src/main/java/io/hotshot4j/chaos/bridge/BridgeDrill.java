package io.hotshot4j.chaos.bridge;

import static io.hotshot4j.chaos.bridge.Evidence.all;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.chaos.bridge.Evidence.Block;
import io.hotshot4j.chaos.bridge.Evidence.Effects;
import io.hotshot4j.chaos.bridge.Evidence.Entry;
import io.hotshot4j.chaos.bridge.Evidence.Sample;
import io.hotshot4j.chaos.bridge.Network.Node;
import io.hotshot4j.ethereum.internal.types.EthereumKey;
import io.hotshot4j.harness.Eventually;
import io.hotshot4j.harness.ProxyProvider;
import io.hotshot4j.harness.ScenarioException;
import io.hotshot4j.rollup.Rollup;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import tools.jackson.databind.ObjectMapper;

/** One run: starts a rollup and its load, injects the faults, lets all be paid, and audits that. */
public final class BridgeDrill {
  private static final long BLOCK_MILLIS = 300;
  private static final int SLOW_FACTOR = 4;
  private static final int SHOWN_FINDINGS = 20;

  private final Path directory;
  private final Random random;
  private final Consumer<String> progress;
  private final long begin = System.nanoTime();
  private Optional<Network> watched = Optional.empty();
  private volatile boolean isL1Slow;

  /** Prepares a run in an empty directory. The seed fixes the choices, but not their timing. */
  public BridgeDrill(Path directory, long seed, Consumer<String> progress) {
    this.directory = directory;
    this.random = new Random(seed);
    this.progress = progress;
  }

  /**
   * Runs each kind of fault once, and begins further ones until the duration has passed. Leaves the
   * audit's input in {@code evidence.json}.
   *
   * @throws ScenarioException if the rollup does not recover, or the audit has a finding
   */
  public void run(Path anvil, Duration duration) throws Exception {
    String payer = secret(random);
    try (PrintWriter log =
            new PrintWriter(Files.newBufferedWriter(directory.resolve("load.log"), UTF_8), true);
        L1Chain l1 = new L1Chain(anvil);
        ProxyProvider provider = new ProxyProvider(l1);
        Network network = new Network(directory, l1, payer);
        SeededWorkers background = new SeededWorkers(random.nextLong(), log)) {
      watched = Optional.of(network);
      l1.fund(EthereumKey.of(Bytes.ofHex(payer.substring(2))).address().toString());
      AtomicLong ticks = new AtomicLong();
      background.repeat(
          "mine",
          BLOCK_MILLIS,
          _ -> {
            if (!isL1Slow || ticks.incrementAndGet() % SLOW_FACTOR == 0) {
              l1.mine();
            }
          });
      String bridge =
          Rollup.deployment(network.genesis())
              .withoutExit()
              .deploy(provider.url(), payer)
              .toLowerCase(Locale.ROOT);
      say("deployed the bridge; starting four members");
      network.startFounders(bridge);
      try (BridgeLoad load = new BridgeLoad(network, l1, provider.url(), bridge, random);
          SeededWorkers spenders = new SeededWorkers(random.nextLong(), log);
          SeededWorkers claimers = new SeededWorkers(random.nextLong(), log)) {
        l1.watch(bridge, load.addresses(), network::newest);
        await("the bridge opens", () -> l1.view("isOpen()").signum() > 0);
        await("that is finalized", () -> Evidence.sum(l1.finalizedBlocks(), Effects::confirms) > 0);
        say("the bridge is open; starting the load");
        background.repeat("sample", 150, it -> network.sample(network.any(it)));
        load.startSpending(spenders);
        load.startClaiming(claimers);
        Random late = new Random(random.nextLong());
        await("a deposit is credited", () -> network.newest().spendable() > 0);
        await("a withdrawal is made", () -> load.withdrawLate(late));
        network.start(network.joiner());
        injectFaults(new Faults(this, l1, network, random), duration);
        say("stopping the load, and claiming the rest");
        load.claimLate();
        spenders.finish();
        Evidence evidence = collect(bridge, l1, network, load);
        say(load.transfers + " transfers in " + network.newest().height() + " blocks");
        new ObjectMapper().writeValue(directory.resolve("evidence.json").toFile(), evidence);
        audit(evidence);
      }
    }
  }

  private void injectFaults(Faults faults, Duration duration) throws Exception {
    Deque<Callable<String>> next = new ArrayDeque<>(faults.first());
    for (int required = next.size();
        required > 0 || elapsed().compareTo(duration) < 0;
        required--) {
      if (next.isEmpty()) {
        next.addAll(faults.further());
      }
      say(next.remove().call());
    }
  }

  /** Waits until all that L1 and the journals say is owed has been paid in finalized blocks. */
  private Evidence collect(String bridge, L1Chain l1, Network network, BridgeLoad load)
      throws Exception {
    List<List<Entry>> journals = new ArrayList<>();
    try {
      await(
          "every deposit is delivered, and every withdrawal and refund is paid",
          () -> {
            Sample machine = network.newest();
            List<Block> blocks = l1.finalizedBlocks();
            long sent = Faults.last(l1.blocks()).count();
            long refunds =
                all(blocks, Effects::deposits).stream()
                    .filter(it -> !it.id().startsWith("credit-"))
                    .count();
            return machine.delivered() >= sent
                && all(blocks, Effects::payments).size() >= machine.withdrawals() + refunds;
          });
    } catch (ScenarioException e) {
      say(e.getMessage() + "\nThe audit shows what is missing");
    }
    List<Block> chain = l1.blocks();
    for (Node node : network.running()) {
      List<List<Entry>> own =
          List.of(journal(network, node, Coins.CREDITS), journal(network, node, Coins.WITHDRAWALS));
      if (journals.isEmpty()) {
        journals.addAll(own);
      } else if (!journals.equals(own)) {
        throw new ScenarioException("the journals of " + node + " differ from the others'");
      }
    }
    l1.requireCanonical();
    return new Evidence(
        bridge,
        chain,
        l1.forks(),
        journals.get(0),
        journals.get(1),
        Map.copyOf(load.answers),
        List.copyOf(load.claimed));
  }

  private static List<Entry> journal(Network network, Node node, String name) {
    return Eventually.retry(
        "the journal of " + node,
        () -> Optional.of(network.ask(node, "journal " + name).lines().map(Entry::parse).toList()));
  }

  private void audit(Evidence evidence) {
    BridgeAudit audit = new BridgeAudit(evidence);
    audit.figures().forEach((what, count) -> progress.accept("%8d %s".formatted(count, what)));
    List<String> findings = audit.findings();
    if (!findings.isEmpty()) {
      throw new ScenarioException(
          "the audit has %d findings:\n%s"
              .formatted(
                  findings.size(),
                  String.join("\n", findings.stream().limit(SHOWN_FINDINGS).toList())));
    }
    say("passed: each deposit and withdrawal counted once, and the bridge was always covered");
  }

  /** Waits for a condition that may throw. Fails at once if a node has exited by itself. */
  void await(String what, Callable<Boolean> condition) {
    Network network = watched.orElseThrow();
    AtomicReference<String> failure = new AtomicReference<>("");
    Eventually.until(
        what,
        () -> {
          network.requireAlive();
          try {
            return condition.call();
          } catch (ScenarioException e) {
            throw e;
          } catch (Exception e) {
            failure.set("the last failure: " + e + "\n");
            return false;
          }
        },
        () -> failure.get() + problems(network));
  }

  private static String problems(Network network) {
    StringBuilder text = new StringBuilder().append(network.newest());
    for (Node node : network.running()) {
      try {
        text.append("\n" + node + ": " + network.ask(node, "problem"));
      } catch (IOException e) {
        text.append("\n" + node + ": " + e);
      } catch (InterruptedException _) {
        Thread.currentThread().interrupt();
      }
    }
    return text.toString();
  }

  void slowL1(boolean isSlow) {
    isL1Slow = isSlow;
  }

  /** Returns a private key for L1. */
  static String secret(Random random) {
    byte[] key = new byte[32];
    random.nextBytes(key);
    return "0x" + Bytes.wrap(key).toHex();
  }

  private Duration elapsed() {
    return Duration.ofNanos(System.nanoTime() - begin);
  }

  private void say(String line) {
    progress.accept("%4d s  %s".formatted(elapsed().toSeconds(), line));
  }
}
