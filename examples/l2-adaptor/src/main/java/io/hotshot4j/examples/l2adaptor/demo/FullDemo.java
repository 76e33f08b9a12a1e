package io.hotshot4j.examples.l2adaptor.demo;

import com.google.common.io.MoreFiles;
import com.google.common.io.RecursiveDeleteOption;
import io.hotshot4j.adaptor.RollupContract;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Membership;
import io.hotshot4j.client.ClientException;
import io.hotshot4j.client.HotShotClient;
import io.hotshot4j.client.NamespaceStream;
import io.hotshot4j.client.OrderedTransaction;
import io.hotshot4j.client.TransactionStatus;
import io.hotshot4j.ethereum.internal.http.Http;
import io.hotshot4j.ethereum.internal.http.JsonRpc;
import io.hotshot4j.ethereum.internal.l1.Contract;
import io.hotshot4j.ethereum.internal.types.EthereumAddress;
import io.hotshot4j.ethereum.internal.types.Mnemonic;
import io.hotshot4j.examples.contracts.Tools;
import io.hotshot4j.examples.sequencer.demo.Demo;
import io.hotshot4j.light.NamespacedTransaction;
import io.hotshot4j.settlement.L1Contracts;
import io.hotshot4j.support.internal.lifecycle.CloseableStack;
import io.hotshot4j.support.internal.text.FailureText;
import io.hotshot4j.support.internal.thread.RepeatingTaskThread;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;

/**
 * The whole architecture on this machine: staked members with a DA committee, rollup nodes with the
 * adaptor inside, and commitments on L1. Each step waits for its result, and fails without it.
 */
public final class FullDemo {
  /** L1, two rollup nodes and the members. */
  public static final int PORTS = 3 + StakedNetwork.PORTS;

  private static final int REPORTED_BLOCKS = 250;
  private static final Duration TIMEOUT = Duration.ofSeconds(30);

  private final Demo demo;
  private final Path directory;
  private final int firstPort;
  private final JsonRpc l1;
  private final L1Contracts contracts;
  private final StakedNetwork network;
  private final HotShotClient hotshot;
  private final Http http;

  /** The transactions that the rollup must execute. */
  private final Set<Hash> accepted = ConcurrentHashMap.newKeySet();

  private FullDemo(
      Demo demo, Path bin, Path directory, Path anvil, int firstPort, CloseableStack parts)
      throws IOException, InterruptedException {
    this.demo = demo;
    this.directory = directory;
    this.firstPort = firstPort;
    // L1 is in memory, so an earlier run cannot be resumed.
    if (Files.exists(directory)) {
      MoreFiles.deleteRecursively(directory, RecursiveDeleteOption.ALLOW_INSECURE);
    }
    l1 =
        RollupDemo.node(
            demo,
            "l1",
            firstPort,
            anvil,
            List.of(
                "--block-time=1",
                "--mixed-mining",
                "--slots-in-an-epoch=1",
                "--prune-history=500"));
    http = parts.add(new Http("demo-rollup", 1 << 20));
    contracts = parts.add(L1Contracts.connect(List.of(l1.server()), RollupDemo.MNEMONIC, _ -> {}));
    network = new StakedNetwork(demo, bin, directory, firstPort + 3, l1.server(), contracts);
    hotshot =
        parts.add(HotShotClient.of(network.genesis, network.urls()).withListener((_, _) -> {}));
  }

  /**
   * Runs all steps, and leaves the processes running.
   *
   * @param state its subdirectory {@code demo-full} is replaced
   * @param cache where anvil is installed
   */
  public static void up(Demo demo, Path bin, Path state, Path cache, Optional<Integer> port) {
    demo.say("installing an EVM node (first run only) ...");
    Path anvil = Demo.attempt(() -> Tools.anvil(cache));
    demo.whole(() ->
        Demo.attempt(() -> {
          try (CloseableStack parts = new CloseableStack(e -> demo.say("closing failed: " + e))) {
            new FullDemo(
                    demo, bin, state.resolve("demo-full"), anvil, demo.begin(port, PORTS), parts)
                .run();
            return true;
          }
        }));
  }

