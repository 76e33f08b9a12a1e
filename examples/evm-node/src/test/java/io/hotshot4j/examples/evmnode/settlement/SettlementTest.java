package io.hotshot4j.examples.evmnode.settlement;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.ethereum.internal.http.Http;
import io.hotshot4j.ethereum.internal.http.JsonRpc;
import io.hotshot4j.ethereum.internal.l1.L1Client;
import io.hotshot4j.ethereum.internal.l1.Payer;
import io.hotshot4j.ethereum.internal.l1.Sender;
import io.hotshot4j.ethereum.internal.types.AbiWriter;
import io.hotshot4j.ethereum.internal.types.EthereumAddress;
import io.hotshot4j.ethereum.internal.types.EthereumKey;
import io.hotshot4j.ethereum.internal.types.Mnemonic;
import io.hotshot4j.examples.contracts.Tools;
import io.hotshot4j.examples.evmnode.cli.Command;
import io.hotshot4j.examples.evmnode.cli.LocalChain;
import io.hotshot4j.examples.evmnode.cli.LocalChain.Node;
import io.hotshot4j.harness.Anvil;
import io.hotshot4j.harness.Eventually;
import io.hotshot4j.harness.Program;
import io.hotshot4j.harness.ProxyProvider;
import io.hotshot4j.program.internal.cli.L1Arguments;
import io.hotshot4j.settlement.internal.l1.HttpCertificates;
import io.hotshot4j.settlement.internal.l1.LightClientContract;
import io.hotshot4j.settlement.internal.signing.Certificates.Signers;
import io.hotshot4j.support.internal.time.Scheduler;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** One chain from the deployment of its contracts to a change of members, with anvil as L1. */
@Tag("slow")
class SettlementTest {
  private static final String PAYER = "--sequencer-mnemonic=" + Anvil.MNEMONIC;

  @Test
  void aContractOnL1ProvesTheHashOfAnExecutionBlock(@TempDir Path directory) throws Exception {
    assumeTrue(Program.isInstalled("npm"), "npm is not on the PATH; install Node.js 26 or later");
    try (Anvil l1 = new Anvil(Tools.anvil(Program.tools()));
        ProxyProvider proxy = new ProxyProvider(l1);
        LocalChain chain = new LocalChain(directory, 2)) {
      Scenario scenario = new Scenario(l1, proxy, chain);
      scenario.aStateProvesTheBlocksUpToItsOwn();
      scenario.aNodeCannotPassOneBlockOffAsAnother();
      scenario.finalizedWaitsForL1();
      scenario.theChainRestartsAndChangesMembersWithoutL1();
      scenario.theWriterCatchesUpAcrossTheChange();
      scenario.aLaterDeploymentStartsInTheCurrentEpoch();
    }
  }

  @Test
  void aNodeThatStartedFromASnapshotPostsStatesAndProvesRetainedBlocks(@TempDir Path directory)
      throws Exception {
    assumeTrue(Program.isInstalled("npm"), "npm is not on the PATH; install Node.js 26 or later");
    try (Anvil l1 = new Anvil(Tools.anvil(Program.tools()));
        ProxyProvider proxy = new ProxyProvider(l1);
        LocalChain chain = new LocalChain(directory, 1)) {
      chain.add();
      new Scenario(l1, proxy, chain).aLateWriterSettlesAPrunedChain();
    }
  }

  private record Deployed(EthereumAddress lightClient, EthereumAddress executionBlocks) {}

  /** Each step continues where the previous one ended. */
  private static final class Scenario {
    private final Http http = new Http("test", 1 << 20);
    private final Anvil l1;
    private final ProxyProvider proxy;
    private final LocalChain chain;
    private final Node writer;
    private final Node follower;
    private final Node newcomer;
    private Deployed contracts;

    Scenario(Anvil l1, ProxyProvider proxy, LocalChain chain) throws Exception {
      this.l1 = l1;
      this.proxy = proxy;
      this.chain = chain;
      writer = chain.node(0);
      follower = chain.node(1);
      newcomer = chain.add();
      contracts = deploy();
    }

    void aStateProvesTheBlocksUpToItsOwn() throws IOException {
      writer.start();
      start(follower, "--finalized=settled");
      awaitBlocks(6);
      assertRefused("has no state yet", prove(1));
      postStateAt(4);
      assertProven(4, prove(4));
      assertProven(1, prove(1));
      assertProven(3, prove(3, "--hash=" + hash(3)));
      assertRefused("the contract refuses the hash " + hash(2), prove(3, "--hash=" + hash(2)));
      assertRefused("the light client has only height " + height(4), prove(5));
      assertRefused("has not been decided yet", prove(1_000_000));

      String data = prove(2, "--call-data").output().split("call data ", 2)[1].strip();
      Map<String, String> call = Map.of("to", contracts.executionBlocks().toString(), "data", data);
      assertEquals(
          "0x%064x".formatted(height(2)), l1.rpc().call("eth_call", call, "latest").text());
    }

