package io.hotshot4j.rollup;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Membership;
import io.hotshot4j.ethereum.internal.http.Http;
import io.hotshot4j.ethereum.internal.http.JsonRpc;
import io.hotshot4j.ethereum.internal.l1.Contract;
import io.hotshot4j.ethereum.internal.types.AbiWriter;
import io.hotshot4j.ethereum.internal.types.EthereumAddress;
import io.hotshot4j.harness.FakeL1;
import io.hotshot4j.harness.FakeL1Provider;
import io.hotshot4j.harness.FakeL1Provider.Behavior;
import io.hotshot4j.settlement.internal.l1.BridgeCreation;
import io.hotshot4j.settlement.internal.l1.BridgeKind;
import io.hotshot4j.settlement.internal.l1.ExitTerms;
import io.hotshot4j.settlement.internal.l1.LightClientContract;
import io.hotshot4j.support.internal.json.Json;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;

/** A provider that adds the getters of a bridge and a light client to a {@link FakeL1}. */
final class FakeBridge implements AutoCloseable {
  static final long CHAIN_ID = 31_337;
  static final Duration WINDOW = Duration.ofHours(12);
  private static final int STATE_BYTES = 7 * 32;

  final FakeL1 l1 = new FakeL1();
  final EthereumAddress address;
  final EthereumAddress lightClient;

  /** The states that the light client has accepted, in the order of their slots. */
  final List<Bytes> states = new CopyOnWriteArrayList<>();

  /** The names of the functions that have been called. */
  final List<String> calls = new CopyOnWriteArrayList<>();

  /** The transactions that have been sent. The responses are lost, and there is no receipt. */
  final List<Bytes> sent = new CopyOnWriteArrayList<>();

  volatile long chainId = CHAIN_ID;
  volatile boolean takesTransactions;
  volatile boolean isOpen;
  volatile long withdrawals;
  volatile long next;
  volatile Duration age = Duration.ZERO;
  volatile Hash anchor = Hash.ZERO;
  volatile long anchorHeight;
  volatile long anchorTime;
  volatile long freezableAt = -1;
  volatile boolean isFrozen;

  private final Hash genesis;
  private final Hash committee;
  private final Optional<ExitTerms> exit;
  private final FakeL1Provider provider = l1.provider();
  private final Http http = new Http("fake-bridge", JsonRpc.MAX_RESPONSE_BYTES);
  private final HttpServer server;

  /** Serves contracts at the addresses of a creation. Message 0 deposits 1 gwei. */
  FakeBridge(BridgeCreation contracts) throws IOException {
    address = contracts.bridge();
    lightClient = contracts.lightClient();
    genesis = contracts.genesis();
    committee = contracts.committee();
    exit = contracts.kind().exit();
    String own = address.toString();
    l1.deployBridge(own, lightClient.toString(), genesis.toString(), contracts.step(), own);
    server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
    server.createContext("/", this::serve);
    server.start();
  }

  static BridgeCreation genuine(Genesis genesis) {
    return BridgeKind.state(CHAIN_ID).startingWith(Membership.of(genesis), 1, WINDOW);
  }

  /** Returns a bridge that pays {@link OneMember#CASH} after 14 days. */
  static BridgeCreation withExit(Genesis genesis) {
    ExitTerms terms = new ExitTerms(Duration.ofDays(14), OneMember.CASH.storePrefix());
    return BridgeKind.state(CHAIN_ID, Optional.of(terms))
        .startingWith(Membership.of(genesis), 1, WINDOW);
  }

  URI url() {
    int port = server.getAddress().getPort();
    return URI.create("http://127.0.0.1:" + port + "/" + FakeL1Provider.SECRET);
  }

  void behave(Behavior behavior) {
    provider.behave(behavior);
  }

  /** Accepts the state in a call of {@code update}, and returns its height. */
  long accept(Bytes update) throws IOException {
    Bytes state = update.slice(4, STATE_BYTES);
    states.add(state);
    return Contract.number(state, 1);
  }

