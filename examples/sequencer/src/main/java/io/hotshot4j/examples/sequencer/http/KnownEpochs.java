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
 * Looks up the epoch and committee of any block that the API serves, in the consensus engine and
 * the query database. The engine alone is not enough: the database also answers while the engine is
 * stopped, and one shared with other nodes may be ahead of it. Thread-safe.
 */
final class KnownEpochs {
  private static final int PAGE = 64;

  private final ChainReader database;
  private final NodeGateway node;

  /**
   * The epochs loaded so far; null until the genesis is known. Written under this object's lock.
   */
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

  /**
   * Returns the current epoch's membership or, while consensus is stopped, the latest stored one.
   */
  Membership current() {
    return node.epochStatus().map(EpochStatus::membership).orElseGet(() -> all().latest());
  }

  /** Returns every epoch that the consensus engine or the query database knows. */
  EpochHistory all() {
    return through(new Epoch(View.MAX_VALUE));
  }

  /**
   * Returns the known epochs. Reads the query database only if {@code epoch} is later than all that
   * are cached or known to the consensus engine.
   */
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
   * Adds to {@code known} the later epochs that the source has. Reads without the lock, so that a
   * slow database does not block other requests.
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
