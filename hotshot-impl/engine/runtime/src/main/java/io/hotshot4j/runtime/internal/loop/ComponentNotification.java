package io.hotshot4j.runtime.internal.loop;

import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Payload;
import io.hotshot4j.runtime.internal.application.FinalBlock;
import io.hotshot4j.runtime.internal.record.BlockRecord;
import io.hotshot4j.runtime.internal.verify.EpochContext;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/**
 * An event that a component of the node raises on the {@link ReplicaLoop}, to reach components that
 * are created after it.
 */
public sealed interface ComponentNotification {
  /** Transactions that a proposer has received are still pending, and were forwarded again. */
  record ForwardsRepeated() implements ComponentNotification {}

  /** The replica of another epoch is about to start. */
  record EpochEntered(EpochContext epoch) implements ComponentNotification {}

  /** A snapshot has replaced the application's state after this block was accepted. */
  record StateDiscarded(Block block) implements ComponentNotification {}

  /** The payload of a decided block has been retrieved. {@code then} runs once it is stored. */
  record PayloadRetrieved(BlockRecord whole, Runnable then) implements ComponentNotification {}

  /** A retrieved payload is stored, and the application is waiting for it. */
  record PayloadStored(Block block, Payload payload) implements ComponentNotification {}

  /**
   * The storage cannot read a decided block.
   *
   * @param again tries the storage once more
   * @param essential whether the node cannot continue without the block
   */
  record BlockUnreadable(
      BlockHeight height,
      Supplier<Optional<FinalBlock>> again,
      Throwable why,
      boolean essential,
      CompletableFuture<FinalBlock> found)
      implements ComponentNotification {}
}
