package io.hotshot4j.program.internal.commands;

import io.hotshot4j.api.types.BlockLimits;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.ethereum.internal.http.Http;
import io.hotshot4j.ethereum.internal.http.RpcException;
import io.hotshot4j.node.members.Change;
import io.hotshot4j.node.members.ChangeException;
import io.hotshot4j.node.members.ChangeFile;
import io.hotshot4j.node.members.Roster;
import io.hotshot4j.program.internal.ProgramException;
import io.hotshot4j.program.internal.cli.ProgramNames;
import io.hotshot4j.program.internal.members.ChangeText;
import io.hotshot4j.program.internal.members.GenesisFile;
import io.hotshot4j.program.internal.members.MembersStatus;
import io.hotshot4j.program.internal.text.JsonTrees;
import io.hotshot4j.program.internal.text.Urls;
import io.hotshot4j.support.internal.genesis.GenesisL1;
import java.net.URI;
import java.net.http.HttpRequest;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Supplier;
import java.util.stream.Stream;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.PropertyNamingStrategies;

/** An HTTP client for the node that a {@code members} command queries and submits changes to. */
public final class MembersNode {
  private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(20);
  private static final Duration PAUSE = Duration.ofMillis(200);
  private static final int MAX_ANSWER = 8 << 20;
  private static final ObjectMapper JSON =
      JsonTrees.mapper()
          .propertyNamingStrategy(PropertyNamingStrategies.SNAKE_CASE)
          .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
          .build();

  /** Thrown when the node does not answer, or has not started. A later request may succeed. */
  static final class UnavailableException extends ProgramException {
    private static final long serialVersionUID = 1L;

    private UnavailableException(String message) {
      super(message);
    }
  }

  private final String base;
  private final ProgramNames names;
  private final Http http = new Http("members-client", MAX_ANSWER);

  /** Creates a client for the node at a URL, which may end in the API version {@code /v0}. */
  public MembersNode(URI url, ProgramNames names) {
    this.names = names;
    this.base = url.toString().replaceFirst("(/v0)?/*$", "");
  }

  public MembersStatus status() {
    JsonNode body = send(request("members/status"));
    if (!Stream.of("genesis", "members", "node").allMatch(body::hasNonNull)) {
      throw wrongApi();
    }
    return parse(() -> JSON.convertValue(body, MembersStatus.class));
  }

  /**
   * Returns the block height that the light client contract has in L1's finalized block, or empty
   * if the node reports none. A network without L1 has nothing to wait for, and so counts as
   * settled at every height.
   */
  OptionalLong settledHeight() {
    try {
      long height = send(request("status/l1")).at("/settlement/finalized_height").asLong(0);
      return height > 0 ? OptionalLong.of(height) : OptionalLong.empty();
    } catch (ProgramException _) {
      // Only a node that reads L1 has this status.
      return isWithoutL1() ? OptionalLong.of(Long.MAX_VALUE) : OptionalLong.empty();
    }
  }

  private boolean isWithoutL1() {
    try {
      return GenesisL1.isWithoutL1(genesis());
    } catch (ProgramException _) {
      return false; // The caller then advises to keep a former member's key.
    }
  }

  /**
   * Returns the account of the node's key on an EVM chain, with its {@code address}, {@code wei}
   * and whether that is {@code spendable}. Empty for any other kind of chain.
   */
  Optional<JsonNode> feeAccount() {
    Http.Response answer = fetch(request("evm/fees"));
    return answer.status() == 404 ? Optional.empty() : Optional.of(read(answer));
  }

  /** Returns whether the node says that it is ready. */
  public boolean isReady() {
    return fetch(Http.request(URI.create(base), "/readyz")).status() == 200;
  }

  /**
   * Polls the node's membership status until the node has caught up with the network or {@code
   * most} has passed, and returns the last status. The node may need a moment to ask its peers.
   */
  MembersStatus upToDateStatus(Duration most) {
    long begun = System.nanoTime();
    MembersStatus status = status();
    while (!status.node().upToDate() && System.nanoTime() - begun < most.toNanos()) {
      pause("interrupted");
      status = status();
    }
    return status;
  }

  /**
   * Sleeps for 200 ms between two requests. If interrupted, throws a {@link ProgramException} with
   * the given message.
   */
  static void pause(String ifInterrupted) {
    try {
      Thread.sleep(PAUSE.toMillis());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new ProgramException(ifInterrupted, e);
    }
  }

