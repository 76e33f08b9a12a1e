package io.hotshot4j.examples.sequencer.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.hotshot4j.api.app.DecidedBlock;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.ethereum.internal.types.MemberAddress;
import io.hotshot4j.examples.sequencer.node.MemberAddresses;
import io.hotshot4j.program.internal.http.Access;
import io.hotshot4j.program.internal.http.ApiSettings;
import io.hotshot4j.program.internal.http.HttpBounds;
import io.hotshot4j.program.internal.http.PageOrigins;
import io.hotshot4j.program.internal.http.Quota;
import io.hotshot4j.program.internal.http.TrustedProxies;
import io.hotshot4j.query.ChainReader;
import io.hotshot4j.query.SampleChain;
import io.hotshot4j.query.internal.db.QueryDatabase;
import io.micrometer.core.instrument.MeterRegistry;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** A real server on a free port, a real client, and a node that does as told. */
final class ApiFixture implements AutoCloseable {
  /** The sample genesis with the Ethereum addresses of its members. */
  static final Genesis WITH_ADDRESSES =
      SampleChain.GENESIS.withApplication(
          new MemberAddresses()
              .of(
                  SampleChain.GENESIS.committee(),
                  SampleChain.KEYS.stream()
                      .map(key -> MemberAddress.of(key.publicKey(), key::deriveSecret).encoded())
                      .toList()));

  static final Quota CONNECTIONS = HttpBounds.connections(HttpBounds.POSTS, ApiServer.LASTING);

  private static final ObjectMapper MAPPER = new ObjectMapper();

  final QueryDatabase database = QueryDatabase.inMemory();
  final FakeGateway node;
  final SampleChain chain;
  private final ApiServer server;
  private final HttpClient client = HttpClient.newHttpClient();

  ApiFixture() {
    this(SampleChain.GENESIS);
  }

  ApiFixture(Genesis genesis) {
    this(genesis, true);
  }

  ApiFixture(Genesis genesis, boolean retrieves) {
    this(genesis, retrieves, TrustedProxies.NONE, PageOrigins.OWN, Access.OPEN);
  }

  ApiFixture(TrustedProxies proxies) {
    this(SampleChain.GENESIS, true, proxies, PageOrigins.OWN, Access.OPEN);
  }

  ApiFixture(PageOrigins pages) {
    this(SampleChain.GENESIS, true, TrustedProxies.NONE, pages, Access.OPEN);
  }

  ApiFixture(Access access) {
    this(SampleChain.GENESIS, true, TrustedProxies.NONE, PageOrigins.OWN, access);
  }

  private ApiFixture(
      Genesis genesis,
      boolean retrieves,
      TrustedProxies proxies,
      PageOrigins pages,
      Access access) {
    chain = new SampleChain(genesis);
    node = new FakeGateway(genesis, retrieves);
    node.epochs = chain.epochs();
    server =
        ApiServer.start(
            settings(proxies, pages, access), database.reader(), node, Optional.empty());
    database.bind(genesis);
    database.follow(chain.epochs());
  }

  private static ApiSettings settings(TrustedProxies proxies, PageOrigins pages, Access access) {
    return new ApiSettings("127.0.0.1", 0, proxies, pages, access, "test");
  }

  /** Starts a server without restrictions on a free loopback port. */
  static ApiServer serve(ChainReader chain, NodeGateway node) {
    ApiSettings open = settings(TrustedProxies.NONE, PageOrigins.OWN, Access.OPEN);
    return ApiServer.start(open, chain, node, Optional.empty());
  }

  List<String> routes() {
    return server.routes();
  }

  int port() {
    return server.port();
  }

  void bindTo(MeterRegistry registry) {
    server.bindTo(registry);
  }

  /** As it does by itself every few seconds. */
  void lookAtFiles() {
    server.guards().look();
  }

  void decide(DecidedBlock block) {
    database.add(block).toCompletableFuture().join();
  }

  HttpRequest.Builder request(String path) {
    return HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + server.port() + path))
        .timeout(Duration.ofSeconds(20));
  }

  HttpResponse<byte[]> send(HttpRequest.Builder request) throws IOException, InterruptedException {
    return client.send(request.build(), BodyHandlers.ofByteArray());
  }

  JsonNode get(String path) throws IOException, InterruptedException {
    HttpResponse<byte[]> response = send(request(path));
    assertEquals(200, response.statusCode(), new String(response.body()));
    assertEquals("application/json", response.headers().firstValue("Content-Type").orElse(""));
    return MAPPER.readTree(response.body());
  }

  HttpResponse<byte[]> post(String path, String body) throws IOException, InterruptedException {
    return send(
        request(path)
            .header("Content-Type", "application/json")
            .POST(BodyPublishers.ofString(body)));
  }

  /** Checks that an answer is an error as documented, and gives its message. */
  String error(int status, String code, HttpResponse<byte[]> response) throws IOException {
    String text = new String(response.body());
    assertEquals(status, response.statusCode(), text);
    JsonNode body = MAPPER.readTree(response.body());
    assertEquals(status, body.path("status").intValue(), text);
    assertEquals(code, body.path("code").stringValue(), text);
    assertEquals(3, body.size(), text);
    for (String leak : new String[] {"Exception", "java.", "io.", "com.", "org.", "\tat "}) {
      assertFalse(text.contains(leak), text);
    }
    return body.path("message").asString("");
  }

  @Override
  public void close() {
    server.close();
    database.close();
  }
}
