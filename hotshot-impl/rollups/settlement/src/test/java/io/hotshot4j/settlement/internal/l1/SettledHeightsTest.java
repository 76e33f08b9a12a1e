package io.hotshot4j.settlement.internal.l1;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.ethereum.internal.http.Http;
import io.hotshot4j.ethereum.internal.http.JsonRpc;
import io.hotshot4j.ethereum.internal.types.AbiWriter;
import io.hotshot4j.ethereum.internal.types.EthereumAddress;
import io.hotshot4j.query.SampleChain;
import io.hotshot4j.settlement.internal.signing.OwnChain;
import io.hotshot4j.support.internal.json.Json;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class SettledHeightsTest {
  private static final Hash GENESIS = SampleChain.GENESIS.hash();
  private static final Hash ROOT = Hash.parse("0x" + "22".repeat(32));
  private static final Block BLOCK = new SampleChain().next().block();
  private static final long TIME = BLOCK.header().timestampMillis();

  private final List<Long> settled = new ArrayList<>();
  private final List<Long> found = new ArrayList<>();
  private Hash genesisOnL1 = GENESIS;
  private Optional<Block> block = Optional.of(BLOCK);
  private Optional<Hash> root = Optional.of(ROOT);

  @Test
  void onlyTheFinalizedL1BlockCounts() throws IOException {
    read(state(5, TIME, ROOT), 4);
    assertEquals(List.of(5L), settled);
    assertEquals(settled, found);
  }

  @Test
  void nothingIsReportedWithoutANewerState() throws IOException {
    read(new AbiWriter(), 0); // The deployment is not finalized yet.
    read(state(0, 0, Hash.ZERO), 0);
    read(state(5, TIME, ROOT), 5);
    assertEquals(List.of(), settled);
    assertEquals(List.of(), found);
  }

  @Test
  void aStateThatThisNodeHasNotDecidedIsRefused() {
    assertRefused("has not reached", state(10, TIME, ROOT));
    assertRefused("has another chain", state(5, TIME + 1, ROOT));
    assertRefused("has another chain", state(5, TIME, Hash.ZERO));
    assertRefused("out of range", state(-1, TIME, ROOT));
  }

  @Test
  void theLightClientOfAnotherNetworkIsRefused() {
    genesisOnL1 = ROOT;
    assertRefused("belongs to the network with genesis " + ROOT, state(5, TIME, ROOT));
  }

  @Test
  void aLaggingQueryDatabaseIsAnOrdinaryFailure() {
    root = Optional.empty();
    assertRefused("cannot check the state at height 5 yet", state(5, TIME, ROOT));
  }

  @Test
  void aPrunedHeightIsAcceptedOnlyIfItIsDecided() throws IOException {
    block = Optional.empty();
    assertRefused("has not reached", state(10, TIME, ROOT));
    read(state(5, TIME, ROOT), 4);
    assertEquals(List.of(5L), settled);
  }

  private void assertRefused(String reason, AbiWriter state) {
    String message = assertThrows(IOException.class, () -> read(state, 0)).toString();
    assertTrue(message.contains(reason), message);
    assertEquals(List.of(), settled);
    assertEquals(List.of(), found);
  }

  private static AbiWriter state(long height, long time, Hash root) {
    return new AbiWriter().number(1).number(height).number(time).word(root);
  }

  private void read(AbiWriter finalized, long known) throws IOException {
    HttpServer l1 =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    l1.createContext("/", exchange -> respond(exchange, finalized));
    l1.start();
    try (Http http = new Http("test", 1024)) {
      URI url = URI.create("http://127.0.0.1:" + l1.getAddress().getPort());
      new SettledHeights(
              EthereumAddress.ZERO,
              () ->
                  new OwnChain(
                      new SampleChain().epochs(),
                      () -> 9,
                      _ -> block,
                      _ -> Optional.empty(),
                      _ -> root,
                      _ -> Optional.empty()),
              height -> settled.add(height.value()))
          .read(new JsonRpc(http, url, Duration.ofSeconds(30)), known, found::add);
    } finally {
      l1.stop(0);
    }
  }

  private void respond(HttpExchange exchange, AbiWriter finalized) throws IOException {
    try (exchange) {
      Json request = Json.parse("the request", exchange.getRequestBody().readAllBytes());
      String result = "0x" + answer(request.field("params").items(), finalized).toBytes().toHex();
      byte[] body = Json.write(Map.of("id", request.field("id").integer(), "result", result));
      exchange.sendResponseHeaders(200, body.length);
      exchange.getResponseBody().write(body);
    }
  }

  private AbiWriter answer(List<Json> call, AbiWriter finalized) throws IOException {
    if (call.get(0).field("data").bytes().equals(AbiWriter.selector("genesis()"))) {
      return new AbiWriter().word(genesisOnL1);
    }
    return call.get(1).text().equals("finalized") ? finalized : state(9, TIME, ROOT);
  }
}
