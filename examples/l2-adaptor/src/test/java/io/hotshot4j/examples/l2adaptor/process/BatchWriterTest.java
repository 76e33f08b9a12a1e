package io.hotshot4j.examples.l2adaptor.process;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.hotshot4j.adaptor.RollupContract;
import io.hotshot4j.api.types.Availability;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.client.HotShotClient;
import io.hotshot4j.ethereum.internal.http.JsonRpc;
import io.hotshot4j.ethereum.internal.l1.BatchWriter;
import io.hotshot4j.ethereum.internal.l1.L1Client;
import io.hotshot4j.ethereum.internal.l1.Payer;
import io.hotshot4j.ethereum.internal.l1.WriterSettings;
import io.hotshot4j.ethereum.internal.types.EthereumAddress;
import io.hotshot4j.ethereum.internal.types.EthereumKey;
import io.hotshot4j.ethereum.internal.types.Mnemonic;
import io.hotshot4j.examples.l2adaptor.Envelope;
import io.hotshot4j.examples.l2adaptor.Rules;
import io.hotshot4j.examples.l2adaptor.Wallet;
import io.hotshot4j.examples.l2adaptor.chain.RollupId;
import io.hotshot4j.examples.l2adaptor.chain.Stage;
import io.hotshot4j.examples.l2adaptor.feed.AnvilNode;
import io.hotshot4j.examples.l2adaptor.feed.Feed;
import io.hotshot4j.examples.l2adaptor.writer.PostedBlocks;
import io.hotshot4j.examples.l2adaptor.writer.RollupWriter;
import io.hotshot4j.examples.l2adaptor.writer.TransactionBatches;
import io.hotshot4j.harness.Anvil;
import io.hotshot4j.harness.Eventually;
import io.hotshot4j.harness.ProxyProvider;
import io.hotshot4j.harness.ProxyProvider.Fault;
import io.hotshot4j.settlement.Ethereum;
import io.hotshot4j.settlement.internal.shared.LightClientCalls;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/**
 * What stands on L1 is everything, once and in order, while writers are killed and compete,
 * providers fail and lie, and L1 is reorganised.
 */
@Tag("slow")
class BatchWriterTest {
  private static final Wallet WALLET = new Wallet(3);

  @TempDir private Path directory;

  private final List<AutoCloseable> parts = new ArrayList<>();
  private HotshotNetwork hotshot;
  private Anvil chain;
  private HotShotClient client;
  private ProxyProvider provider;
  private EthereumAddress rollup = EthereumAddress.ZERO;
  private long nonce;

  @BeforeEach
  void begin() throws IOException, InterruptedException {
    assumeTrue(Programs.present(), Programs.MISSING);
    hotshot = closing(new HotshotNetwork(directory));
    chain = closing(Anvils.chain());
    provider = closing(new ProxyProvider(chain));
    client = closing(HotShotClient.of(hotshot.genesis(), hotshot.addresses(0)));
  }

  @AfterEach
  void end() throws Exception {
    for (int i = parts.size() - 1; i >= 0; i--) {
      parts.get(i).close();
    }
  }

  private <T extends AutoCloseable> T closing(T part) {
    parts.add(part);
    return part;
  }

  private static EthereumKey account(int number) {
    return Mnemonic.account(Wallet.MNEMONIC, number);
  }

  private BatchWriter writer(int account, URI... providers) {
    RollupId id =
        new RollupId(hotshot.genesis().hash(), Wallet.CHAIN, Wallet.CHAIN, 1, Optional.of(rollup));
    Rules rules = new Rules(Wallet.CHAIN);
    L1Client l1 = closing(L1Client.open(List.of(providers), Duration.ofSeconds(2)));
    return RollupWriter.startWriter(
        l1,
        new WriterSettings(
            rollup,
            Duration.ofMillis(100),
            Duration.ofSeconds(2),
            1_000_000_000,
            500_000_000_000L,
            Duration.ZERO,
            Optional.empty()),
        Payer.of(account(account)),
        client,
        id,
        new Feed(
            client,
            id,
            rules,
            new AnvilNode(new JsonRpc(providers[0], Duration.ofSeconds(2))),
            Optional.empty()),
        TransactionBatches.of(
            client, id, () -> client.height() + 1, () -> Optional.of(Stage.USED), false),
        closing(
            new LightClientCalls(
                hotshot.genesis(),
                client::epochs,
                client::block,
                client::auditPath,
                () -> hotshot.addresses(0),
                l1)),
        Optional.empty());
  }

  /** One that can be executed, and one that cannot and is left out on L1, too. */
  private long order() {
    client.submit(Wallet.CHAIN, Bytes.ofUtf8("nonsense " + nonce));
    var hash =
        client.submit(Wallet.CHAIN, new Envelope(0, WALLET.transfer(nonce++).encoded()).encoded());
    return Eventually.retry(
            "it is decided", () -> Optional.of(client.status(hash)).filter(s -> s.isDecided()))
        .height();
  }

