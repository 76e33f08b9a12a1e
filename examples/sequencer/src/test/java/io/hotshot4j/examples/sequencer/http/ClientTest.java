package io.hotshot4j.examples.sequencer.http;

import static io.hotshot4j.query.SampleChain.transaction;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.SubmitResult;
import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.client.ClientException;
import io.hotshot4j.client.HotShotClient;
import io.hotshot4j.client.NamespaceBlocks;
import io.hotshot4j.client.NamespaceStream;
import io.hotshot4j.client.OrderedTransaction;
import io.hotshot4j.client.TransactionStatus;
import io.hotshot4j.query.SampleChain;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The client library against the routes it was made for. */
class ClientTest {
  private final ApiFixture api = new ApiFixture();
  private final List<URI> nodes = List.of(URI.create("http://127.0.0.1:" + api.port()));
  private final HotShotClient client = HotShotClient.connect(SampleChain.GENESIS.hash(), nodes);

  @AfterEach
  void close() {
    client.close();
    api.close();
  }

  @Test
  void aStreamBringsWhatWasDecidedAndWhatComes() throws Exception {
    Transaction early = transaction(7, "early");
    api.decide(api.chain.next(transaction(1, "foreign"), early));
    try (NamespaceStream stream = client.stream(7, 1)) {
      NamespaceBlocks blocks = stream.next();
      assertEquals(
          List.of(
              new OrderedTransaction(
                  1, 0, 1_700_000_000_123L, Bytes.ofUtf8("early"), early.hash())),
          blocks.transactions());
      assertEquals(2, blocks.until());
      assertEquals(Optional.empty(), stream.next(Duration.ZERO));
      api.decide(api.chain.next());
      assertEquals(new NamespaceBlocks(2, 3, List.of()), stream.next());
    }
  }

  @Test
  void aTransactionIsFollowedFromThePoolIntoItsBlock() {
    Hash hash = client.submit(7, Bytes.ofUtf8("followed"));
    assertEquals(transaction(7, "followed").hash(), hash);
    assertEquals(TransactionStatus.PENDING, client.status(hash));
    assertEquals(TransactionStatus.UNKNOWN, client.status(Hash.ZERO));
    api.decide(api.chain.next(transaction(1, "other"), api.node.submitted.getFirst()));
    assertEquals(TransactionStatus.decided(1), client.status(hash));
    assertEquals(1, client.height());
    assertEquals(SampleChain.GENESIS, client.genesis());
  }

  @Test
  @Tag("slow")
  void manyTransactionsArriveOnceEach() {
    List<Bytes> payloads =
        IntStream.range(0, 100)
            .mapToObj(i -> Bytes.wrap(new byte[i % 10 == 0 ? 900_000 + i : i]))
            .toList();
    List<CompletableFuture<Hash>> results =
        payloads.stream().map(payload -> client.submitAsync(7, payload)).toList();
    assertEquals(
        results.stream().map(CompletableFuture::join).collect(Collectors.toSet()),
        api.node.submitted.stream().map(Transaction::hash).collect(Collectors.toSet()));
    assertEquals(payloads.size(), api.node.submitted.size());
  }

  /** Only the batch route takes these bytes, so this also shows that the client's batches work. */
  @Test
  void aTransactionMayLookLikeEspressosBinaryForm() {
    Hash hash = client.submit(0x0000010007000000L, Bytes.ofHex("00000000" + "0100000000000000ff"));
    assertEquals(api.node.submitted.getFirst().hash(), hash);
  }

  @Test
  void whatNoNodeTakesNamesTheNodeAndTheCause() {
    api.node.result = SubmitResult.POOL_FULL;
    ClientException full =
        assertThrows(ClientException.class, () -> client.submit(7, Bytes.ofUtf8("x")));
    assertEquals(nodes.getFirst(), full.node());
    assertTrue(full.toString().contains("pool_full"), full.getMessage());
    assertTrue(full.toString().contains(nodes.getFirst() + ": "), full.getMessage());
    ClientException large =
        assertThrows(ClientException.class, () -> client.submit(7, Bytes.wrap(new byte[1 << 20])));
    assertTrue(large.toString().contains("too_large"), large.getMessage());
  }

  @Test
  void theStaleRootOfALateLeaderIsNotReturned() {
    api.decide(api.chain.next());
    api.decide(api.chain.fallback());
    assertEquals(api.database.reader().treeBelow(1).root(), client.rootBelow(client.block(1)));
    Block late = client.block(2);
    assertEquals(late, client.settled(late));
    assertThrows(ClientException.class, () -> client.rootBelow(late));
  }

  @Test
  void anotherGenesisIsNotBelieved() {
    ClientException refusal =
        assertThrows(ClientException.class, () -> HotShotClient.connect(Hash.ZERO, nodes));
    assertTrue(refusal.toString().contains(SampleChain.GENESIS.hash().toString()));
  }
}