    void aLateWriterSettlesAPrunedChain() {
      String fast = "--block-period=20ms";
      writer.startRetaining(30, fast, "--peer-observers=1");
      chain.await(
          "it prunes", () -> writer.ask("/v0/evm/block/1").toString().contains("been pruned"));
      writer.stop();
      writer.startRetaining(100, "--peer-observers=1");
      writer.get("/readyz");
      follower.client.syncFrom(writer.client);
      follower.startRetaining(
          1000,
          PAYER,
          "--l1-provider=" + proxy.url(),
          "--light-client=" + contracts.lightClient(),
          "--batch-interval=200ms");
      follower.get("/readyz");
      long number = awaitBlocks(2);
      String only = "--sequencer-url=" + url(follower);
      chain.await("it is settled", () -> prove(number, only).exitCode() == 0);
      assertProven(number, prove(number, only));
      assertRefused("execution block 1 has been pruned", prove(1));
    }

    void aNodeCannotPassOneBlockOffAsAnother() throws IOException {
      Map<String, String> lies = new ConcurrentHashMap<>();
      try (Server liar = Server.lyingNode(url(writer), lies)) {
        String only = "--sequencer-url=" + liar.url();
        lies.put("/v0/evm/block/3", "/v0/evm/block/2");
        assertRefused("carries execution block 2, not 3", prove(3, only));
        lies.put(fieldsRoute(2), fieldsRoute(3));
        assertRefused("is not in HotShot block " + height(2), prove(3, only));
        lies.clear();
        String below = "/v0/block-state/" + height(4) + "/";
        lies.put(below + height(3), below + height(2));
        assertRefused("the contract did not accept the proof", prove(3, only));
        assertProven(3, prove(3, only + "," + url(writer)));
      }
    }

    void finalizedWaitsForL1() throws IOException {
      l1.mine(63);
      int before = proxy.calls();
      chain.await("the follower has polled", () -> proxy.calls() > before + 4);
      awaitBlocks(2);
      assertEquals(0, follower.client.finalized().number());
      l1.mine(1);
      chain.await("a block is finalized", () -> follower.client.finalized().number() > 0);
      assertEquals(hash(4), follower.client.finalized().hash());
    }

    void theChainRestartsAndChangesMembersWithoutL1() throws IOException {
      proxy.set(ProxyProvider.Fault.DISCONNECTS);
      chain.nodes().parallelStream().forEach(Node::stop);
      start(writer, PAYER);
      start(follower, "--finalized=settled");
      start(newcomer, "--finalized=settled");
      awaitBlocks(2);
      chain.admit(newcomer);
      chain.await(
          "epoch 2 has a block",
          () -> writer.get("/v0/evm/block/latest").path("epoch").asInt() == 2);
      long decided = awaitBlocks(2);
      chain.await(
          "both report the outage", () -> metric("failing") + metric("writer_failing") == 2);
      chain.await("the default ignores L1", () -> writer.client.finalized().number() >= decided);
      assertEquals(4, follower.client.finalized().number());
      assertEquals(0, newcomer.client.finalized().number());
    }

    void theWriterCatchesUpAcrossTheChange() throws IOException {
      long latest = awaitBlocks(1);
      long height = height(latest);
      long endOnL1 = l1.rpc().call("eth_blockNumber").counter() + 1;
      proxy.set(ProxyProvider.Fault.NONE);
      chain.await("the writer has caught up", () -> metric("writer_height") >= height);
      assertProven(latest, prove(latest));
      assertTrue(assertProven(1, prove(1)).contains("members of epoch 2"));
      try (ProxyProvider past = new ProxyProvider(l1)) {
        past.set((request, next) ->
            ProxyProvider.method(request).equals("eth_blockNumber")
                ? ProxyProvider.result("0x" + Long.toHexString(endOnL1))
                : next.answer(request));
        assertTrue(
            assertProven(5, prove(5, "--l1-provider=" + past.url()))
                .contains("members of epoch 1"));
      }
      l1.mine(64);
      for (Node node : List.of(follower, newcomer)) {
        chain.await("finalized follows", () -> node.client.finalized().number() >= latest);
      }
      chain.await("the metric follows", () -> metric("finalized_height") >= height);
      chain.await("the outage is over", () -> metric("failing") + metric("writer_failing") == 0);
      assertTrue(metric("writer_states_total") >= 2);
      assertTrue(metric("writer_gas_day") > 0);
    }