  Genesis genesis() {
    JsonNode body = send(request("config/genesis"));
    return parse(() -> GenesisFile.parse(body.toString()));
  }

  /** Returns the limits of a block in the epoch of a status. */
  BlockLimits limits(MembersStatus status) {
    return Optional.ofNullable(status.limits())
        .map(this::limits)
        .orElseGet(() -> genesis().limits());
  }

  BlockLimits limits(MembersStatus.Limits limits) {
    return parse(limits::toBlockLimits);
  }

  Roster roster(long epoch) {
    JsonNode body = send(request("members/epoch/" + epoch));
    return parse(() -> ChangeFile.parseMembers(body.toString()));
  }

  Roster roster(List<MembersStatus.Entry> entries) {
    return parse(
        () -> ChangeFile.parseMembers(JSON.valueToTree(Map.of("members", entries)).toString()));
  }

  void submit(Change change) {
    send(
        request("members/change")
            .header("Content-Type", "application/octet-stream")
            .POST(HttpRequest.BodyPublishers.ofByteArray(change.encoded().toByteArray())));
  }

  /** Sends a GET request for a path below {@code /v0/}, and returns the response's JSON string. */
  public String text(String route) {
    return send(request(route)).asString("");
  }

  /** Sends a GET request for a path below {@code /v0/}, and returns the response's JSON. */
  public JsonNode json(String route) {
    return send(request(route));
  }

  /**
   * Sends a POST request with a bearer token and no body to a path below {@code /v0/}, and returns
   * the response's JSON string.
   */
  public String post(String route, String token) {
    if (Http.isPlainTextBeyondLoopback(URI.create(base))) {
      throw new ProgramException(
          "this command's token would travel unencrypted: run it on the node's machine or through"
              + " an SSH tunnel, with --url http://localhost:PORT");
    }
    return send(request(route)
            .header("Authorization", "Bearer " + token)
            .POST(HttpRequest.BodyPublishers.noBody()))
        .asString("");
  }

  private HttpRequest.Builder request(String route) {
    return Http.request(URI.create(base), "/v0/" + route);
  }

  private Http.Response fetch(HttpRequest.Builder request) {
    try {
      return http.send(request, REQUEST_TIMEOUT);
    } catch (RpcException e) {
      throw new UnavailableException("cannot reach the node at %s: %s".formatted(this, why(e)));
    }
  }

  private JsonNode send(HttpRequest.Builder request) {
    return read(fetch(request));
  }

  private JsonNode read(Http.Response answer) {
    JsonNode body;
    try {
      body = JSON.readTree(answer.body());
    } catch (JacksonException _) {
      body = JSON.missingNode();
    }
    String message =
        body.path("message").asString("status " + answer.status()).replaceAll("\\p{Cntrl}", " ");
    if (answer.status() >= 500
        || answer.status() == 429
        || body.path("code").asString("").equals("behind")) {
      throw new UnavailableException(
          "the node at %s is not available: %s".formatted(this, message));
    }
    if (answer.status() == 404 && !body.path("code").asString("").equals("unknown_epoch")) {
      throw wrongApi();
    }
    if (answer.status() != 200) {
      throw new ProgramException(
          answer.status() == 409
              ? message + ChangeText.advice(body.path("code").asString(""), names)
              : "the node at %s answered: %s".formatted(this, message));
    }
    return body;
  }

  private static String why(RpcException failure) {
    if (failure.kind() == RpcException.Kind.NOT_HTTP) {
      return "the answer is not HTTP; --url needs the port of a node's API, not of the CDN server or the mesh";
    }
    return failure.kind() == RpcException.Kind.UNREACHABLE
        ? "the connection failed"
        : String.valueOf(failure.getMessage());
  }

  private <T> T parse(Supplier<T> parser) {
    try {
      return parser.get();
    } catch (IllegalArgumentException
        | ArithmeticException
        | JacksonException
        | ProgramException
        | ChangeException e) {
      throw new ProgramException("cannot read the answer of " + this + ": " + e.getMessage(), e);
    }
  }

  private ProgramException wrongApi() {
    return new ProgramException(
        this
            + " is not the HTTP API of a node that can change members: check --url, or upgrade"
            + " that node. With a rollup's program, start the node with --operator-port, and use that port");
  }

  @Override
  public String toString() {
    return Urls.origins(base);
  }
}
