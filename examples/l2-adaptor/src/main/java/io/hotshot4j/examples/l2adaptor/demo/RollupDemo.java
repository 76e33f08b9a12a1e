package io.hotshot4j.examples.l2adaptor.demo;

import io.hotshot4j.adaptor.RollupContract;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Membership;
import io.hotshot4j.client.HotShotClient;
import io.hotshot4j.ethereum.internal.http.JsonRpc;
import io.hotshot4j.ethereum.internal.types.EthereumAddress;
import io.hotshot4j.ethereum.internal.types.EthereumKey;
import io.hotshot4j.ethereum.internal.types.Mnemonic;
import io.hotshot4j.examples.contracts.Tools;
import io.hotshot4j.examples.l2adaptor.chain.Terms;
import io.hotshot4j.examples.l2adaptor.feed.AnvilNode;
import io.hotshot4j.examples.l2adaptor.feed.Position;
import io.hotshot4j.examples.l2adaptor.setup.Activator;
import io.hotshot4j.examples.l2adaptor.writer.FixedBlocks;
import io.hotshot4j.examples.sequencer.demo.Demo;
import io.hotshot4j.examples.sequencer.demo.NodeClient;
import io.hotshot4j.settlement.L1Contracts;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * A rollup on this machine: L1, a HotShot network, a rollup node, the adaptor between them, and a
 * wallet whose transfer is followed to its place on L1.
 */
public final class RollupDemo {
  /** Of the accounts to which development nodes give money, on L1 and in the rollup. */
  static final String MNEMONIC = "test test test test test test test test test test test junk";

  private static final long CHAIN = 901;
  private static final Duration TIMEOUT = Duration.ofSeconds(10);

  private final Demo demo;
  private final Path bin;
  private final Path cache;
  private final int phase;

  /**
   * Creates a demo of phase 1 or 2 that runs the launchers in {@code bin} and installs third-party
   * tools in {@code cache}.
   */
  public RollupDemo(Demo demo, Path bin, Path cache, int phase) {
    this.demo = demo;
    this.bin = bin;
    this.cache = cache;
    this.phase = phase;
  }

  /** Starts everything and shows a transfer; returns when it stands on L1. */
  public void up(Optional<Integer> port) {
    demo.say("installing an EVM node and a wallet library (first run only) ...");
    Wallet wallet = Demo.attempt(() -> Wallet.in(cache));
    Path anvil = Demo.attempt(() -> Tools.anvil(cache));
    demo.whole(() -> Demo.attempt(() -> start(anvil, wallet, port)));
  }

  /** Returns the adaptor's URL. */
  private URI start(Path anvil, Wallet wallet, Optional<Integer> port)
      throws IOException, InterruptedException {
    int first = demo.network("demo-rollup", port, 3);
    node(demo, "l1", first, anvil, List.of("--block-time", "2"));
    JsonRpc chain = new JsonRpc(local(first), TIMEOUT);
    JsonRpc rollup =
        node(
            demo,
            "rollup-node",
            first + 1,
            anvil,
            List.of(
                "--no-mining",
                "--timestamp",
                "1600000000",
                "--hardfork",
                "bpo1",
                "--chain-id",
                "" + CHAIN));
    List<URI> sequencers =
        demo.sequencers().stream().map(NodeClient::base).map(URI::create).toList();
    Hash genesis =
        demo.await(
            "genesis",
            () ->
                demo.sequencers()
                    .getFirst()
                    .get("/v0/config/genesis")
                    .map(answer -> Hash.parse(answer.body().path("hash").asString(""))));
    EthereumAddress contract = deploy(chain, genesis, sequencers);
    URI adaptor = adaptor(first + 2, genesis, sequencers, chain, rollup, contract);
    show(wallet, adaptor, chain, rollup, contract);
    demo.say(
        "connect wallets to %s with chain id %s; the accounts of '%s' are funded"
            .formatted(adaptor, CHAIN, MNEMONIC));
    return adaptor;
  }

  static JsonRpc node(Demo demo, String name, int port, Path anvil, List<String> options) {
    List<String> arguments =
        Stream.concat(Stream.of("--host", "127.0.0.1", "--port", "" + port), options.stream())
            .toList();
    demo.startInMemory(name, port, anvil, arguments, Map.of());
    JsonRpc client = new JsonRpc(local(port), TIMEOUT);
    demo.await("response from " + name, () -> answers(client));
    return client;
  }