  private void serve(HttpExchange exchange) throws IOException {
    try (exchange) {
      byte[] body = exchange.getRequestBody().readAllBytes();
      Json request = Json.parse("the request", body);
      JsonRpc inner = new JsonRpc(http, provider.url(), Duration.ofSeconds(20));
      byte[] forwarded = inner.post(body).body(); // It fails while the provider is down.
      Optional<?> own = result(request.field("method").text(), request.field("params"));
      byte[] response =
          own.isEmpty()
              ? forwarded
              : Json.write(Map.of("id", request.field("id").integer(), "result", own.get()));
      exchange.getResponseHeaders().set("Connection", "close");
      exchange.sendResponseHeaders(Http.OK, response.length);
      exchange.getResponseBody().write(response);
    }
  }

  private Optional<?> result(String method, Json parameters) throws IOException {
    return switch (method) {
      case "eth_chainId" -> Optional.of(Json.quantity(chainId));
      case "eth_blockNumber", "eth_estimateGas", "eth_maxPriorityFeePerGas" -> Optional.of("0x1");
      case "eth_getBalance" -> Optional.of(Json.quantity(Long.MAX_VALUE));
      case "eth_getTransactionCount" -> Optional.of(Json.quantity(sent.size()));
      case "eth_getBlockByNumber" ->
          Optional.of(
                  Map.of(
                      "baseFeePerGas",
                      "0x1",
                      "number",
                      "0x1",
                      "hash",
                      Hash.ZERO.toString(),
                      "timestamp",
                      "0x1"))
              .filter(_ -> takesTransactions);
      case "eth_sendRawTransaction" -> {
        sent.add(parameters.items().getFirst().bytes());
        throw new IOException("the response is lost");
      }
      case "eth_getCode" ->
          Optional.of(
              parameters.items().getFirst().bytes().equals(address.bytes()) ? "0x60" : "0x");
      case "eth_getStorageAt" -> Optional.of("0x%x%s".formatted(states.size(), "0".repeat(48)));
      case "eth_call" ->
          call(parameters.items().getFirst().field("data").bytes())
              .map(words -> "0x" + words.toBytes().toHex());
      default -> Optional.empty();
    };
  }

  private Optional<AbiWriter> call(Bytes data) throws IOException {
    String finalized = "isFinalized(" + LightClientContract.STATE + ",uint256)";
    String names =
        "genesis() committee() newest() isOpen() withdrawals() age() overdue() next() "
            + "delay() balances() anchor() anchorHeight() anchorTime() freezableAt() isFrozen() ";
    String name =
        Stream.of((names + finalized).split(" ", -1))
            .filter(each -> AbiWriter.selector(each).equals(data.slice(0, 4)))
            .findFirst()
            .orElse("");
    calls.add(name);
    AbiWriter out = new AbiWriter();
    return Optional.ofNullable(
        switch (name) {
          case "" -> null;
          case "genesis()" -> out.word(genesis);
          case "committee()" -> out.word(committee);
          case "newest()" -> newest();
          case "isOpen()" -> out.number(isOpen ? 1 : 0);
          case "withdrawals()" -> out.number(withdrawals);
          case "next()" -> out.number(next);
          case "age()" -> out.number(age.toSeconds());
          case "overdue()" -> out.number(age.compareTo(WINDOW) > 0 ? 1 : 0);
          case "delay()" -> out.number(exit.map(it -> it.delay().toSeconds()).orElse(0L));
          case "balances()" -> out.bytes(exit.map(ExitTerms::balances).orElse(Bytes.EMPTY));
          case "anchor()" -> out.word(anchor);
          case "anchorHeight()" -> out.number(anchorHeight);
          case "anchorTime()" -> out.number(anchorTime);
          case "freezableAt()" -> out.number(freezableAt);
          case "isFrozen()" -> out.number(isFrozen ? 1 : 0);
          default -> {
            long slot = Contract.number(data.slice(4 + STATE_BYTES, 32), 0);
            yield out.number(states.indexOf(data.slice(4, STATE_BYTES)) == slot ? 1 : 0);
          }
        });
  }

  private AbiWriter newest() throws IOException {
    List<Bytes> now = List.copyOf(states);
    Bytes state = now.isEmpty() ? Bytes.wrap(new byte[STATE_BYTES]) : now.getLast();
    AbiWriter words = new AbiWriter().number(1).number(Contract.number(state, 1));
    return words.number(Contract.number(state, 4)).word(Hash.of(state.slice(96, 32).toByteArray()));
  }

  @Override
  public void close() {
    server.stop(0);
    http.close();
    l1.close();
  }
}
