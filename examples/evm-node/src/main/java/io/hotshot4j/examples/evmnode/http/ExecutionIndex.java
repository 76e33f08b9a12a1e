package io.hotshot4j.examples.evmnode.http;

import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.engine.ExecutionBlock;
import io.hotshot4j.query.ArchivedBlock;
import io.hotshot4j.query.ChainReader;
import io.hotshot4j.query.LatestReader;
import io.hotshot4j.query.QueryException;
import io.hotshot4j.query.TransactionPlace;
import java.util.Optional;

/** Finds execution blocks in the query database, which is ordered by HotShot height. */
final class ExecutionIndex {
  private static final LatestReader.Which FIELDS =
      new LatestReader.OfNamespace(ExecutionBlock.FIELDS_NAMESPACE);

  /** An execution block and the HotShot block that carries it. */
  record Found(ExecutionBlock block, ArchivedBlock carrier) {}

  private final ChainReader chain;

  ExecutionIndex(ChainReader chain) {
    this.chain = chain;
  }

  Optional<Found> latest() {
    return atOrBelow(chain.height());
  }

  /** Bisects the heights. Each execution block has its own, which narrows the range further. */
  Optional<Found> find(long number) {
    long low = chain.oldest();
    long high = chain.height();
    while (low <= high) {
      long middle = (low + high) >>> 1;
      Optional<Found> found = atOrBelow(middle);
      // The first block's number depends on the anchor.
      long missing = found.map(it -> number - it.block().number()).orElse(1L);
      if (missing == 0) {
        return found;
      } else if (missing > 0) {
        low = middle + missing;
      } else {
        high = found.orElseThrow().carrier().height() + missing;
      }
    }
    return Optional.empty();
  }

  private Optional<Found> atOrBelow(long height) {
    return chain
        .latest()
        .transactions(new TransactionPlace(height, Integer.MAX_VALUE), 1, FIELDS)
        .transactions()
        .stream()
        .findFirst()
        .flatMap(entry -> chain.blockAt(entry.block().height().value()))
        .map(ExecutionIndex::decode);
  }

  private static Found decode(ArchivedBlock carrier) {
    try {
      return new Found(ExecutionBlock.of(carrier.payload().orElseThrow()).orElseThrow(), carrier);
    } catch (DecodeException e) {
      throw new QueryException("block " + carrier.height() + " has no valid execution block", e);
    }
  }
}
