package io.hotshot4j.server.internal.program;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.concurrent.TimeUnit.SECONDS;

import io.hotshot4j.api.HotShotException;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.crypto.KeyPair;
import io.hotshot4j.ethereum.internal.types.EthereumCommittee;
import io.hotshot4j.l1.L1Status;
import io.hotshot4j.node.members.Change;
import io.hotshot4j.node.members.Roster;
import io.hotshot4j.program.internal.cli.Version;
import io.hotshot4j.program.internal.http.Access;
import io.hotshot4j.program.internal.http.ApiError;
import io.hotshot4j.program.internal.http.ApiSettings;
import io.hotshot4j.program.internal.http.Errors;
import io.hotshot4j.program.internal.http.Guards;
import io.hotshot4j.program.internal.http.Json;
import io.hotshot4j.program.internal.http.PageOrigins;
import io.hotshot4j.program.internal.http.Parameters;
import io.hotshot4j.program.internal.http.Throttle;
import io.hotshot4j.program.internal.http.TrustedProxies;
import io.hotshot4j.program.internal.http.WebServer;
import io.hotshot4j.program.internal.l1.L1Report;
import io.hotshot4j.program.internal.members.GenesisFile;
import io.hotshot4j.program.internal.members.MemberGateway;
import io.hotshot4j.program.internal.members.MemberRoutes;
import io.hotshot4j.program.internal.members.MembersStatus;
import io.hotshot4j.settlement.EthereumStatus;
import io.hotshot4j.state.EventDigest;
import io.hotshot4j.support.internal.text.FailureText;
import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import java.io.IOException;
import java.security.MessageDigest;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;

/**
 * The HTTP routes for operators' commands, on a separate loopback port. Reaching the port gives no
 * power: a membership change carries the members' approvals, and giving a {@link Consent} or taking
 * a snapshot needs the node's key.
 *
 * @param nonce a value in the bearer tokens that differs for each start, so that nobody can replay
 *     a consent that a restart has ended
 */
record OperatorRoutes(StartedNode node, KeyPair key, String nonce) implements MemberGateway {
  private static final String BASE = "/v0";

  AutoCloseable serve(int port) {
    ApiSettings settings =
        new ApiSettings(
            ApiSettings.LOOPBACK,
            port,
            TrustedProxies.NONE,
            PageOrigins.OWN,
            Access.OPEN,
            Version.current());
    return WebServer.start(
        settings,
        Guards.open(Access.OPEN),
        List.of(),
        config -> {
          register(config.routes);
          Errors.register(config.routes);
        });
  }

  private void register(RoutesConfig routes) {
    new MemberRoutes(this, new Throttle(2)).register(routes, BASE);
    routes.get(
        BASE + "/config/genesis",
        context -> context.contentType("application/json").result(GenesisFile.format(genesis())));
    routes.get(BASE + "/state-signature/epoch/{epoch}", this::committee);
    routes.get(BASE + "/status/l1", this::l1);
    routes.get(BASE + "/consent/nonce", context -> Json.write(context, nonce));
    routes.post(BASE + "/consent/{what}/{number}", this::consent);
    routes.post(BASE + "/snapshot", this::snapshot);
    routes.get(BASE + "/event-digest/{from}/{to}", this::eventDigest);
  }

  private void l1(Context context) throws IOException {
    EthereumStatus status =
        node.rollup()
            .orElseThrow(() -> ApiError.notFound("no_bridge", "this network has no L1"))
            .status();
    Json.write(context, L1Report.of(status.follower().flatMap(L1Status::position), status));
  }

  /**
   * Responds with the addresses and stakes of an epoch's committee. That is the only part of a
   * sequencer node's response on this route that stakers read.
   */
  private void committee(Context context) throws IOException {
    Roster roster = MemberRoutes.roster(this, Parameters.height(context, "epoch"));
    List<?> seats =
        EthereumCommittee.ofAddresses(roster.committee(), roster.addresses())
            .stakes()
            .entrySet()
            .stream()
            .map(seat -> Map.of("address", seat.getKey().toString(), "stake", seat.getValue()))
            .toList();
    Json.write(context, Map.of("committee", seats));
  }

  private void consent(Context context) throws IOException {
    Consent consent =
        Consent.parse(context.pathParam("what"))
            .orElseThrow(() -> ApiError.badRequest("unknown_consent", Consent.EXPECTED));
    long number = Parameters.number(context.pathParam("number"), "number", consent.limit());
    requireToken(context, consent.token(key, nonce, number));
    try {
      consent.giveAt(node.state(), number);
    } catch (IllegalArgumentException | IllegalStateException e) {
      throw ApiError.of(409, "refused", FailureText.message(e));
    }
    Json.write(context, Map.of());
  }

  /**
   * Has the node take a snapshot, and responds with its height, or with an empty string if it is
   * not ready within 10 s and the caller must ask again.
   */
  private void snapshot(Context context) throws IOException, InterruptedException {
    requireToken(context, SnapshotProgram.token(key, nonce));
    var height = node.state().engine().takeSnapshot().thenApply(Object::toString);
    try {
      Json.write(context, height.toCompletableFuture().get(10, SECONDS));
    } catch (TimeoutException _) {
      Json.write(context, "");
    } catch (ExecutionException e) {
      throw ApiError.of(409, "refused", FailureText.describe(e.getCause()));
    }
  }

  private void eventDigest(Context context) throws IOException, InterruptedException {
    var from = new BlockHeight(Parameters.height(context, "from"));
    var to = new BlockHeight(Parameters.height(context, "to"));
    CompletableFuture<EventDigest> digest;
    try {
      digest = EventDigest.of(node.state(), from, to);
    } catch (IllegalArgumentException | IllegalStateException | HotShotException e) {
      throw ApiError.of(409, "refused", FailureText.message(e));
    }
    try {
      Json.write(context, digest.get(15, SECONDS).toString());
    } catch (TimeoutException _) {
      throw ApiError.of(
          409, "refused", "the node cannot read so many blocks in 15 s; split the range");
    } catch (ExecutionException e) {
      throw ApiError.of(409, "refused", FailureText.describe(e.getCause()));
    } finally {
      digest.cancel(false);
    }
  }

  private void requireToken(Context context, String token) {
    String given = String.valueOf(context.header("Authorization"));
    if (!MessageDigest.isEqual(("Bearer " + token).getBytes(UTF_8), given.getBytes(UTF_8))) {
      throw ApiError.of(403, "wrong_key", "--key must be this node's key, " + key.publicKey());
    }
  }

  private Genesis genesis() {
    return node.state().engine().epochs().latest().genesis();
  }

  @Override
  public boolean submitChange(Change change) {
    return node.members().submit(change);
  }

  @Override
  public Optional<MembersStatus> membersStatus() {
    Optional<String> keyProblem =
        node.rollup().map(it -> it.status().problems().get(EthereumStatus.Cause.WRONG_KEY));
    return node.members()
        .status()
        .map(now ->
            MembersStatus.of(
                key.publicKey(), now, node.state().engine().epochStatus(), keyProblem));
  }

  @Override
  public Optional<Roster> roster(Epoch epoch) {
    return node.members().roster(epoch);
  }

  @Override
  public boolean hasStarted() {
    return node.members().status().isPresent();
  }

  @Override
  public ApiError notStarted() {
    return ApiError.unavailable("not_started", "the node is not running; see its /readyz");
  }
}
