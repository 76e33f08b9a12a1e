package io.hotshot4j.examples.sequencer.http;

import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.program.internal.http.ApiError;
import io.hotshot4j.program.internal.http.Json;
import io.hotshot4j.program.internal.http.Parameters;
import io.hotshot4j.program.internal.http.Throttle;
import io.hotshot4j.query.LatestReader;
import io.hotshot4j.query.Totals;
import io.hotshot4j.query.TransactionPlace;
import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import io.javalin.http.Handler;
import java.io.IOException;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The block explorer's routes: the latest blocks and transactions, and a search. */
final class Explorer {
  private static final int MAX_ENTRIES = 100;
  private static final int IN_SUMMARY = 10;
  private static final int IN_HISTOGRAMS = 50;

  /** The most namespaces that the explorer's summary counts. Anyone can create them for free. */
  private static final int MAX_NAMESPACES = 10_000;

  private final Chain chain;
  private final LatestReader latest;
  private final Throttle large;

  /**
   * Creates the routes.
   *
   * @param large limits concurrent responses that read a whole payload
   */
  Explorer(Chain chain, Throttle large) {
    this.chain = chain;
    this.latest = chain.reader().latest();
    this.large = large;
  }

  /** Registers the routes. Fixed paths come first, because the first match wins. */
  void register(RoutesConfig routes, String base) {
    String path = base + "/explorer";
    routes.get(path + "/blocks/latest/{limit}", c -> blocks(c, chain.reader().height()));
    routes.get(
        path + "/blocks/{from}/{limit}", c -> blocks(c, known(Parameters.height(c, "from"))));
    transactions(routes, path + "/transactions/latest/{limit}", _ -> end());
    transactions(
        routes,
        path + "/transactions/from/{height}/{offset}/{limit}",
        c -> new TransactionPlace(known(Parameters.height(c)), Parameters.index(c, "offset")));
    routes.get(path + "/explorer-summary", large.around(this::summary));
    routes.get(path + "/search/{query}", large.around(this::search));
  }

  /** One block in the explorer's JSON list of blocks. */
  record BlockLine(
      long height,
      String hash,
      long timestamp,
      long timestampMillis,
      int size,
      int numTransactions,
      Shapes.@Nullable ProposerBody proposer) {
    static BlockLine of(LatestReader.Line line, KnownEpochs epochs) {
      Block block = line.block();
      return new BlockLine(
          block.height().value(),
          block.commitment().toString(),
          block.header().timestampMillis() / 1000,
          block.header().timestampMillis(),
          line.isVoid() ? 0 : block.header().payloadLength(),
          line.isVoid() ? 0 : block.header().transactionCount(),
          Shapes.ProposerBody.of(block, epochs));
    }
  }

  /** One transaction in the explorer's JSON list of transactions. */
  record TransactionLine(
      String hash,
      long height,
      int offset,
      int numTransactions,
      BigInteger namespace,
      String namespaceText,
      int size,
      long timestamp,
      long timestampMillis) {
    static TransactionLine of(LatestReader.Listed listed) {
      Block block = listed.block();
      return new TransactionLine(
          listed.hash().toString(),
          block.height().value(),
          listed.index(),
          block.header().transactionCount(),
          Shapes.unsigned(listed.namespace()),
          Long.toUnsignedString(listed.namespace()),
          listed.bytes(),
          block.header().timestampMillis() / 1000,
          block.header().timestampMillis());
    }
  }

  /** The position at which the next page of a transaction list starts. */
  record Next(long height, int offset) {}

  record Blocks(List<BlockLine> blockSummaries) {}

  record Transactions(List<TransactionLine> transactionSummaries, @Nullable Next next) {}

  /** The chain's total numbers of blocks, transactions and rollups (namespaces). */
  record Overview(long blocks, long transactions, long rollups) {}

  /**
   * The data for the explorer's charts: parallel lists with one element per block, oldest first.
   */
  record Histograms(
      List<Long> blockHeights,
      List<Double> blockTime,
      List<Integer> blockSize,
      List<Integer> blockTransactions) {
    /**
     * Builds the histograms. The oldest block is omitted; it only gives the next one's duration.
     */
    static Histograms of(List<BlockLine> latestFirst) {
      Histograms all =
          new Histograms(
              new ArrayList<>(), new ArrayList<>(), new ArrayList<>(), new ArrayList<>());
      for (int i = latestFirst.size() - 2; i >= 0; i--) {
        BlockLine block = latestFirst.get(i);
        long millis = block.timestampMillis() - latestFirst.get(i + 1).timestampMillis();
        all.blockHeights.add(block.height());
        all.blockTime.add(millis / 1000.0);
        all.blockSize.add(block.size());
        all.blockTransactions.add(block.numTransactions());
      }
      return all;
    }
  }

  record Summary(
      @Nullable BlockLine latestBlock,
      Overview genesisOverview,
      List<BlockLine> latestBlocks,
      List<TransactionLine> latestTransactions,
      Histograms histograms) {}

  record ExplorerSummary(Summary explorerSummary) {}

  /** A namespace found by a search, and the latest height at which it has transactions. */
  record NamespaceLine(BigInteger namespace, String namespaceText, long latestHeight) {}

  record Results(
      List<BlockLine> blocks, List<TransactionLine> transactions, List<NamespaceLine> namespaces) {}

  record SearchResults(Results searchResults) {}

