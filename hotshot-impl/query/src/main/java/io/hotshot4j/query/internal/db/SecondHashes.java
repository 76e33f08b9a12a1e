package io.hotshot4j.query.internal.db;

import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Payload;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.query.ArchivedBlock;
import io.hotshot4j.query.TransactionPlace;
import java.util.List;
import java.util.function.Function;

/** Finds transactions by a hash that the caller defines. Thread-safe. */
public final class SecondHashes {
  /** The result of a look-up. */
  public sealed interface Answer {}

  /** The first stored transaction with the hash is at this place. */
  public record Found(TransactionPlace place) implements Answer {}

  /** No stored transaction has the hash. */
  public record Unknown() implements Answer {}

  /** No block below height {@code next} has the hash, and the others are not indexed yet. */
  public record Indexing(long next) implements Answer {}

  private final ChainReader chain;
  private final Function<Transaction, Hash> definition;

  SecondHashes(ChainReader chain, Function<Transaction, Hash> definition) {
    this.chain = chain;
    this.definition = definition;
  }

  /** Looks a hash up. May block for a moment. */
  public Answer find(Hash hash) {
    for (long height = chain.oldest(); height <= chain.height(); height++) {
      List<Transaction> all =
          chain
              .blockAt(height)
              .flatMap(ArchivedBlock::payload)
              .orElse(Payload.EMPTY)
              .transactions();
      for (int i = 0; i < all.size(); i++) {
        if (definition.apply(all.get(i)).equals(hash)) {
          return new Found(new TransactionPlace(height, i));
        }
      }
    }
    return new Unknown();
  }
}
