package io.hotshot4j.examples.sequencer.http;

import io.hotshot4j.api.EpochStatus;
import io.hotshot4j.api.crypto.Epochs;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.EpochEnd;
import io.hotshot4j.api.types.EpochHistory;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Membership;
import io.hotshot4j.api.types.View;
import io.hotshot4j.crypto.Ed25519;
import io.hotshot4j.query.ChainReader;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/**
 * The epochs of all blocks that the API serves. The engine's history alone is not enough: the
 * database also answers while the engine is stopped, and a shared one may be ahead of it.
 * Thread-safe.
 */
final class KnownEpochs {
  private static final int PAGE = 64;

  private final ChainReader database;
  private final NodeGateway node;

  /** Null until the genesis is known. Written under this. */
  private volatile @Nullable Epochs epochs;

  KnownEpochs(ChainReader database, NodeGateway node) {
    this.database = database;
    this.node = node;
  }

  Optional<Genesis> genesis() {
    return node.genesis();
  }

  /** Returns the membership of an epoch, or empty if this node does not know the epoch. */
  Optional<Membership> membership(Epoch epoch) {
    return Optional.ofNullable(epochs)
        .flatMap(known -> known.membership(epoch))
        .or(() -> load(epoch).flatMap(known -> known.membership(epoch)));
  }

  /** Returns the node's epoch or, while the engine is stopped, the latest one in the database. */
  Membership current() {
    return node.epochStatus().map(EpochStatus::membership).orElseGet(() -> all().latest());
  }

  /** Returns every epoch that the engine or the database knows. */
  EpochHistory all() {
    return through(new Epoch(View.MAX_VALUE));
  }

  /** Returns every epoch that the engine knows. Asks the database only if that lacks this one. */
  EpochHistory through(Epoch epoch) {
    return load(epoch).orElseThrow(node::notStarted);
  }

  private Optional<Epochs> load(Epoch wanted) {
    Optional<Epochs> known = node.genesis().map(this::of);
    if (known.isPresent()) {
      node.epochs().ifPresent(engine -> copy(engine::ends, known.get()));
      if (known.get().latest().epoch().compareTo(wanted) < 0) {
        copy(database::ends, known.get());
      }
    }
    return known;
  }

  private synchronized Epochs of(Genesis genesis) {
    Epochs known = epochs;
    if (known == null) {
      known = new Epochs(genesis, Ed25519.quorumScheme());
      epochs = known;
    }
    return known;
  }

  /**
   * Adds the source's new epoch ends to {@code known}. Reads without the lock, so that a slow
   * database does not block other requests.
   */
  private void copy(BiFunction<Epoch, Integer, List<EpochEnd>> source, Epochs known) {
    List<EpochEnd> page;
    do {
      page = source.apply(known.latest().epoch(), PAGE);
      synchronized (this) {
        for (EpochEnd end : page) {
          if (end.epoch().equals(known.latest().epoch())) {
            known.addVerified(end);
          }
        }
      }
    } while (page.size() == PAGE);
  }
}
