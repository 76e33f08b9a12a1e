package io.hotshot4j.state.internal.app;

import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.state.internal.exec.JvmFailure;
import io.hotshot4j.state.internal.store.Lru;
import io.hotshot4j.state.internal.wire.Envelope;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The requests that this node no longer proposes, because their blocks fail. One such request could
 * otherwise halt the network: without decisions, block time stands still and nothing expires.
 *
 * <p>A request is excluded only after this node has failed to get it decided at least twice, the
 * last time in a block of its own. This affects no block's validity.
 */
final class Quarantine {
  private static final Logger LOG = LoggerFactory.getLogger(Quarantine.class);
  private static final int CAPACITY = 32_768;

  /** The attempts together with other requests. One is enough if a cause is known. */
  private static final int SHARED_ATTEMPTS = 2;

  // These stand for the number of attempts once a request has had its last one.
  private static final int TRIED_ALONE = SHARED_ATTEMPTS + 1;
  private static final int LOGGED = TRIED_ALONE + 1;

  private final Lru<Hash, Integer> attempts = new Lru<>(CAPACITY, any -> 1);
  private final Lru<Hash, String> causes = new Lru<>(CAPACITY, any -> 1);

  /** Returns why blocks with a request have failed, if they have. Any thread. */
  Optional<String> cause(Hash request) {
    return Optional.ofNullable(causes.get(request));
  }

  /** Returns whether to try a request that is still pending, so that all attempts have failed. */
  boolean admits(Envelope request, BlockHeight height) {
    int failed = attempts(request);
    Optional<String> known = cause(request.id());
    if (failed < TRIED_ALONE) {
      return true;
    }
    String cause =
        known.orElseGet(
            () ->
                "its blocks have failed %d times up to height %s; it may be too slow"
                    .formatted(failed, height));
    causes.put(request.id(), cause);
    if (failed != LOGGED) {
      attempts.put(request.id(), LOGGED);
      LOG.error("not proposing {}: {}", request, cause);
    }
    return false;
  }

  /** Returns whether a request needs a block of its own, so that it cannot fail others. */
  boolean isSuspect(Envelope request) {
    return attempts(request) >= (cause(request.id()).isPresent() ? 1 : SHARED_ATTEMPTS);
  }

  void onProposed(Envelope request) {
    attempts.put(request.id(), isSuspect(request) ? TRIED_ALONE : attempts(request) + 1);
  }

  void onFailure(Envelope request, JvmFailure failure) {
    LOG.error("not proposing {}: {}", request, failure.getMessage(), failure);
    causes.put(request.id(), String.valueOf(failure.getMessage()));
    attempts.put(request.id(), LOGGED);
  }

  /** Notes that this node disagrees with the proposer of a block about these requests. */
  void onMismatch(BlockHeight height, List<Hash> requests, String difference) {
    String cause =
        ("the state machine is not deterministic, or the members run different versions of it:"
                + " at height %s, %s")
            .formatted(height, difference);
    requests.forEach(request -> causes.put(request, cause));
  }

  private int attempts(Envelope request) {
    return Objects.requireNonNullElse(attempts.get(request.id()), 0);
  }
}
