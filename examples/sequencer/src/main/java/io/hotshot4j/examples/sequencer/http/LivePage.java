package io.hotshot4j.examples.sequencer.http;

import io.hotshot4j.api.EpochStatus;
import io.hotshot4j.api.NodeStatus;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Membership;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.examples.sequencer.live.Activity;
import io.hotshot4j.examples.sequencer.live.MemberActivity;
import io.hotshot4j.examples.sequencer.live.MemberPath;
import io.hotshot4j.examples.sequencer.live.RecentBlock;
import io.hotshot4j.examples.sequencer.live.Second;
import io.hotshot4j.program.internal.http.Json;
import io.hotshot4j.program.internal.http.WebServer;
import io.hotshot4j.program.internal.l1.L1Report;
import io.hotshot4j.support.internal.thread.DaemonThreads;
import io.javalin.config.RoutesConfig;
import io.javalin.websocket.WsContext;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.eclipse.jetty.websocket.api.Callback;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Serves the node's status web page at {@code /}, and sends its viewers updates over a WebSocket.
 */
final class LivePage implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(LivePage.class);
  private static final List<String> SCRIPTS =
      List.of(
          "page.js",
          "connection.js",
          "dom.js",
          "explorer.js",
          "format.js",
          "l1.js",
          "members.js",
          "overview.js",
          "requests.js");

  private static final long PERIOD_MILLIS = 500;
  static final int MAX_WATCHERS = 100;

  /** The number of consecutive updates that a slow viewer may miss before it is disconnected. */
  private static final int MAX_MISSED = 40;

  private static final int TRY_AGAIN_LATER = 1013;

  /** The Content-Security-Policy: nothing loads from elsewhere, and no site may frame the page. */
  private static final String POLICY =
      "default-src 'none'; script-src 'self'; style-src 'self'; connect-src 'self'; img-src 'self'"
          + " data:; base-uri 'none'; form-action 'none'; frame-ancestors 'none'";

  private final NodeGateway node;
  private final Map<String, Watcher> watchers = new ConcurrentHashMap<>();
  private final ScheduledExecutorService clock =
      Executors.newSingleThreadScheduledExecutor(DaemonThreads.named("live-page"));

  LivePage(NodeGateway node) {
    this.node = node;
  }

  void register(RoutesConfig routes) {
    file(routes, "/", "index.html", "text/html; charset=utf-8");
    file(routes, "/live/page.css", "page.css", "text/css; charset=utf-8");
    for (String script : SCRIPTS) {
      file(routes, "/live/" + script, script, "text/javascript; charset=utf-8");
    }
    file(routes, "/live/icon.svg", "icon.svg", "image/svg+xml");
    routes.get("/live/state", c -> Json.write(c, state()));
    routes.ws(
        "/live/updates",
        socket -> {
          socket.onConnect(this::join);
          socket.onClose(context -> watchers.remove(context.sessionId()));
          socket.onError(context -> watchers.remove(context.sessionId()));
        });
    clock.scheduleWithFixedDelay(this::tell, PERIOD_MILLIS, PERIOD_MILLIS, TimeUnit.MILLISECONDS);
  }

  private static void file(RoutesConfig routes, String path, String name, String type) {
    byte[] content = WebServer.resource(LivePage.class, "/web/" + name);
    routes.get(
        path,
        context ->
            context
                .header("Content-Security-Policy", POLICY)
                .header("X-Content-Type-Options", "nosniff")
                .header("Referrer-Policy", "no-referrer")
                .contentType(type)
                .result(content));
  }

  // ---------------------------------------------------------------- viewers

  /** A viewer's connection. Updates are skipped while an earlier one is still being sent. */
  private static final class Watcher {
    private final WsContext socket;
    private final AtomicInteger missed = new AtomicInteger();
    private volatile boolean busy;

    Watcher(WsContext socket) {
      this.socket = socket;
    }

    void tell(String update) {
      if (busy) {
        if (missed.incrementAndGet() > MAX_MISSED) {
          socket.closeSession(TRY_AGAIN_LATER, "the client reads too slowly");
        }
        return;
      }
      missed.set(0);
      busy = true;
      socket.session.sendText(
          update,
          new Callback() {
            @Override
            public void succeed() {
              busy = false;
            }

            @Override
            public void fail(Throwable cause) {
              socket.closeSession();
            }
          });
    }
  }

  private void join(WsContext socket) {
    if (watchers.size() >= MAX_WATCHERS) {
      socket.closeSession(TRY_AGAIN_LATER, "too many viewers");
      return;
    }
    Watcher watcher = new Watcher(socket);
    watchers.put(socket.sessionId(), watcher);
    watcher.tell(text());
  }

  private void tell() {
    if (watchers.isEmpty()) {
      return;
    }
    try {
      String update = text();
      watchers.values().forEach(watcher -> watcher.tell(update));
    } catch (RuntimeException e) {
      // An exception would cancel all later updates. The page shows the age of its values.
      LOG.debug("cannot update the status page", e);
    }
  }

  private String text() {
    return new String(Json.bytes(state()), StandardCharsets.UTF_8);
  }

  // ---------------------------------------------------------------- content of an update

  record MemberState(
      String key,
      String name,
      long stake,
      boolean present,
      String path,
      String votes,
      long led,
      long failed,
      boolean contradicted) {}

  record State(
      long now,
      long since,
      boolean ready,
      String detail,
      @Nullable Long chainId,
      @Nullable Integer member,
      @Nullable String role,
      @Nullable Long view,
      @Nullable Integer leader,
      @Nullable Long height,
      @Nullable Long timeouts,
      int poolTransactions,
      long poolBytes,
      List<MemberState> members,
      List<RecentBlock> blocks,
      List<Second> seconds,
      boolean dispersed,
      @Nullable EpochReport epoch,
      L1Report l1) {}

  private State state() {
    NodeGateway.Readiness readiness = node.readiness();
    Optional<NodeStatus> status = node.status();
    Optional<Genesis> genesis = node.genesis();
    Optional<EpochStatus> epoch = node.epochStatus();
    Optional<Membership> membership = epoch.map(EpochStatus::membership).or(node::currentEpoch);
    Activity activity = node.activity();
    return new State(
        System.currentTimeMillis(),
        activity.since(),
        readiness.ready(),
        readiness.detail(),
        genesis.map(Genesis::chainId).orElse(null),
        membership
            .flatMap(now -> node.key().map(key -> index(now, key)))
            .filter(index -> index >= 0)
            .orElse(null),
        status.map(now -> now.role().name().toLowerCase(Locale.ROOT)).orElse(null),
        status.map(now -> now.view().value()).orElse(null),
        membership.flatMap(known -> status.map(now -> index(known, now.leader()))).orElse(null),
        status.map(now -> now.decidedHeight().value()).orElse(null),
        status.map(NodeStatus::viewsTimedOut).orElse(null),
        status.map(NodeStatus::poolTransactions).orElse(0),
        status.map(NodeStatus::poolBytes).orElse(0L),
        membership.map(known -> members(known, activity)).orElse(List.of()),
        activity.blocks(),
        activity.seconds(),
        genesis.filter(known -> known.availability().isDispersed()).isPresent(),
        epoch.map(now -> EpochReport.of(node, now)).orElse(null),
        node.l1Report());
  }

  private static int index(Membership membership, PublicKey key) {
    return membership.committee().indexOf(key).orElse(-1);
  }

  private List<MemberState> members(Membership membership, Activity activity) {
    Committee committee = membership.committee();
    List<MemberActivity> seen = activity.members(membership, node.key());
    List<MemberPath> paths = node.paths(membership);
    List<MemberState> members = new ArrayList<>();
    for (int i = 0; i < seen.size(); i++) {
      MemberActivity one = seen.get(i);
      PublicKey key = committee.member(i).key();
      members.add(
          new MemberState(
              key.toString(),
              node.memberNames().of(key).orElse("member " + i),
              committee.member(i).stake(),
              one.present(),
              paths.get(i).label(),
              one.votes(),
              one.led(),
              one.failed(),
              one.contradicted()));
    }
    return members;
  }

  @Override
  public void close() {
    clock.shutdownNow();
    watchers
        .values()
        .forEach(watcher -> watcher.socket.closeSession(1001, "the node is shutting down"));
  }
}