    void aLaterDeploymentStartsInTheCurrentEpoch() throws IOException {
      contracts = deploy("--sequencer-url=" + url(newcomer));
      assertEquals(
          2,
          new LightClientContract(
                  new JsonRpc(proxy.url(), L1Arguments.TIMEOUT), contracts.lightClient())
              .newest("latest")
              .orElseThrow()
              .epoch());
      postStateAt(awaitBlocks(1));
      assertProven(1, prove(1));
    }

    private Deployed deploy(String... options) throws IOException {
      // The writer may be using its own account.
      String words = "abandon ".repeat(11) + "about";
      l1.rpc()
          .call(
              "anvil_setBalance",
              Mnemonic.account(words, 0).address().toString(),
              "0xffffffffffffffff");
      List<String> command =
          new ArrayList<>(
              List.of(
                  "deploy",
                  "--l1-provider=" + proxy.url(),
                  "--genesis=" + chain.file("genesis.json")));
      command.addAll(List.of(options));
      List<String> lines =
          Command.run(Map.of("ESPRESSO_ZKEVM_SEQUENCER_MNEMONIC", words), command)
              .output()
              .lines()
              .toList();
      return new Deployed(
          EthereumAddress.parse(lines.get(0).replace("light client ", "")),
          EthereumAddress.parse(lines.get(1).replace("execution blocks ", "")));
    }

    private void start(Node node, String... options) {
      Stream<String> usual =
          Stream.of(
              "--l1-provider=" + proxy.url(),
              "--light-client=" + contracts.lightClient(),
              "--batch-interval=200ms",
              "--peer-observers=1");
      node.start(Stream.concat(usual, Stream.of(options)).toArray(String[]::new));
    }

    /** Posts exactly one state: that of the HotShot block that carries an execution block. */
    private void postStateAt(long number) throws IOException {
      long height = height(number);
      List<URI> urls = chain.nodes().stream().map(Scenario::url).toList();
      EthereumKey payer = Mnemonic.account(Anvil.MNEMONIC, 1);
      JsonRpc provider = new JsonRpc(proxy.url(), L1Arguments.TIMEOUT);
      LightClientContract lightClient = new LightClientContract(provider, contracts.lightClient());
      Signers signers =
          new Signers(
              lightClient.newest("latest").orElseThrow().epoch(), lightClient.committee("latest"));
      try (HttpCertificates members = new HttpCertificates(chain.genesis(), () -> urls)) {
        AbiWriter signed =
            Eventually.retry("the signatures", () -> Optional.of(members.at(signers, height)));
        Bytes call = lightClient.update(signed, false).call();
        Sender.wallet(new L1Client(List.of(provider), Scheduler.SYSTEM), Payer.of(payer))
            .pay(payment -> payment.send(lightClient.address(), call));
      } catch (InterruptedException e) {
        throw new AssertionError(e);
      }
    }

    private Command prove(long number, String... options) {
      return Command.run(
          Map.of(
              "ESPRESSO_ZKEVM_L1_PROVIDER", proxy.url().toString(),
              "ESPRESSO_SEQUENCER_EXECUTION_BLOCKS", contracts.executionBlocks().toString(),
              "ESPRESSO_SEQUENCER_URL", url(writer).toString()),
          Stream.concat(Stream.of("prove", "" + number), Stream.of(options)).toList());
    }

    private String assertProven(long number, Command result) {
      assertEquals(
          "execution block " + number + " has hash " + hash(number),
          result.output().lines().findFirst().orElseThrow());
      return result.out();
    }

    private static void assertRefused(String reason, Command result) {
      assertEquals("", result.out());
      assertEquals(1, result.exitCode());
      assertTrue(result.err().contains(reason), result.err());
      assertFalse(result.err().contains(Server.API_KEY), result.err());
    }

    /** Waits for so many more execution blocks, and returns the number of the last. */
    private long awaitBlocks(int count) {
      long number = follower.client.safe().number() + count;
      chain.await("the chain grows", () -> follower.client.safe().number() >= number);
      writer.get("/v0/evm/block/" + number);
      return number;
    }

    private double metric(String name) {
      try {
        byte[] page =
            http.send(
                    HttpRequest.newBuilder(url(writer).resolve("/metrics")), Duration.ofSeconds(30))
                .body();
        return new String(page, StandardCharsets.UTF_8)
            .lines()
            .filter(line -> line.startsWith("hotshot_settlement_" + name))
            .mapToDouble(line -> Double.parseDouble(line.substring(line.lastIndexOf(' '))))
            .findFirst()
            .orElseThrow();
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }

    private Hash hash(long number) {
      return follower.client.chain().get((int) number).hash();
    }

    private long height(long number) {
      return writer.get("/v0/evm/block/" + number).path("height").asLong();
    }

    private String fieldsRoute(long number) {
      return "/v0/availability/transaction/" + height(number) + "/0";
    }

    private static URI url(Node node) {
      return URI.create("http://127.0.0.1:" + node.port);
    }
  }
}
