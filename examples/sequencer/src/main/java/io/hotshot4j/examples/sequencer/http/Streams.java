package io.hotshot4j.examples.sequencer.http;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.program.internal.http.AddressRange;
import io.hotshot4j.program.internal.http.ApiError;
import io.hotshot4j.program.internal.http.ForeignPages;
import io.hotshot4j.program.internal.http.Json;
import io.hotshot4j.program.internal.http.PageOrigins;
import io.hotshot4j.program.internal.http.Parameters;
import io.hotshot4j.program.internal.http.Quota;
import io.hotshot4j.program.internal.http.StreamBounds;
import io.hotshot4j.program.internal.http.TrustedProxies;
import io.hotshot4j.query.ArchivedBlock;
import io.javalin.config.RoutesConfig;
import io.javalin.websocket.WsConnectContext;
import io.javalin.websocket.WsContext;
import java.time.Duration;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The WebSocket routes that stream decided blocks, from a given height and then as they arrive.
 * Each height is sent once and in order, in the format of the corresponding HTTP route.
 */
final class Streams implements AutoCloseable {
  static final Quota QUOTA = new Quota(768, 240);

  /**
   * The size limit of the cache of stream messages: a dozen of the largest blocks, or less on a
   * small heap.
   */
  private static final long MAX_MEMORY = Math.min(64 << 20, Runtime.getRuntime().maxMemory() / 8);

  private static final long UNUSED_MEMORY = 4 << 20;
  private static final Duration FAREWELL = Duration.ofSeconds(1);
  private static final String READER = "stream-reader";
  private static final String CLIENT = "stream-client";

  private final Chain chain;
  private final BlockAnswers answers;
  private final TrustedProxies proxies;
  private final PageOrigins pages;
  private final StreamBounds bounds = new StreamBounds(QUOTA);
  private final StreamThread thread = new StreamThread();
  private final StreamHub hub;

  Streams(Chain chain, BlockAnswers answers, TrustedProxies proxies, PageOrigins pages) {
    this.chain = chain;
    this.answers = answers;
    this.proxies = proxies;
    this.pages = pages;
    this.hub =
        new StreamHub(
            chain.reader()::height, new SharedMessages(MAX_MEMORY, UNUSED_MEMORY), thread);
    chain.reader().onChange(hub::announce);
    thread.runEverySecond(hub::look);
  }

  void register(RoutesConfig routes, String base) {
    String path = base + "/availability/stream/";
    route(routes, path + "leaves/{height}", feeds("leaves", false, this::leaf));
    route(routes, path + "headers/{height}", feeds("headers", false, this::header));
    route(routes, path + "blocks/{height}", feeds("blocks", true, this::block));
    route(routes, path + "payloads/{height}", feeds("payloads", true, this::payload));
    route(
        routes,
        path + "namespace/{namespace}/{height}",
        context -> {
          long namespace = Parameters.namespace(context.pathParam("namespace"));
          return feeds(
                  "namespace " + namespace,
                  true,
                  (block, isBinary) -> namespace(block, namespace, isBinary))
              .apply(context);
        });
  }

  private Bytes leaf(ArchivedBlock block, boolean isBinary) {
    return isBinary ? answers.leafBytes(block) : json(answers.leaf(block));
  }

  private Bytes header(ArchivedBlock block, boolean isBinary) {
    if (isBinary) {
      throw ApiError.badRequest("invalid_field", "headers are available only as JSON");
    }
    return json(answers.header(block.block()));
  }

  private Bytes block(ArchivedBlock block, boolean isBinary) {
    return isBinary ? answers.blockBytes(block) : json(answers.block(block));
  }

  private Bytes payload(ArchivedBlock block, boolean isBinary) {
    return isBinary ? chain.encodedPayload(block) : json(answers.payload(block));
  }

  private Bytes namespace(ArchivedBlock block, long namespace, boolean isBinary) {
    BlockAnswers.OfNamespace found = answers.namespace(block, namespace);
    return isBinary ? answers.bytes(found) : json(answers.json(found));
  }

  static Bytes json(Object answer) {
    return Bytes.wrap(Json.bytes(answer));
  }

  /** Encodes a block as one stream message, in binary or JSON. */
  private interface Content {
    Bytes of(ArchivedBlock block, boolean isBinary);
  }

  private Function<WsContext, StreamFeed> feeds(String name, boolean withPayload, Content content) {
    return context -> {
      boolean isBinary = isBinary(context);
      return new StreamFeed(
          name,
          isBinary,
          height ->
              chain
                  .arrived(height, withPayload)
                  .map(block -> List.of(content.of(block, isBinary))));
    };
  }

  private static boolean isBinary(WsContext context) {
    @Nullable String text = context.queryParam("binary");
    if (text != null && !text.equals("true") && !text.equals("false")) {
      throw ApiError.badRequest(
          "invalid_field", "binary must be true or false, not '" + ApiError.echo(text) + "'");
    }
    return "true".equals(text);
  }

  private void route(RoutesConfig routes, String path, Function<WsContext, StreamFeed> feed) {
    route(routes, path, true, feed);
  }

  /**
   * Registers a WebSocket route that streams blocks from the path parameter {@code height} on.
   *
   * @param pings whether its clients accept pings
   */
  void route(
      RoutesConfig routes, String path, boolean pings, Function<WsContext, StreamFeed> feed) {
    routes.get(
        path,
        context -> {
          context.header("Upgrade", "websocket");
          throw ApiError.of(426, "not_a_websocket", "this route requires a WebSocket connection");
        });
    routes.ws(
        path,
        socket -> {
          socket.onConnect(context -> open(context, pings, feed));
          socket.onClose(this::left);
          socket.onError(this::left);
        });
  }

  private void open(WsConnectContext context, boolean pings, Function<WsContext, StreamFeed> feed) {
    WebSocketLine line = new WebSocketLine(context.session);
    if (!pings) {
      line.useKeepalive();
    }
    try {
      if (ForeignPages.isForeign(context::header) && !pages.allow(context.header("Origin"))) {
        throw ApiError.of(403, "foreign_page", "this origin is not allowed to read streams");
      }
      long from = Parameters.height(context.pathParam("height"), "height");
      StreamReader reader = new StreamReader(feed.apply(context), from, line);
      AddressRange client = StreamBounds.client(context.session, proxies);
      bounds.enter(client);
      context.attribute(CLIENT, client);
      context.attribute(READER, reader);
      hub.open(reader);
    } catch (ApiError e) {
      StreamEnd.of(e).close(line);
    }
  }

  /** Releases the resources of a closed WebSocket. Calling it twice is harmless. */
  private void left(WsContext context) {
    @Nullable AddressRange client = context.attribute(CLIENT);
    @Nullable StreamReader reader = context.attribute(READER);
    if (client != null && reader != null) {
      context.attribute(CLIENT, null);
      bounds.leave(client);
      hub.left(reader);
    }
  }

  /** Tells all readers that the node is shutting down, and waits briefly for them to disconnect. */
  @Override
  public void close() {
    thread.run(hub::close);
    bounds.close(FAREWELL);
    thread.close();
  }
}