  private void run() throws IOException, InterruptedException {
    bootstrap();
    long firstHeight = hotshot.height();
    String contract =
        RollupContract.deploy(
            contracts,
            network.genesis.hash(),
            TallyNode.NAMESPACE,
            firstHeight,
            network.lightClient);
    TallyProcess first = rollupNode(1, contract, Mnemonic.secret(RollupDemo.MNEMONIC, 1).toHex());
    Process process = first.start();
    try (RepeatingTaskThread load =
        new RepeatingTaskThread("demo-load", () -> submit(first), _ -> TIMEOUT)) {
      load.start();
      until("batch on L1", () -> first.number("finalized_until") > firstHeight);
      demo.say(
          "rollup-1 executes from block %d under load, and posts commitments to %s"
              .formatted(firstHeight, contract));
      changeMembers();
      process.destroyForcibly().waitFor();
      demo.killed(first.name());
      first.start();
      demo.say("killed rollup-1 with kill -9, and restarted it");
      force(first);
      for (int member : network.running().headSet(StakedNetwork.FOUNDERS)) {
        // The founders still had this block when the rollup began.
        long old = firstHeight - StakedNetwork.RETAINED + 10;
        String answer = demo.await("pruning", () -> network.pruned(member, old));
        demo.say(StakedNetwork.name(member) + ": " + answer.replace("; try another node", ""));
      }
    }
    TallyProcess second = rollupNode(2, contract, "");
    second.start();
    prove(first);
    compare(first, second, firstHeight);
    demo.say(
        "submit with 'curl -d hello %s', and read the state with 'curl %s'"
            .formatted(first.url(), second.url()));
  }

  private void bootstrap() throws IOException, InterruptedException {
    demo.say("deployed a light client, an inbox and the open stake table " + network.table);
    network.join(0, StakedNetwork.FOUNDERS);
    until("ready network", () -> network.running().stream().allMatch(network::isReady));
    demo.say("4 members run with --retain 1000; filling that many blocks in another namespace ...");
    try (RepeatingTaskThread filler =
        new RepeatingTaskThread("demo-filler", this::fill, _ -> Duration.ofSeconds(1))) {
      filler.start();
      for (int goal = REPORTED_BLOCKS; goal <= StakedNetwork.RETAINED; goal += REPORTED_BLOCKS) {
        long height = goal;
        until("block " + height, () -> hotshot.height() > height);
        demo.say("  block " + height);
      }
    }
    demo.say(
        "the stake table has set the stakes of epoch "
            + awaitMembers(StakedNetwork.FOUNDERS).epoch());
  }

  private Duration fill() {
    hotshot.submit(1, Bytes.ofUtf8("filler " + System.nanoTime()));
    return Duration.ofMillis(15);
  }

  /** The pause grows, so that a slow machine also finishes before the first height is pruned. */
  private Duration submit(TallyProcess node) {
    try {
      accepted.add(node.submit("load " + System.nanoTime()));
    } catch (IOException _) {
      // The node is starting.
    }
    return Duration.ofMillis(100 + 30L * accepted.size());
  }

  private TallyProcess rollupNode(int number, String contract, String payer) {
    String name = "rollup-" + number;
    List<String> arguments =
        Stream.concat(
                Stream.of(
                    directory.resolve(name),
                    network.genesis.hash(),
                    contract,
                    network.inbox,
                    l1.server()),
                rotated(number))
            .map(Object::toString)
            .toList();
    return new TallyProcess(demo, http, name, firstPort + number, arguments, payer);
  }

  /** The second rollup node reads from the staker. */
  private Stream<URI> rotated(int number) {
    List<URI> urls = new ArrayList<>(network.urls());
    Collections.rotate(urls, number - 1);
    return urls.stream();
  }

