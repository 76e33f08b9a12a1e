package io.hotshot4j.examples.sequencer.process;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.hotshot4j.api.types.Hash;
import io.hotshot4j.client.HotShotClient;
import io.hotshot4j.client.L1MessageStream;
import io.hotshot4j.client.NamespaceStream;
import io.hotshot4j.harness.Eventually;
import io.hotshot4j.harness.FakeL1;
import io.hotshot4j.harness.FakeL1Provider;
import io.hotshot4j.harness.FakeL1Provider.Behavior;
import io.hotshot4j.harness.NodeApi;
import io.hotshot4j.harness.ProcessNetwork;
import io.hotshot4j.l1.L1Entry;
import io.hotshot4j.program.internal.members.GenesisFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Four sequencers follow L1 through providers that fail in every way. */
@Timeout(300)
@Tag("slow")
class L1ProvidersTest {
  private static final long NAMESPACE = 7;
  private static final int LIAR = 3;
  private static final int LATE = 4;
  private static final List<Behavior> OUTAGE =
      List.of(Behavior.REFUSING, Behavior.MALFORMED, Behavior.DEAD, Behavior.SILENT);

  private final List<String> sent = new ArrayList<>();

  @Test
  void blocksOutlastAnOutageAndMessagesOutlastALiar(@TempDir Path directory) throws Exception {
    try (FakeL1 l1 = new FakeL1();
        ProcessNetwork network =
            new ProcessNetwork(
                directory, 4, ProcessNetwork.quick("--host=127.0.0.1").toArray(String[]::new))) {
      List<FakeL1Provider> providers = network.members().stream().map(_ -> l1.provider()).toList();
      network.cdn().start();
      network.start(LATE);
      for (int node = 1; node < LATE; node++) {
        follow(network, node, providers.get(node - 1));
      }
      network.members().forEach(network::awaitReady);

      // Until the first batch, the reserved namespace is ordinary data.
      network.api(1).awaitTransaction(network.api(LATE).submit(L1Entry.NAMESPACE, "no entry"));
      Hash genesis =
          GenesisFile.parse(Files.readString(network.state(1).resolve("genesis.json"))).hash();
      l1.deploy(genesis.toString(), 1);
      send(l1, 1);
      awaitDelivery(network);

      l1.send(NAMESPACE, "reorganized".getBytes(UTF_8));
      long unfinalized = l1.mine();
      for (int i = 0; i < providers.size(); i++) {
        providers.get(i).behave(OUTAGE.get(i));
      }
      network.sequencer(LATE).kill();
      follow(network, LATE, providers.get(LATE - 1));
      network.sequencer(1).awaitLog("has exceeded its quota");
      network.sequencer(2).awaitLog("malformed answer");
      network.awaitReady(LATE);
      l1.reorganize(unfinalized);
      send(l1, 100);
      for (int node : network.members()) {
        NodeApi api = network.api(node);
        api.awaitTransaction(api.submit(NAMESPACE + 1, "during the outage, to " + node));
        network.awaitReady(node);
        assertEquals(1, next(api));
      }

      // Every quorum now needs the node that was killed.
      providers.forEach(provider -> provider.behave(Behavior.CORRECT));
      providers.get(LIAR - 1).behave(Behavior.FORGING_MESSAGES);
      awaitDelivery(network);
      providers.get(LIAR - 1).behave(Behavior.FORGING_HASHES);
      send(l1, 1);
      awaitDelivery(network);
      network.sequencer(LIAR).awaitLog("either the provider is wrong");

      requireOnceAndInOrder(genesis, network.api(LIAR));
      for (int node : network.members()) {
        NodeApi api = network.api(node);
        String shown =
            network.sequencer(node).log()
                + api.requiredText("/v0/status/l1")
                + api.requiredText("/v0/status/metrics");
        assertFalse(shown.contains(FakeL1Provider.SECRET), shown);
      }
    }
  }

  private static void follow(ProcessNetwork network, int node, FakeL1Provider provider) {
    network.start(node, "--l1-inbox=" + FakeL1.INBOX, "--l1-provider=" + provider.url());
  }

  private void send(FakeL1 l1, int count) {
    for (int i = 0; i < count; i++) {
      String data = "message " + sent.size();
      sent.add(data);
      l1.send(NAMESPACE, data.getBytes(UTF_8));
      l1.mine();
    }
    l1.finalizeAll();
  }

  private static long next(NodeApi api) {
    return api.required("/v0/status/l1").path("position").path("next").asLong();
  }

  private void awaitDelivery(ProcessNetwork network) {
    for (int node : network.members()) {
      NodeApi api = network.api(node);
      Eventually.until(
          "node %d delivers %d messages".formatted(node, sent.size()),
          () -> next(api) >= sent.size(),
          () -> api.get("/v0/status/l1"));
    }
  }

  /** Reads both the messages and their copies, until a block that is later than all of them. */
  private void requireOnceAndInOrder(Hash genesis, NodeApi api) throws InterruptedException {
    api.awaitTransaction(api.submit(NAMESPACE + 1, "last"));
    List<String> messages = new ArrayList<>();
    List<String> copies = new ArrayList<>();
    try (HotShotClient client = HotShotClient.connect(genesis, List.of(api.url()));
        L1MessageStream entries = client.l1Messages(0);
        NamespaceStream namespace = client.stream(NAMESPACE, 0)) {
      long height = api.height().orElseThrow();
      for (long cursor = 0; cursor < height; ) {
        var blocks = entries.next();
        blocks
            .messages()
            .forEach(it -> messages.add(new String(it.message().data().toByteArray(), UTF_8)));
        cursor = blocks.until();
      }
      for (long cursor = 0; cursor < height; ) {
        var blocks = namespace.next();
        blocks
            .transactions()
            .forEach(it -> copies.add(new String(it.payload().toByteArray(), UTF_8)));
        cursor = blocks.until();
      }
    }
    assertEquals(sent, messages);
    assertEquals(sent, copies);
  }
}