  private static int limit(Context context) {
    int limit = Parameters.index(context, "limit");
    if (limit < 1 || limit > MAX_ENTRIES) {
      throw ApiError.badRequest(
          "invalid_range", "limit " + limit + " must be an integer from 1 to " + MAX_ENTRIES);
    }
    return limit;
  }

  /** Returns the height, or throws an API error if its block is pruned or not decided. */
  private long known(long height) {
    chain.requireKept(height, height + 1);
    chain.requireDecided(height);
    return height;
  }

  private TransactionPlace end() {
    return new TransactionPlace(chain.reader().height(), Integer.MAX_VALUE);
  }

  private List<BlockLine> blocks(long from, int most) {
    return latest.blocks(from, most).stream()
        .map(line -> BlockLine.of(line, chain.epochs()))
        .toList();
  }

  private void blocks(Context context, long from) throws IOException {
    Json.write(context, new Blocks(blocks(from, limit(context))));
  }

  private void transactions(
      RoutesConfig routes, String path, Function<Context, TransactionPlace> start) {
    routes.get(path, list(start, _ -> new LatestReader.All()));
    routes.get(
        path + "/block/{block}",
        list(start, c -> new LatestReader.OfBlock(known(Parameters.height(c, "block")))));
    routes.get(
        path + "/namespace/{namespace}",
        list(
            start,
            c -> {
              requireIndex();
              return new LatestReader.OfNamespace(Parameters.namespace(c));
            }));
  }

  private Handler list(
      Function<Context, TransactionPlace> start, Function<Context, LatestReader.Which> filter) {
    return large.around(context -> {
      int limit = limit(context);
      LatestReader.Which which = filter.apply(context);
      LatestReader.Page page = latest.transactions(start.apply(context), limit, which);
      Json.write(
          context, new Transactions(lines(page), page.next().map(next -> next(next)).orElse(null)));
    });
  }

  private static List<TransactionLine> lines(LatestReader.Page page) {
    return page.transactions().stream().map(TransactionLine::of).toList();
  }

  /** Returns the next page's position, with the index capped at the block's last transaction. */
  private Next next(TransactionPlace place) {
    int last =
        chain.reader().headerAt(place.height()).orElseThrow().header().transactionCount() - 1;
    return new Next(place.height(), Math.min(place.index(), last));
  }

  private void requireIndex() {
    if (!latest.isIndexed()) {
      throw ApiError.unavailable(
          "indexing", "the namespace index is still being built; try again later");
    }
  }

  private void summary(Context context) throws IOException {
    long height = chain.reader().height();
    List<BlockLine> blocks = blocks(height, IN_HISTOGRAMS + 1);
    Totals totals = chain.reader().totals(height);
    Json.write(
        context,
        new ExplorerSummary(
            new Summary(
                blocks.isEmpty() ? null : blocks.getFirst(),
                new Overview(height, totals.transactions(), latest.namespaces(MAX_NAMESPACES)),
                blocks.subList(0, Math.min(IN_SUMMARY, blocks.size())),
                lines(latest.transactions(end(), IN_SUMMARY, new LatestReader.All())),
                Histograms.of(blocks))));
  }

  /** Searches for a height or namespace, or for the hash of a block, payload or transaction. */
  private void search(Context context) throws IOException {
    String query = context.pathParam("query").trim();
    Results found;
    if (query.matches("[0-9]{1,20}")) {
      found = byNumber(query);
    } else if (query.matches("0x[0-9a-fA-F]{64}")) {
      found = byHash(Hash.parse(query));
    } else {
      throw ApiError.badRequest(
          "invalid_query",
          "'"
              + ApiError.echo(query)
              + "' is not a height, a namespace or a hash (0x and 64 hex digits)");
    }
    Json.write(context, new SearchResults(found));
  }

  private Results byNumber(String text) {
    BigInteger number = new BigInteger(text);
    List<BlockLine> blocks =
        number.compareTo(BigInteger.valueOf(chain.reader().height())) <= 0
            ? at(Optional.of(number.longValue()))
            : List.of();
    if (number.bitLength() > Long.SIZE) {
      return new Results(blocks, List.of(), List.of());
    }
    List<NamespaceLine> namespaces =
        latest
            .latestOf(number.longValue())
            .map(height -> new NamespaceLine(number, number.toString(), height))
            .stream()
            .toList();
    if (blocks.isEmpty() && namespaces.isEmpty()) {
      requireIndex();
      chain.lookups().requireComplete();
    }
    return new Results(blocks, List.of(), namespaces);
  }

  private Results byHash(Hash hash) {
    Results none = new Results(List.of(), List.of(), List.of());
    return chain
        .lookups()
        .inPayloads(() -> Optional.of(withHash(hash)).filter(found -> !found.equals(none)))
        .orElse(none);
  }

  private Results withHash(Hash hash) {
    List<BlockLine> blocks =
        at(chain.reader().heightOfBlock(hash).or(() -> chain.reader().heightOfPayload(hash)));
    List<TransactionLine> transactions =
        chain
            .reader()
            .transaction(hash)
            .map(place -> lines(latest.transactions(place, 1, new LatestReader.All())))
            .orElse(List.of());
    return new Results(blocks, transactions, List.of());
  }

  /** Returns a list of the one block at a height, or an empty list if it is not stored. */
  private List<BlockLine> at(Optional<Long> height) {
    return height.stream()
        .flatMap(at -> blocks(at, 1).stream().filter(line -> line.height() == at))
        .toList();
  }
}