  private void tryEverything(BatchWriter first, int account) throws IOException {
    BatchWriter writer = first;
    List<Fault> faults =
        List.of(Fault.NONE, provider.silence(), Fault.LIMITED, Lies.stale(chain), Lies.COMPLETE);
    for (Fault fault : faults) {
      provider.set(fault);
      long height = order();
      writer.close();
      writer = writer(account, provider.url(), chain.url());
      Eventually.retryUntil(
          "written in spite of fault " + faults.indexOf(fault), () -> writtenUntil() > height);
    }
    provider.set(Fault.NONE);
    loseTheLastBatch();
    writer.close();
  }

  /** No new transaction follows, and the writer has already found the contract up to date. */
  private void loseTheLastBatch() throws IOException {
    long height = order();
    Eventually.retryUntil("written before the reorganisation", () -> writtenUntil() > height);
    long written = writtenUntil();
    Eventually.retryUntil("HotShot goes on", () -> client.height() > written);
    int reads = provider.calls("eth_call");
    Eventually.retryUntil("the writer looks again", () -> provider.calls("eth_call") > reads + 8);

    JsonNode lost = lastEvent();
    long head = Long.decode(chain.call("eth_blockNumber").asString(""));
    chain.call(
        "anvil_reorg", head - Long.decode(lost.path("blockNumber").asString("")) + 3, List.of());
    Eventually.retryUntil(
        "written again",
        () ->
            !lastEvent().get("blockHash").equals(lost.get("blockHash")) && writtenUntil() > height);
  }

  private JsonNode lastEvent() throws IOException {
    JsonNode events = events();
    return events.path(events.size() - 1);
  }

  @Test
  void statesOfTwoWriters() throws Exception {
    EthereumAddress lightClient = Anvils.deployLightClient(chain, hotshot.genesis(), List.of());
    rollup = Anvils.deployRollup(chain, hotshot.genesis(), lightClient);
    BatchWriter other = writer(1, chain.url());
    tryEverything(writer(0, provider.url(), chain.url()), 0);
    other.close();

    long next = 1;
    for (JsonNode event : events()) {
      Bytes words = Bytes.ofHex(event.path("data").asString(""));
      assertEquals(next, number(words, 0), "without gap or repeat");
      next = number(words, 1);
    }
    assertEquals(writtenUntil(), next);
    assertTrue(next > 1);
  }

  @Test
  void aForcedSequencerIsHeldUntilItHasReadTheWritersLightClient() throws Exception {
    hotshot = closing(HotshotNetwork.single(directory.resolve("single"), Availability.ALL));
    client = closing(HotShotClient.of(hotshot.genesis(), hotshot.addresses(0)));
    EthereumAddress lightClient = Anvils.deployLightClient(chain, hotshot.genesis(), List.of());
    rollup = Anvils.deployRollup(chain, hotshot.genesis(), lightClient);
    long height = order();
    try (BatchWriter writer = writer(0, chain.url())) {
      Eventually.until("it is written", () -> writer.writtenUntil() > height);
    }
    hotshot.force(0, Optional.empty());
    Eventually.retryUntil(
        "the hold",
        () -> hotshot.node(0).gateway().readiness().toString().contains("signed-states"));
    hotshot.force(
        0, Optional.of(Ethereum.builder(List.of(chain.url())).lightClient(lightClient.toString())));
    Eventually.retryUntil(
        "the release",
        () -> {
          chain.call("evm_mine");
          return hotshot.node(0).gateway().readiness().ready();
        });
  }

  @Test
  void transactionsOfAnOperator() throws Exception {
    rollup =
        EthereumAddress.parse(
            RollupContract.deployOperated(
                Anvils.contracts(chain), hotshot.genesis().hash(), Wallet.CHAIN, 1));
    tryEverything(writer(0, provider.url(), chain.url()), 0);
    order();
    long last = order();
    provider.set(Lies.ahead(last));
    BatchWriter told = writer(0, provider.url(), chain.url());
    Eventually.retryUntil(
        "written though a provider left out a block", () -> writtenUntil() > last);
    told.close();

    List<Bytes> posted = new ArrayList<>();
    try (PostedBlocks blocks = PostedBlocks.download(chain.rpc(), rollup, Duration.ZERO)) {
      blocks.forEach(
          new Rules(Wallet.CHAIN),
          block -> block.transactions().forEach(it -> posted.add(it.transaction().encoded())));
    }
    assertEquals(
        LongStream.range(0, nonce).mapToObj(i -> WALLET.transfer(i).encoded()).toList(), posted);
  }

  private JsonNode events() throws IOException {
    return chain.call("eth_getLogs", Map.of("address", rollup.toString(), "fromBlock", "0x0"));
  }

  private static long number(Bytes words, int index) {
    return words.asReadOnlyBuffer().getLong(32 * index + 24);
  }

  /** The first height that is not there; of phase I one behind the last. */
  private long writtenUntil() throws IOException {
    long until = 0;
    for (JsonNode event : events()) {
      Bytes words = Bytes.ofHex(event.path("data").asString(""));
      until = words.length() == 96 ? number(words, 1) : number(words, 0) + 1;
    }
    return until;
  }
}
