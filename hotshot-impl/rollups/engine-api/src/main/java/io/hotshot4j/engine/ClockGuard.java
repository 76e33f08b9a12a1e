package io.hotshot4j.engine;

import io.hotshot4j.api.types.Hash;
import io.hotshot4j.ethereum.internal.http.RpcException;
import java.time.InstantSource;
import java.util.LinkedHashSet;
import java.util.Set;

/**
 * Keeps a block from counting as invalid when the execution client may have rejected it only
 * because the client's clock is slow. Besu rejects a block that is dated more than 15 s ahead of
 * its clock, and remembers that until it is restarted. Used on the {@link Worker} thread.
 */
final class ClockGuard {
  /**
   * The greatest age of a block that an execution client with a slow clock can see as over 15 s in
   * the future. A client accepts this node's JWTs only while its clock is at most 60 s behind.
   */
  private static final long OLDEST_SECONDS = 60 - 15;

  /** The error text with which Besu rejects a block that breaks any header rule. */
  private static final String HEADER_RULE = "Header validation failed";

  /** The error text with which Besu rejects a block that it has rejected before. */
  private static final String REPEATED = "Block already present in bad block manager";

  private static final int REMEMBERED = 1024;

  private final InstantSource clock;

  /** The blocks that the client has rejected for a reason that its clock cannot explain. */
  private final Set<Hash> invalid = new LinkedHashSet<>();

  ClockGuard(InstantSource clock) {
    this.clock = clock;
  }

  /** Throws if the client has rejected a block, and its slow clock may be the reason. */
  void requireVerdict(ExecutionBlock block, EngineApi.Status status) throws RpcException {
    if (!status.isInvalid()) {
      return;
    }
    boolean isRecent = clock.instant().getEpochSecond() - block.timestamp() <= OLDEST_SECONDS;
    if (status.error().startsWith(REPEATED)
        ? !invalid.contains(block.hash())
        : status.error().startsWith(HEADER_RULE) && isRecent) {
      throw new RpcException(
          "the client answers %s for %s. Synchronize the client's clock, and restart the client"
              .formatted(status, block));
    }
    invalid.add(block.hash());
    if (invalid.size() > REMEMBERED) {
      invalid.remove(invalid.iterator().next());
    }
  }
}
