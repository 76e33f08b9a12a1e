package io.hotshot4j.examples.l2adaptor.rpc;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.ethereum.internal.types.SignedTransaction;
import io.hotshot4j.examples.l2adaptor.Wallet;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import tools.jackson.databind.JsonNode;

/** Subscriptions and the limits of a WebSocket connection, without the socket. */
@Timeout(60)
class SubscriptionsTest {
  private final FakeChain chain = new FakeChain();
  private final ReadingMethods reading = chain.reading(Optional.empty());
  private final Subscriptions subscriptions = new Subscriptions(chain.progress, reading);
  private final AtomicLong queued = new AtomicLong();

  SubscriptionsTest() throws IOException {}

  private final class Client implements Connection.Line {
    final BlockingQueue<String> received = new LinkedBlockingQueue<>();
    final List<Runnable> unread = new CopyOnWriteArrayList<>();
    final Connection connection =
        new Connection(this, Runnable::run, reading::call, subscriptions, queued);
    volatile boolean reads = true;
    volatile boolean isAborted;

    @Override
    public void send(String text, Runnable done) {
      if (reads || isAborted) {
        done.run();
        received.add(text);
      } else {
        unread.add(done);
      }
    }

    @Override
    public void abort() {
      isAborted = true;
      unread.forEach(Runnable::run);
    }

    JsonNode call(String method, String parameters) throws Exception {
      connection.received(
          FakeChain.json("{'id': 1, 'method': '" + method + "', 'params': " + parameters + "}")
              .toString());
      return next();
    }

    JsonNode next() throws Exception {
      return FakeChain.JSON.readTree(received.take());
    }
  }

  @AfterEach
  void close() {
    subscriptions.close();
    chain.close();
  }

  @Test
  void newBlocksAndMatchingLogsArriveInOrder() throws Exception {
    chain.growTo(5);
    Client heads = new Client();
    Client logs = new Client();
    JsonNode id = heads.call("eth_subscribe", "['newHeads']").path("result");
    logs.call("eth_subscribe", "['logs', {'address': '" + FakeChain.address(1) + "'}]");
    chain.growTo(80);
    for (long block = 6; block <= 80; block++) {
      JsonNode notification = heads.next().path("params");
      assertEquals(id, notification.path("subscription"));
      assertEquals(Values.hex(block), notification.at("/result/number"));
      if (block % 2 == 1) {
        assertEquals(Values.hex(block), logs.next().at("/params/result/blockNumber"));
      }
    }
    assertFalse(logs.call("eth_unsubscribe", "[" + id + "]").path("result").asBoolean(true));
    assertTrue(heads.call("eth_unsubscribe", "[" + id + "]").path("result").asBoolean());
    assertEquals(1, subscriptions.size());
  }

  @Test
  void acceptedTransactionsAreAnnounced() throws Exception {
    Client hashes = new Client();
    Client whole = new Client();
    hashes.call("eth_subscribe", "['newPendingTransactions']");
    whole.call("eth_subscribe", "['newPendingTransactions', true]");
    SignedTransaction transaction = new Wallet(1).transfer(5);
    subscriptions.accepted(transaction);
    assertEquals(transaction.hash().toString(), hashes.next().at("/params/result").asString());
    assertEquals("0x5", whole.next().at("/params/result/nonce").asString());
  }

  @Test
  void subscriptionsAreLimitedAndEndWithTheirConnection() throws Exception {
    List<Client> clients = new ArrayList<>();
    Client first = new Client();
    assertEquals(-32602, first.call("eth_subscribe", "['x']").at("/error/code").intValue());
    for (int i = 0; i < Subscriptions.PER_CONNECTION; i++) {
      assertTrue(first.call("eth_subscribe", "['newHeads']").has("result"));
    }
    assertEquals(-32005, first.call("eth_subscribe", "['newHeads']").at("/error/code").intValue());
    first.connection.close();
    assertEquals(0, subscriptions.size());
    StringJoiner addresses = new StringJoiner("','", "['logs', {'address': ['", "']}]");
    for (int i = 0; i < 990; i++) {
      addresses.add(FakeChain.address(i));
    }
    for (int i = 0; i <= 100; i++) {
      Client client = new Client();
      clients.add(client);
      assertEquals(i < 100, client.call("eth_subscribe", addresses.toString()).has("result"));
    }
    clients.getFirst().connection.close();
    assertTrue(new Client().call("eth_subscribe", addresses.toString()).has("result"));
  }

  @Test
  void aClientThatDoesNotReadIsDisconnected() throws Exception {
    Client slow = new Client();
    slow.call("eth_subscribe", "['newHeads']");
    slow.reads = false;
    String mebibyte = "x".repeat(1 << 20);
    for (int sent = 0; sent <= 8; sent++) {
      assertFalse(slow.isAborted);
      slow.connection.send(mebibyte);
    }
    assertTrue(slow.isAborted);
    assertEquals(0, subscriptions.size());
    assertEquals(0, queued.get());
  }
}
