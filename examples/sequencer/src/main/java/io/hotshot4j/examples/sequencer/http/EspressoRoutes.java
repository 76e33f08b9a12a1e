package io.hotshot4j.examples.sequencer.http;

import io.hotshot4j.api.types.Hash;
import io.hotshot4j.examples.sequencer.http.EspressoShapes.CommonAnswer;
import io.hotshot4j.examples.sequencer.http.EspressoShapes.ExplorerAnswer;
import io.hotshot4j.examples.sequencer.http.EspressoShapes.NamespaceAnswer;
import io.hotshot4j.program.internal.http.Json;
import io.hotshot4j.program.internal.http.Parameters;
import io.hotshot4j.program.internal.http.Throttle;
import io.hotshot4j.query.ArchivedBlock;
import io.hotshot4j.query.SecondHashes;
import io.hotshot4j.query.TransactionPlace;
import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import io.javalin.http.Handler;
import io.javalin.websocket.WsContext;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/**
 * The HTTP routes for clients of the Espresso sequencer, where its format or meaning differs from
 * the native API. {@link Aliases} maps its other paths to the native routes.
 */
final class EspressoRoutes {
  static final String PREFIX = "/espresso";

  private static final String BASE = PREFIX + "/v0";
  private static final String AVAILABILITY = BASE + "/availability";

  private final Chain chain;
  private final BlockAnswers own;
  private final EspressoAnswers answers;
  private final DecidedDataCaching lasting;
  private final Throttle large;
  private final SecondHashes hashes;

  /**
   * Creates the routes.
   *
   * @param large limits concurrent responses that read a whole payload
   */
  EspressoRoutes(Chain chain, BlockAnswers own, NodeGateway node, Throttle large) {
    this.chain = chain;
    this.own = own;
    this.answers = new EspressoAnswers(chain, own, node);
    this.lasting = new DecidedDataCaching(node);
    this.large = large;
    this.hashes = chain.reader().bySecondHash(EspressoEncoding::hash);
  }

  /**
   * Registers the routes. They respond in JSON whatever the request accepts, because Espresso's
   * Rust client decodes by the response's content type.
   */
  void register(RoutesConfig routes, Streams streams) {
    routes.get(
        BASE + "/healthcheck",
        c -> Json.write(c, Map.of("status", "available", "modules", Map.of())));
    for (String module : List.of("/status", "/node")) {
      routes.get(BASE + module + "/block-height", c -> Json.write(c, answers.blockCount()));
    }
    blocks(
        routes,
        "/header",
        "/hash",
        "/payload-hash",
        AvailabilityRoutes.SMALL_RANGE,
        answers::header);
    blocks(
        routes, "/block", "/hash", "/payload-hash", AvailabilityRoutes.LARGE_RANGE, answers::block);
    blocks(
        routes,
        "/payload",
        "/block-hash",
        "/hash",
        AvailabilityRoutes.LARGE_RANGE,
        answers::payload);
    namespaces(routes);
    transactions(routes);
    windows(routes);
    streams(routes, streams);
  }

  /** Registers the routes for one kind of object: by block hash, payload hash, range and height. */
  private void blocks(
      RoutesConfig routes,
      String kind,
      String byBlock,
      String byPayload,
      int limit,
      Function<ArchivedBlock, ?> answer) {
    String path = AVAILABILITY + kind;
    routes.get(path + byBlock + "/{hash}", unchanging(one(this::heightOfBlock, answer)));
    routes.get(
        path + byPayload + "/{hash}",
        large.around(one(c -> chain.heightOfPayload(c, hash(c, TaggedBase64.HASH)), answer)));
    routes.get(path + "/{from}/{until}", unchanging(c -> range(c, limit, answer)));
    routes.get(path + "/{height}", unchanging(one(Parameters::height, answer)));
  }

  private void namespaces(RoutesConfig routes) {
    routes.get(
        AVAILABILITY + "/block/{height}/namespace/{namespace}",
        unchanging(c -> {
          long namespace = Parameters.namespace(c);
          ArchivedBlock block = chain.block(Parameters.height(c));
          Json.write(c, NamespaceAnswer.of(own.namespace(block, namespace)));
        }));
    routes.get(
        AVAILABILITY + "/block/{from}/{until}/namespace/{namespace}",
        unchanging(c -> {
          long namespace = Parameters.namespace(c);
          range(
              c,
              AvailabilityRoutes.LARGE_RANGE,
              block -> NamespaceAnswer.withoutProof(own.namespace(block, namespace)));
        }));
    routes.get(
        AVAILABILITY + "/vid/common/{height}",
        lasting.around(c -> Json.write(c, CommonAnswer.of(chain.header(Parameters.height(c))))));
  }

