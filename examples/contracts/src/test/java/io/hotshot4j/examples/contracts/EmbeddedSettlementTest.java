package io.hotshot4j.examples.contracts;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.hotshot4j.api.app.Application;
import io.hotshot4j.api.app.DecidedBlock;
import io.hotshot4j.api.app.ProposedBlock;
import io.hotshot4j.api.app.Verdict;
import io.hotshot4j.api.crypto.CryptoSuite;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Member;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.crypto.Ed25519;
import io.hotshot4j.crypto.KeyPair;
import io.hotshot4j.ethereum.internal.http.JsonRpc;
import io.hotshot4j.harness.Anvil;
import io.hotshot4j.harness.Eventually;
import io.hotshot4j.harness.Program;
import io.hotshot4j.node.Node;
import io.hotshot4j.node.NodeException;
import io.hotshot4j.node.NodeHome;
import io.hotshot4j.node.members.Change;
import io.hotshot4j.node.members.Members;
import io.hotshot4j.node.members.Seat;
import io.hotshot4j.settlement.Ethereum;
import io.hotshot4j.settlement.LightClient;
import io.hotshot4j.settlement.Settlement;
import io.hotshot4j.testkit.FreePorts;
import io.hotshot4j.transport.memory.MemoryNetwork;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A custom application settles on anvil with the published API alone, as in the guide. */
@Tag("slow")
class EmbeddedSettlementTest {
  /** That of anvil's public test accounts. */
  private static final String PAYER = "test ".repeat(11) + "junk";

  private static final KeyPair OTHER_KEY = Ed25519.insecureKeyPair(9);

  private final MemoryNetwork network = MemoryNetwork.create();
  private final List<Running> nodes = new ArrayList<>();
  private final AtomicLong announced = new AtomicLong();
  private int transactions;

  private record Running(Node node, Members members, Settlement settlement) {}

  private static final class AcceptAll implements Application {
    @Override
    public CompletionStage<Verdict> validate(ProposedBlock block) {
      return CompletableFuture.completedStage(Verdict.accept(block.parentState()));
    }

    @Override
    public CompletionStage<Void> onDecide(DecidedBlock block) {
      return CompletableFuture.allOf();
    }
  }

  @AfterEach
  void stop() {
    nodes.forEach(running -> running.node().close());
  }

  private Node.Builder builder(NodeHome home, Genesis genesis) {
    return Node.builder(home)
        .genesis(genesis)
        .application(_ -> new AcceptAll())
        .transport(run -> network.endpoint(run.id()));
  }

  /** As with an HSM, the node does not have its private key. */
  private void startWithSuite(NodeHome home, Genesis genesis) {
    CryptoSuite suite = Ed25519.suite(home.key());
    Node.Builder keyless = builder(home, genesis).crypto(suite).with(Settlement.builder().build());
    assertTrue(
        assertThrows(NodeException.class, keyless::start).toString().contains("Builder.key"));
    Members members = Members.create();
    Settlement settlement = Settlement.builder().members(members).key(OTHER_KEY).build();
    Node node = builder(home, genesis).crypto(suite).with(members).with(settlement).start();
    nodes.add(new Running(node, members, settlement));
  }

  private void start(NodeHome home, Genesis genesis) {
    Node.Builder builder = builder(home, genesis);
    // snippet:sign
    Members members = Members.create();
    Settlement settlement = Settlement.builder().members(members).build();
    Node node = builder.with(members).with(settlement).start();
    // end:sign
    nodes.add(new Running(node, members, settlement));
  }