  private void changeMembers() throws IOException, InterruptedException {
    demo.say("member-5 stakes 1 ether ...");
    network.join(StakedNetwork.FOUNDERS, StakedNetwork.MEMBERS);
    Membership epoch = awaitMembers(StakedNetwork.MEMBERS);
    List<Integer> committee = network.daCommittee(epoch);
    demo.say(
        "member-5 has joined in epoch %s; the DA committee is %s"
            .formatted(epoch.epoch(), committee.stream().map(StakedNetwork::name).toList()));
    network.kill(committee.getFirst());
    demo.say("killed the DA member " + StakedNetwork.name(committee.getFirst()) + " with kill -9");
  }

  private Membership awaitMembers(int count) {
    return await(
        "epoch with " + count + " staked members",
        () ->
            Optional.of(hotshot.epochs().latest())
                .filter(epoch -> StakedNetwork.isStaked(epoch, count)));
  }

  private void force(TallyProcess node) throws IOException, InterruptedException {
    Bytes payload = Bytes.ofUtf8("forced");
    contracts.send(network.inbox, TallyNode.NAMESPACE, payload);
    long height =
        awaitDecision(
            new NamespacedTransaction(TallyNode.NAMESPACE, payload).toTransaction().hash());
    until("execution of the forced transaction", () -> node.number("executed_until") > height);
    demo.say("a transaction that was forced through L1 is executed from block " + height);
  }

  private long awaitDecision(Hash hash) {
    accepted.add(hash);
    return await(
            "decision on " + hash,
            () -> Optional.of(hotshot.status(hash)).filter(TransactionStatus::isDecided))
        .height();
  }

  private void prove(TallyProcess node) throws IOException, InterruptedException {
    Hash hash = node.submit("genuine");
    Witness witness =
        Witness.deploy(
            contracts, new Contract(l1, EthereumAddress.parse(network.lightClient)), hotshot);
    long height = awaitDecision(hash);
    until("batch with block " + height, () -> node.number("finalized_until") > height);
    URI member = network.urls().get(network.running().first());
    until(
        "proof that the contract accepts",
        () -> witness.accepts(http, member, hash, Bytes.ofUtf8("genuine")));
    if (await(
        "answer to a forgery",
        () -> Optional.of(witness.accepts(http, member, hash, Bytes.ofUtf8("forged"))))) {
      throw new IOException("the contract has accepted a forged transaction");
    }
    demo.say(
        "the contract %s verifies a transaction of block %d, and refuses a forged one"
            .formatted(witness.contract().address(), height));
  }

  /** Checks both nodes against the namespace, once that has every accepted transaction. */
  private void compare(TallyProcess first, TallyProcess second, long firstHeight) {
    List<OrderedTransaction> decided = new ArrayList<>();
    try (NamespaceStream stream = hotshot.stream(TallyNode.NAMESPACE, firstHeight)) {
      until(
          "common state with every accepted transaction",
          () -> {
            stream
                .next(Duration.ofSeconds(1))
                .ifPresent(blocks -> decided.addAll(blocks.transactions()));
            decided.forEach(transaction -> accepted.remove(transaction.hash()));
            Hash digest = TallyNode.digest(Hash.ZERO, decided);
            return accepted.isEmpty()
                && digest.equals(first.state().field("digest").hash())
                && digest.equals(second.state().field("digest").hash());
          });
    }
    demo.say(
        "rollup-2 started without state, and has the same state as rollup-1: %d transactions, %s"
            .formatted(decided.size(), TallyNode.digest(Hash.ZERO, decided)));
  }

  private void until(String what, Demo.Step<Boolean> condition) {
    await(what, () -> Optional.of(condition.run()).filter(holds -> holds));
  }

  /** Requests fail while processes start and after one is killed, so they are repeated. */
  private <T> T await(String what, Demo.Step<Optional<T>> source) {
    AtomicReference<String> failure = new AtomicReference<>("");
    Demo.Step<Optional<T>> attempt =
        () -> {
          failure.set("");
          try {
            return source.run();
          } catch (IOException | ClientException e) {
            failure.set(FailureText.text(e));
            return Optional.empty();
          }
        };
    try {
      return demo.await(what, () -> Demo.attempt(attempt));
    } finally {
      if (!"".equals(failure.get())) {
        demo.say("the last request failed: " + failure.get());
      }
    }
  }
}
