package io.hotshot4j.settlement.internal.l1;

import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Payload;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.l1.L1Entry;
import io.hotshot4j.settlement.internal.signing.OwnChain;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/**
 * Finds out from a node's own blocks whether the light client of a chain with a bridge needs a new
 * state posted. It sends no request. Not thread-safe.
 */
public final class StateDemand {
  private static final Duration MAX_HEARTBEAT = Duration.ofHours(1);

  /**
   * The namespace of the payload entry that holds an EVM block's header fields. An EVM chain's
   * payload has that entry even without transactions.
   */
  private static final long FIELDS_NAMESPACE = 1;

  /** Recognizes the blocks that a kind of chain decides while nobody uses it. */
  @FunctionalInterface
  public interface Idle {
    /** Returns whether a payload has neither a user's transaction nor a message from L1. */
    boolean test(Payload payload) throws DecodeException;
  }

  private final Idle idle;
  private long scanned = -1;
  private long active;

  /** Creates an instance that recognizes idle blocks with this test. */
  public StateDemand(Idle idle) {
    this.idle = idle;
  }

  /**
   * Returns how often an idle chain posts a state to L1: a quarter of {@code window}, the bridge's
   * time limit for confirmations, and at most an hour.
   */
  public static Duration heartbeat(Duration window) {
    return Collections.min(List.of(window.dividedBy(4), MAX_HEARTBEAT));
  }

  /**
   * Returns whether an EVM chain's payload has neither a user's transaction nor a message from L1.
   */
  public static boolean isIdleEvm(Payload payload) throws DecodeException {
    for (Transaction entry : payload.transactions()) {
      Bytes bytes = entry.bytes();
      boolean isFields =
          bytes.length() >= Long.BYTES && bytes.slice(0, Long.BYTES).toLong() == FIELDS_NAMESPACE;
      if (!isFields && !(L1Entry.isIn(entry) && L1Entry.of(entry).batch().messages().isEmpty())) {
        return false;
      }
    }
    return true;
  }

  /**
   * Returns the height of the last block that has a transaction or an L1 message, or ends an epoch.
   * Blocks that this node lacks count too, and so do all that were decided before the first call.
   */
  public long lastActivity(OwnChain chain) {
    long decided = chain.decidedHeight().getAsLong();
    for (long height = decided; height > scanned; height--) {
      if (scanned < 0 || !isIdle(chain, height)) {
        active = height;
        break;
      }
    }
    scanned = decided;
    return Math.max(active, chain.epochs().latest().root().height().value());
  }

  private boolean isIdle(OwnChain chain, long height) {
    try {
      Optional<Payload> payload = chain.payloads().apply(height);
      return payload.isPresent() && idle.test(payload.get());
    } catch (DecodeException _) {
      return false;
    }
  }

  /**
   * Returns whether a light client at the height {@code settled} needs a new state: the chain has
   * had activity since, or that block is pruned or at least {@code heartbeat} older than the latest
   * one.
   */
  boolean isDue(OwnChain chain, long settled, Duration heartbeat) {
    if (lastActivity(chain) > settled || settled > scanned) {
      return true;
    }
    // Proofs for contracts start from the settled block, so it is replaced once it is pruned.
    Optional<Block> old = chain.blocks().apply(settled);
    Optional<Block> top = chain.blocks().apply(scanned);
    return old.isEmpty()
        || top.isEmpty()
        || top.get().header().timestampMillis() - old.get().header().timestampMillis()
            >= heartbeat.toMillis();
  }
}