  private void transactions(RoutesConfig routes) {
    for (String proof : List.of("", "/proof", "/noproof")) {
      routes.get(AVAILABILITY + "/transaction/hash/{hash}" + proof, byHash(answers::transaction));
      routes.get(
          AVAILABILITY + "/transaction/{height}/{index}" + proof,
          unchanging(c -> {
            int index = Parameters.index(c, "index");
            Json.write(c, answers.transaction(chain.block(Parameters.height(c)), index));
          }));
    }
    routes.get(
        BASE + "/explorer/transaction/hash/{hash}",
        byHash(
            (block, index) -> ExplorerAnswer.of(block.block(), answers.transaction(block, index))));
  }

  /**
   * Returns a handler that finds a transaction by its Espresso hash. The look-up may wait for the
   * hash index, so it runs outside the limit on concurrent large responses.
   */
  private Handler byHash(BiFunction<ArchivedBlock, Integer, ?> answer) {
    return context -> {
      TransactionPlace place = place(context);
      large.around(one(_ -> place.height(), at -> answer.apply(at, place.index()))).handle(context);
    };
  }

  private TransactionPlace place(Context context) {
    Hash hash = hash(context, TaggedBase64.TX);
    return chain
        .lookups()
        .inPayloads(() -> indexed(context, hash))
        .orElseThrow(() -> chain.unknownTransaction(context.pathParam("hash")));
  }

  private Optional<TransactionPlace> indexed(Context context, Hash hash) {
    SecondHashes.Answer answer = hashes.find(hash);
    return switch (answer) {
      case SecondHashes.Indexing indexing -> {
        context.header("Retry-After", "1");
        throw Lookups.cannotTell(
            "indexing",
            "the index of TX~ hashes lacks block %s of %s"
                .formatted(indexing.next(), chain.reader().height()));
      }
      case SecondHashes.Found found -> Optional.of(found.place());
      case SecondHashes.Unknown _ -> Optional.empty();
    };
  }

  private void windows(RoutesConfig routes) {
    HeaderWindow windows = new HeaderWindow(chain, own);
    Function<ToLongFunction<Context>, Handler> from =
        first ->
            large.around(c -> Json.write(c, answers.window(windows.span(c, first.applyAsLong(c)))));
    String path = BASE + "/node/header/window";
    routes.get(path + "/from/hash/{hash}/{end}", from.apply(this::heightOfBlock));
    routes.get(path + "/from/{height}/{end}", from.apply(Parameters::height));
    routes.get(
        path + "/{start}/{end}", from.apply(c -> windows.firstKept(Parameters.height(c, "start"))));
  }

  private void streams(RoutesConfig routes, Streams streams) {
    Map<String, Function<WsContext, StreamFeed>> feeds = new LinkedHashMap<>();
    feeds.put("headers/{height}", _ -> feed("headers", at -> Stream.of(answers.header(at))));
    feeds.put("blocks/{height}", _ -> feed("blocks", at -> Stream.of(answers.block(at))));
    feeds.put("payloads/{height}", _ -> feed("payloads", at -> Stream.of(answers.payload(at))));
    feeds.put("transactions/{height}", _ -> feed("transactions", answers::each));
    feeds.put(
        "transactions/{height}/namespace/{namespace}",
        c -> {
          long namespace = Parameters.namespace(c.pathParam("namespace"));
          return feed("namespace " + namespace, at -> answers.each(at, namespace));
        });
    // No pings: the Rust client reports them as errors, and the Go SDK replies only while reading.
    feeds.forEach(
        (path, feed) -> streams.route(routes, AVAILABILITY + "/stream/" + path, false, feed));
  }

  private StreamFeed feed(String name, Function<ArchivedBlock, Stream<?>> messages) {
    return new StreamFeed(
        PREFIX + " " + name,
        false,
        height ->
            chain.arrived(height, true).map(at -> messages.apply(at).map(Streams::json).toList()));
  }

  private Handler unchanging(Handler handler) {
    return lasting.around(large.around(handler));
  }

  private Handler one(ToLongFunction<Context> height, Function<ArchivedBlock, ?> answer) {
    return context -> Json.write(context, answer.apply(chain.block(height.applyAsLong(context))));
  }

  private void range(Context context, int limit, Function<ArchivedBlock, ?> answer)
      throws IOException {
    chain.writeRange(context, limit, true, height -> answer.apply(chain.block(height)));
  }

  private long heightOfBlock(Context context) {
    return chain.heightOfBlock(context, hash(context, TaggedBase64.BLOCK));
  }

  private static Hash hash(Context context, TaggedBase64 tag) {
    return tag.parse(context.pathParam("hash"));
  }
}
