package io.hotshot4j.examples.sequencer.http;

import com.google.common.util.concurrent.Uninterruptibles;
import io.hotshot4j.api.NodeStatus;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.program.internal.http.ApiError;
import io.hotshot4j.query.ChainReader;
import io.hotshot4j.query.TransactionPlace;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.function.Supplier;

/**
 * Runs look-ups in the query database so that "not found" holds for all data that the node retains.
 * If the database is incomplete or behind, the request fails with status 503 instead. Only a
 * look-up that finds nothing does extra work.
 */
public record Lookups(ChainReader chain, NodeGateway node) {
  /** How long a request waits for the database to store a newly decided block or payload. */
  private static final Duration MAX_WAIT = Duration.ofMillis(500);

  private static final Duration POLL = Duration.ofMillis(20);

  /** The number of latest blocks whose payloads may be in transit, and so are worth waiting for. */
  private static final int RECENT_BLOCKS = 16;

  /**
   * Runs a look-up in the block headers. Throws an API error (503) instead of returning empty if
   * the database may lack decided blocks.
   */
  public <T> Optional<T> inBlocks(Supplier<Optional<T>> lookUp) {
    return lookUp.get().or(() -> again(lookUp, lackOfBlocks(decided())));
  }

  /**
   * Runs a look-up in the payloads. Throws an API error (503) instead of returning empty if the
   * database may lack decided blocks, or payloads that the node is still fetching.
   */
  <T> Optional<T> inPayloads(Supplier<Optional<T>> lookUp) {
    return lookUp
        .get()
        .or(() -> {
          long decided = decided();
          return again(lookUp, lackOfBlocks(decided).or(() -> lackOfPayloads(decided)));
        });
  }

  /**
   * Returns a transaction's block height and index, or empty if it is not found. Throws an API
   * error (503) if the database is too incomplete to tell.
   */
  Optional<TransactionPlace> transaction(Hash hash) {
    return inPayloads(() -> chain.transaction(hash));
  }

  /**
   * Repeats a look-up, and throws an API error if it finds nothing while {@code lack} describes
   * missing data. The caller must determine {@code lack} first, or the data could arrive in
   * between.
   */
  private static <T> Optional<T> again(Supplier<Optional<T>> lookUp, Optional<String> lack) {
    Optional<T> found = lookUp.get();
    if (found.isEmpty()) {
      refuse(lack);
    }
    return found;
  }

  /**
   * Waits briefly for the database to store a block that this node has decided, and refuses the
   * request if it does not. Returns at once if the block is certainly not decided here.
   */
  void awaitBlock(long height) {
    Optional<NodeStatus> status = node.status();
    if (status.isEmpty()) {
      requireComplete();
    } else if (height <= status.get().decidedHeight().value()) {
      refuse(lag(height));
    }
  }

  /** Throws an API error while the query database may lack older blocks that the node retains. */
  void requireComplete() {
    refuse(chain.incompleteness());
  }

  private long decided() {
    return node.status().map(status -> status.decidedHeight().value()).orElse(0L);
  }

  private Optional<String> lackOfBlocks(long decided) {
    return chain.incompleteness().or(() -> lag(decided));
  }

  private Optional<String> lag(long decided) {
    try {
      if (chain.height() < decided) {
        Uninterruptibles.getUninterruptibly(chain.arrival(decided, MAX_WAIT));
      }
      return Optional.empty();
    } catch (ExecutionException _) {
      return Optional.of("the query database lacks decided blocks");
    }
  }

  /**
   * Waits briefly for recent payloads, and describes the first one that is still missing. Returns
   * empty on a node that does not fetch missing payloads, and so is not expected to have them all.
   */
  private Optional<String> lackOfPayloads(long decided) {
    if (!node.retrieves()) {
      return Optional.empty();
    }
    long until = Math.max(decided, chain.height()) + 1;
    Optional<Long> missing = chain.firstMissing(0, until);
    for (long polls = MAX_WAIT.dividedBy(POLL);
        polls > 0 && missing.orElse(0L) >= Math.max(1, until - RECENT_BLOCKS);
        polls--) {
      Uninterruptibles.sleepUninterruptibly(POLL);
      missing = chain.firstMissing(0, until);
    }
    return missing.map(height -> "the payload of block " + height + " has not been retrieved");
  }

  private static void refuse(Optional<String> lack) {
    if (lack.isPresent()) {
      throw cannotTell("database", lack.get());
    }
  }

  static ApiError cannotTell(String code, String why) {
    return ApiError.unavailable(
        code, "this node cannot tell yet: " + why + "; try again later or ask another node");
  }
}