  static URI local(int port) {
    return URI.create("http://127.0.0.1:" + port);
  }

  private static Optional<Boolean> answers(JsonRpc client) {
    try {
      return Optional.of(client.call("eth_chainId").isText());
    } catch (IOException _) {
      return Optional.empty();
    }
  }

  private EthereumAddress deploy(JsonRpc chain, Hash genesis, List<URI> sequencers)
      throws IOException, InterruptedException {
    EthereumKey key = Mnemonic.account(MNEMONIC, 0);
    try (L1Contracts contracts = L1Contracts.connect(List.of(chain.server()), MNEMONIC, _ -> {});
        HotShotClient client = HotShotClient.connect(genesis, sequencers)) {
      EthereumAddress rollup;
      if (phase == 1) {
        rollup = EthereumAddress.parse(RollupContract.deployOperated(contracts, genesis, CHAIN, 1));
        demo.say("deployed the rollup contract " + rollup + " on L1; one operator posts to it");
      } else {
        String lightClient =
            contracts.deployLightClient(Membership.of(client.genesis()), sequencers);
        rollup =
            EthereumAddress.parse(RollupContract.deploy(contracts, genesis, CHAIN, 1, lightClient));
        demo.say(
            "deployed the rollup contract " + rollup + " on L1, with light client " + lightClient);
      }
      new Activator(client, CHAIN, Optional.of(CHAIN), 1, Optional.of(rollup))
          .activate(new Terms(key.address(), Terms.DEFAULT_BLOCK_SECONDS), Optional.empty());
      return rollup;
    }
  }

  private URI adaptor(
      int port,
      Hash genesis,
      List<URI> sequencers,
      JsonRpc chain,
      JsonRpc rollup,
      EthereumAddress contract) {
    demo.start(
        "l2-adaptor",
        port,
        bin.resolve("l2-adaptor"),
        List.of(
            "--host=localhost",
            "--port=" + port,
            "--storage=memory",
            "--sequencer-url="
                + sequencers.stream().map(URI::toString).collect(Collectors.joining(",")),
            "--genesis=" + genesis,
            "--l2-provider=" + rollup.server(),
            "--l1-provider=" + chain.server(),
            "--rollup-address=" + contract,
            "--batch-interval=5s"),
        Map.of("ESPRESSO_ZKEVM_SEQUENCER_MNEMONIC", MNEMONIC));
    NodeClient health = new NodeClient(port);
    demo.await("adaptor", () -> health.get("/readyz").filter(answer -> answer.status() == 200));
    return local(port);
  }

  private void show(
      Wallet wallet, URI adaptor, JsonRpc chain, JsonRpc rollup, EthereumAddress contract)
      throws IOException, InterruptedException {
    EthereumAddress receiver = Mnemonic.account(MNEMONIC, 1).address();
    JsonNode sent = wallet.transfer(adaptor, CHAIN, MNEMONIC, receiver);
    Position place = new AnvilNode(rollup).positionOf(sent.path("block").longValue(0));
    long view = view(place.height());
    demo.say("a wallet sends 1 ether to " + receiver);
    say("L2 transaction", sent.path("hash").asString(""));
    say("HotShot block", place.height() + ", view " + view);
    say(
        "L2 receipt",
        "%s in L2 block %s; recipient's balance %s (was %s)"
            .formatted(
                sent.path("status").asString(""),
                sent.path("block"),
                sent.path("after").asString(""),
                sent.path("before").asString("")));
    FixedBlocks.Fixed fixed =
        demo.await("batch on L1", () -> fixed(new FixedBlocks(chain, contract), place.height()));
    say("L1 transaction", fixed.transaction() + ", " + fixed.what());
    say("L1 accumulator", fixed.accumulator() + "");
  }

  private long view(long height) {
    return demo.sequencers()
        .getFirst()
        .get("/v0/availability/header/" + height)
        .map(answer -> answer.body().path("view").longValue(0))
        .orElse(0L);
  }

  private static Optional<FixedBlocks.Fixed> fixed(FixedBlocks blocks, long height) {
    try {
      return blocks.find(height);
    } catch (IOException _) {
      return Optional.empty();
    }
  }

  private void say(String what, String value) {
    demo.say("  %-15s %s".formatted(what, value));
  }
}