  @Test
  void settlementContinuesAfterAChangeOfMembers(@TempDir Path directory) throws Exception {
    assumeTrue(Program.isInstalled("npm"), "npm is not on the PATH; install Node.js 26 or later");
    List<NodeHome> all =
        IntStream.range(0, 6).mapToObj(i -> NodeHome.of(directory.resolve("node" + i))).toList();
    List<NodeHome> homes = all.subList(0, 4);
    long l1ChainId = Anvil.CHAIN_ID;
    // snippet:genesis
    List<Seat> seats = homes.stream().map(home -> Seat.of(home.key())).toList();
    Genesis genesis = Settlement.genesis(seats, l1ChainId);
    // end:genesis
    all.subList(0, 5).forEach(home -> start(home, genesis));
    startWithSuite(all.get(5), genesis);
    int port = FreePorts.next();
    URI l1 = URI.create("http://127.0.0.1:" + port);
    try (Program anvil = anvil(directory, port)) {
      anvil.start();
      JsonRpc rpc = new JsonRpc(l1, Duration.ofSeconds(20));
      Eventually.retryUntil("anvil answers", () -> rpc.call("eth_chainId").isText());
      // The writer's node is an observer in the first epoch.
      Settlement settlement = nodes.get(4).settlement();
      Duration interval = Duration.ofMillis(200);
      String address = LightClient.deploy(l1, PAYER, genesis);
      LightClient lightClient =
          LightClient.builder(address, List.of(l1))
              .payer(PAYER)
              .interval(interval)
              .onSettled(height -> announced.set(height.value()))
              .start(settlement);
      try (lightClient) {
        settle(rpc, lightClient);
        assertTrue(lightClient.settledHeight() <= announced.get());
        replaceTwoMembers(all);
        settle(rpc, lightClient);
        assertEquals(Optional.empty(), lightClient.problem());
        assertTrue(lightClient.writer().orElseThrow().states() >= 3, "two states and the end");
      }
      String later = LightClient.deploy(l1, PAYER, settlement);
      LightClient.Builder second = LightClient.builder(later, List.of(l1)).interval(interval);
      try (LightClient writer = second.payer(PAYER).start(settlement)) {
        settle(rpc, writer);
        nodes.get(4).node().close();
        Eventually.until(
            "the writer notices",
            () -> writer.writer().orElseThrow().problem().orElse("").contains("not running"));
      }
      postWithDefaults(builder(all.get(4), genesis), l1, genesis);
    }
  }

  private static Program anvil(Path directory, int port) throws Exception {
    String program = Tools.anvil(Program.tools()).toString();
    return new Program(
        "anvil",
        directory.resolve("anvil.log"),
        List.of(program, "--host=127.0.0.1", "--port=" + port, "--silent"));
  }

  private static void postWithDefaults(Node.Builder builder, URI l1, Genesis genesis)
      throws Exception {
    // snippet:connect
    String address = LightClient.deploy(l1, PAYER, genesis);
    Ethereum ethereum = Ethereum.builder(List.of(l1)).lightClient(address).payer(PAYER).build();
    Node node = builder.with(Members.create()).with(ethereum).start();
    // end:connect
    try (node) {
      Eventually.until(
          "a state", () -> ethereum.status().writer().orElseThrow().states() > 0, ethereum::status);
    }
  }

  /** Decides a block, and waits until it is in the contract and then in a finalized L1 block. */
  private void settle(JsonRpc l1, LightClient lightClient) throws Exception {
    Node node = nodes.get(3).node();
    node.engine()
        .submitForReceipt(Transaction.ofUtf8("transaction " + transactions++))
        .toCompletableFuture()
        .get(60, TimeUnit.SECONDS);
    long height = node.engine().status().decidedHeight().value();
    Eventually.until(
        "written",
        () -> lightClient.writer().orElseThrow().height() >= height,
        lightClient::writer);
    assertFalse(lightClient.settledHeight() >= height);
    l1.call("anvil_mine", 64);
    Eventually.until("settled", () -> lightClient.settledHeight() >= height, lightClient::problem);
  }

  /** Without the leavers, the former committee has no quorum. The new one needs node 5. */
  private void replaceTwoMembers(List<NodeHome> homes) {
    Members members = nodes.get(3).members();
    Change change =
        members.propose(
            Duration.ofHours(1),
            next ->
                next.remove(homes.get(0).publicKey())
                    .remove(homes.get(1).publicKey())
                    .add(Seat.of(homes.get(4).key()))
                    .add(Settlement.seat(new Member(homes.get(5).publicKey(), 2), OTHER_KEY)));
    for (NodeHome home : homes.subList(1, 4)) {
      change = change.approvedBy(Ed25519.suite(home.key()).signer());
    }
    assertTrue(members.submit(change));
    for (Running leaver : nodes.subList(0, 2)) {
      Eventually.until(
          "a leaver is not needed",
          () ->
              leaver.settlement().endSignatures(Epoch.FIRST).isPresent()
                  && leaver.settlement().reasonToStay().isEmpty(),
          leaver.settlement()::reasonToStay);
    }
    nodes.subList(0, 2).forEach(leaver -> leaver.node().close());
  }
}
