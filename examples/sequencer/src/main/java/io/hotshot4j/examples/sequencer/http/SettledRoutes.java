package io.hotshot4j.examples.sequencer.http;

import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.CanonicalWriter;
import io.hotshot4j.api.types.View;
import io.hotshot4j.ethereum.internal.types.TreeCertificate;
import io.hotshot4j.light.BlockProof;
import io.hotshot4j.light.RangeProof;
import io.hotshot4j.light.SettlementProof;
import io.hotshot4j.program.internal.http.ApiError;
import io.hotshot4j.program.internal.http.Json;
import io.hotshot4j.program.internal.http.Parameters;
import io.hotshot4j.program.internal.http.Throttle;
import io.hotshot4j.query.NamespaceReader;
import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import io.javalin.http.Handler;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.LongPredicate;

/**
 * The HTTP routes that prove whether blocks are void, in a network with a data availability (DA)
 * committee. A block is void, and counts as empty, if its erasure-coded shares reconstruct no valid
 * payload.
 */
record SettledRoutes(
    Chain chain, SettlementLookups verdicts, NamespaceRange ranges, Throttle large) {
  void register(RoutesConfig routes, String base) {
    String path = base + "/availability/settled";
    routes.get(path + "/{height}", this::certified);
    routes.get(path + "/{height}/at/{state}", this::forContracts);
    routes.get(path + "/{from}/{until}/namespace/{namespace}", this::range);
  }

  record CertifiedAnswer(boolean isVoid, String certificate, List<String> path) {}

  record ContractAnswer(
      boolean isVoid, String leaf, String encoded, String blocks, List<String> path) {}

  record RangeAnswer(
      ProofShapes.RangeAnswer range,
      List<Long> voidHeights,
      String certificate,
      List<List<String>> paths) {}

  /** A request that may wait, with its time limit and the latest epoch that the client knows. */
  private record Query(Deferred request, Duration timeout, long deadline, long epoch) {
    static Query of(Context context) {
      Duration wait = NamespaceRange.waitOf(context);
      return new Query(
          Deferred.of(context),
          wait,
          SettlementLookups.deadline(wait),
          Parameters.query(context, "epoch", View.MAX_VALUE));
    }
  }

  /**
   * Runs {@code then} once the block at a height is stored and {@code condition} holds for that
   * height. The wait holds no thread.
   */
  private void after(
      Context context,
      long height,
      LongPredicate condition,
      Function<Query, CompletableFuture<Void>> then) {
    Query query = Query.of(context);
    verdicts.requireCommittee();
    context.future(() ->
        query
            .request()
            .arrival(chain, height, query.timeout())
            .thenRun(() -> chain.header(height))
            .thenCompose(_ -> verdicts.await(query.request(), height, query.deadline(), condition))
            .thenCompose(_ -> then.apply(query)));
  }

  private CompletableFuture<Void> withCertificate(
      Query query, long height, Function<TreeCertificate, Handler> answer) {
    return verdicts
        .certificate(query.request(), height, query.epoch(), query.deadline())
        .thenAccept(certificate -> query.request().run(answer.apply(certificate)));
  }

  private static CompletableFuture<Void> now(Query query, Handler answer) {
    query.request().run(answer);
    return CompletableFuture.completedFuture(null);
  }

  private void certified(Context context) {
    long height = Parameters.height(context);
    after(
        context,
        height,
        verdicts::has,
        query ->
            withCertificate(query, height, certificate -> c -> certified(c, height, certificate)));
  }

  private void certified(Context context, long height, TreeCertificate certificate)
      throws IOException {
    Block block = chain.header(height);
    Block form = verdicts.settled(block);
    SettlementProof proof = verdicts.prove(List.of(form), certificate);
    if (Binary.isWanted(context)) {
      Binary.write(context, proof.write(new CanonicalWriter(4096)).toBytes());
    } else {
      Json.write(
          context,
          new CertifiedAnswer(
              !form.equals(block), Shapes.hex(proof.certificate()), paths(proof).getFirst()));
    }
  }

  private static List<List<String>> paths(SettlementProof proof) {
    return proof.paths().stream().map(it -> ProofShapes.hashes(it.path())).toList();
  }

  private void forContracts(Context context) {
    long height = Parameters.height(context);
    long state = Parameters.height(context, "state");
    if (height > state) {
      throw ApiError.badRequest(
          "invalid_range",
          "height %s must not be above that of the state, %s".formatted(height, state));
    }
    after(
        context,
        state,
        top -> verdicts.has(height) && verdicts.has(top),
        query -> now(query, c -> forContracts(c, height, state)));
  }

  private void forContracts(Context context, long height, long state) throws IOException {
    Block block = chain.header(height);
    Block form = verdicts.settled(block);
    BlockProof path = verdicts.path(height, state);
    CanonicalWriter encoded = form.write(new CanonicalWriter(4096));
    if (Binary.isWanted(context)) {
      Binary.write(context, path.write(encoded).toBytes());
    } else {
      Json.write(
          context,
          new ContractAnswer(
              !form.equals(block),
              form.commitment().toString(),
              Shapes.hex(encoded.toBytes()),
              verdicts.rootBelow(state).toString(),
              ProofShapes.hashes(path.path())));
    }
  }

  /**
   * Serves one namespace's transactions in a range of blocks, with a {@link TreeCertificate} where
   * needed to prove which payloads are valid. No payload is read before that certificate is
   * available, so a waiting request holds none in memory.
   */
  private void range(Context context) {
    NamespaceRange.Span asked = NamespaceRange.Span.of(context);
    after(
        context,
        asked.from(),
        from -> canStart(from, asked.namespace()),
        query -> {
          Extent extent = large.call(() -> extent(asked));
          return extent.lastToCertify().isEmpty()
              ? now(query, range(extent.span(), Optional.empty()))
              : withCertificate(
                  query,
                  extent.lastToCertify().getAsLong(),
                  certificate -> range(extent.span(), Optional.of(certificate)));
        });
  }

  private boolean canStart(long height, long namespace) {
    return verdicts.hasPayload(height)
        && (chain.reader().namespaces().read(height, height + 1).stream()
                .noneMatch(block -> needsCertificate(block, namespace))
            || verdicts.has(height));
  }

  private static boolean needsCertificate(NamespaceReader.Indexed block, long namespace) {
    return block.table().map(table -> table.run(namespace).isPresent()).orElse(true);
  }

  /**
   * The part of a requested range that can be proven now, and the height of its last block whose
   * proof needs a {@link TreeCertificate}.
   */
  private record Extent(NamespaceRange.Span span, OptionalLong lastToCertify) {}

  private Extent extent(NamespaceRange.Span asked) {
    long stored = Math.min(asked.until(), chain.reader().height() + 1);
    long complete = chain.reader().firstMissing(asked.from(), stored).orElse(stored);
    long until = asked.from();
    OptionalLong last = OptionalLong.empty();
    for (NamespaceReader.Indexed block : chain.reader().namespaces().read(asked.from(), complete)) {
      if (needsCertificate(block, asked.namespace())) {
        if (!verdicts.covers(block.height())) {
          break;
        }
        last = OptionalLong.of(block.height());
      }
      until++;
    }
    return new Extent(new NamespaceRange.Span(asked.from(), until, asked.namespace()), last);
  }

  private Handler range(NamespaceRange.Span span, Optional<TreeCertificate> certificate) {
    return large.around(context -> {
      RangeProof range = ranges.throughVoidBlocks(span);
      SettlementProof proof =
          certificate
              .map(it -> verdicts.prove(range.settledForms(), it))
              .orElse(SettlementProof.NONE);
      if (Binary.isWanted(context)) {
        Binary.write(context, proof.write(range.write(new CanonicalWriter(4096))).toBytes());
      } else {
        List<Long> voids =
            range.blocks().stream()
                .filter(RangeProof.Content::claimsVoid)
                .map(it -> it.block().height().value())
                .toList();
        Json.write(
            context,
            new RangeAnswer(
                ProofShapes.RangeAnswer.of(range, chain.epochs()),
                voids,
                Shapes.hex(proof.certificate()),
                paths(proof)));
      }
    });
  }
}
