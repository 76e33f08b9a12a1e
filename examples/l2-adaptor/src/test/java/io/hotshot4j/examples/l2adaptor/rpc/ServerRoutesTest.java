package io.hotshot4j.examples.l2adaptor.rpc;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.ethereum.internal.l1.BatchWriter;
import io.hotshot4j.ethereum.internal.l1.Contract;
import io.hotshot4j.ethereum.internal.l1.Destination;
import io.hotshot4j.ethereum.internal.l1.FinalityPoller;
import io.hotshot4j.ethereum.internal.l1.L1Client;
import io.hotshot4j.ethereum.internal.l1.Payer;
import io.hotshot4j.ethereum.internal.l1.Sender;
import io.hotshot4j.ethereum.internal.types.EthereumAddress;
import io.hotshot4j.examples.l2adaptor.Rules;
import io.hotshot4j.examples.l2adaptor.Wallet;
import io.hotshot4j.examples.l2adaptor.outbox.Outbox;
import io.hotshot4j.program.internal.http.TrustedProxies;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.WebSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import tools.jackson.databind.JsonNode;

/** The WebSocket, /readyz and /metrics on the wallets' port. */
@Timeout(60)
class ServerRoutesTest {
  private final HttpClient http = HttpClient.newHttpClient();

  private static final class Inbox implements WebSocket.Listener {
    final BlockingQueue<String> messages = new LinkedBlockingQueue<>();
    private final StringBuilder parts = new StringBuilder();

    @Override
    public @Nullable CompletionStage<?> onText(WebSocket socket, CharSequence part, boolean last) {
      parts.append(part);
      if (last) {
        messages.add(parts.toString());
        parts.setLength(0);
      }
      socket.request(1);
      return null;
    }
  }

  private HttpResponse<String> get(RpcServer server, String path) throws Exception {
    URI place = URI.create("http://127.0.0.1:" + server.port() + path);
    return http.send(HttpRequest.newBuilder(place).build(), HttpResponse.BodyHandlers.ofString());
  }

  @Test
  void onePortServesSubscriptionsReadinessAndMetrics() throws Exception {
    try (FakeChain chain = new FakeChain();
        Outbox outbox =
            Outbox.open(new SilentHotshot(), chain.client(), chain.progress, Optional.empty());
        L1Client l1 = L1Client.open(List.of(URI.create("http://l1.invalid")));
        BatchWriter writer = unstartedWriter(l1);
        FinalityPoller finality = new FinalityPoller(l1, Optional.empty(), (_, _, _) -> {});
        RpcServer server =
            new RpcServer(
                "127.0.0.1",
                0,
                TrustedProxies.NONE,
                new Backend(
                    chain.client(),
                    new Rules(Wallet.CHAIN),
                    outbox,
                    chain.progress,
                    Optional.of(writer),
                    Optional.of(finality)))) {
      chain.hasAccounts = true;
      Inbox inbox = new Inbox();
      WebSocket socket =
          http.newWebSocketBuilder()
              .buildAsync(URI.create("ws://127.0.0.1:" + server.port()), inbox)
              .get();
      String batch =
          "[{'id': 1, 'method': 'eth_subscribe', 'params': ['newHeads']}, {'id': 2, 'method': 'eth_chainId', 'params': null},"
              + " {'id': 3, 'method': 'made_up'}]";
      socket.sendText(FakeChain.json(batch).toString(), true).get();
      JsonNode id = FakeChain.json(inbox.messages.take().replace("'", "")).at("/0/result");
      chain.growTo(1);
      JsonNode notification = FakeChain.json(inbox.messages.take());
      assertEquals("eth_subscription", notification.path("method").asString());
      assertEquals(id, notification.at("/params/subscription"));

      socket
          .sendText(
              FakeChain.json(
                      "{'id': 4, 'method': 'eth_subscribe', 'params': ['newPendingTransactions']}")
                  .toString(),
              true)
          .get();
      inbox.messages.take();
      String raw = "0x" + new Wallet(1).transfer(5).encoded().toHex();
      socket
          .sendText(
              FakeChain.json("{'method': 'eth_sendRawTransaction', 'params': ['" + raw + "']}")
                  .toString(),
              true)
          .get();
      assertEquals(
          new Wallet(1).transfer(5).hash().toString(),
          FakeChain.json(inbox.messages.take()).at("/params/result").asString());

      assertEquals(200, get(server, "/version").statusCode());
      assertEquals(200, get(server, "/readyz").statusCode());
      chain.progress.stage = Optional.empty();
      assertEquals(503, get(server, "/readyz").statusCode());

      String metrics = get(server, "/metrics").body();
      for (String line :
          List.of(
              "ready 0.0",
              "feed_lag 10.0",
              "writer_balance_ether NaN",
              "writer_low 0.0",
              "subscriptions 2.0",
              "pool_transactions 1.0",
              "calls_seconds_count{method=\"eth_chainId\",outcome=\"ok\"} 1",
              "calls_seconds_count{method=\"unknown\",outcome=\"error\"} 1")) {
        assertTrue(metrics.contains("\nhotshot_adaptor_" + line + "\n"), line);
      }
      for (String file : List.of("alerts.yml", "grafana-dashboard.json")) {
        Pattern.compile("hotshot_adaptor_\\w+")
            .matcher(Files.readString(Path.of("../monitoring", file)))
            .results()
            .forEach(name -> assertTrue(metrics.contains("\n" + name.group() + " "), name.group()));
      }
      socket.abort();
    }
  }

  private static BatchWriter unstartedWriter(L1Client l1) {
    Duration minute = Duration.ofMinutes(1);
    Destination idle =
        new Destination() {
          @Override
          public long writtenUntil(Contract contract) {
            return 0;
          }

          @Override
          public Optional<Batch> next(Contract contract) {
            return Optional.empty();
          }
        };
    Sender sender = Sender.writer(l1, Payer.of("11".repeat(32)), minute, 1, 1);
    return new BatchWriter(l1, EthereumAddress.ZERO, minute, sender, idle);
  }
}
