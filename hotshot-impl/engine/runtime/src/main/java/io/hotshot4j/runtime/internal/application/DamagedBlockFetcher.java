package io.hotshot4j.runtime.internal.application;

import io.hotshot4j.api.types.BlockHeight;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/** Fetches decided blocks that the local storage cannot read. Any thread. */
public interface DamagedBlockFetcher {
  /**
   * Fetches one block.
   *
   * @param again retries the local read, because a disk error may be transient
   * @param why the read error, which fails the future if no peer supplies the block
   */
  CompletableFuture<FinalBlock> get(
      BlockHeight height, Supplier<Optional<FinalBlock>> again, Throwable why);

  /**
   * Like {@link #get}, but does not fall back to restoring a snapshot if peers have pruned the
   * block.
   */
  default CompletableFuture<FinalBlock> tryGet(
      BlockHeight height, Supplier<Optional<FinalBlock>> again, Throwable why) {
    return get(height, again, why);
  }
}
