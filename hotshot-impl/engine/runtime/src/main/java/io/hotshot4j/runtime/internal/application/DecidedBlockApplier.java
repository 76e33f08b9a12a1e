package io.hotshot4j.runtime.internal.application;

import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Payload;
import io.hotshot4j.runtime.internal.lane.CompletionStages;
import io.hotshot4j.runtime.internal.lane.Lane;
import io.hotshot4j.runtime.internal.record.BlockLogReader;
import io.hotshot4j.runtime.internal.record.BlockRecord;
import io.hotshot4j.runtime.internal.record.ParentLeafLookup;
import io.hotshot4j.support.internal.text.SettingName;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Hands decided blocks to the application: ascending, without gaps, one at a time. Only recent
 * blocks are kept in memory; an application that is slow gets the others from the log, so it can
 * neither miss a block nor pile them up. On the application lane.
 */
public final class DecidedBlockApplier {
  /** Follows the application's progress. Called on the lane. */
  public interface Listener {
    /** The blocks up to this height are durable, so that they can be applied. */
    default void onStored(BlockHeight height) {}

    /** The application's state is the one after this block. */
    default void onStateAfter(Block block) {}

    /** The application has applied or restored all blocks up to this height. */
    default void onApplied(BlockHeight height) {}

    /** A payload that arrived after its block has been delivered. */
    default void onLateDelivered(Block block, Payload payload) {}

    /** The application cannot continue. */
    void onFailure(Throwable cause);
  }

  /** The maximum total size of the cached blocks. */
  private static final long MAX_CACHED_BYTES = 32L << 20;

  private final BlockExecutionStrategy execution;
  private final BlockLogReader log;
  private final DamagedBlockFetcher repair;
  private final ParentLeafLookup parents;
  private final Lane lane;
  private final Listener listener;
  private final boolean repairsPruned;
  private final ArrayDeque<FinalBlock> cached = new ArrayDeque<>();

  /** Payloads that arrived after their blocks. Few, because retrieval waits for their delivery. */
  private final ArrayDeque<LatePayload> late = new ArrayDeque<>();

  private record LatePayload(Block block, Payload payload) {}

  private long cachedBytes;
  private BlockHeight applied;
  private BlockHeight decided;
  private boolean pending;
  private boolean failed;
  private boolean hasCheckedParent;

  /** The next block, if the log cannot read it. The application is idle until it arrives. */
  private @Nullable CompletableFuture<FinalBlock> repairing;

  private @Nullable CompletableFuture<BlockHeight> pause;

  /**
   * Creates a cursor that starts above the applied height.
   *
   * @param repair gets the blocks that the log cannot read
   * @param repairsPruned whether a pruned block is repaired too, by peers or with a snapshot
   */
  public DecidedBlockApplier(
      BlockExecutionStrategy execution,
      BlockLogReader log,
      DamagedBlockFetcher repair,
      ParentLeafLookup parents,
      Lane lane,
      BlockHeight applied,
      boolean repairsPruned,
      Listener listener) {
    this.execution = execution;
    this.log = log;
    this.repair = repair;
    this.parents = parents;
    this.lane = lane;
    this.applied = applied;
    this.decided = applied;
    this.repairsPruned = repairsPruned;
    this.listener = listener;
  }

  /**
   * Notifies the listener that the application's state is the one after this block, which this
   * cursor did not deliver. Thread-safe.
   */
  public void onStateAfter(Block block) {
    lane.execute(() -> listener.onStateAfter(block));
  }

  /** The next consecutive blocks are decided and durable. Any thread. */
  public void onDurable(List<FinalBlock> blocks) {
    lane.execute(() -> {
      for (FinalBlock block : blocks) {
        decided = block.height();
        // The cache holds consecutive blocks up to the decided height. Earlier ones are in the
        // log.
        cached.add(block);
        cachedBytes += block.length();
      }
      while (cachedBytes > MAX_CACHED_BYTES && cached.size() > 1) {
        cachedBytes -= cached.remove().length();
      }
      listener.onStored(decided);
      advance();
    });
  }

  /**
   * Starts delivering the blocks in the log, up to {@code lastDecided}. Runs on the application
   * lane.
   */
  public void resume(BlockHeight lastDecided) {
    decided = lastDecided;
    advance();
  }

  /**
   * Lets the application finish its current call, and delivers nothing more until {@link #goOn}.
   * Any thread.
   *
   * @return completes with the height it has applied
   */
  public CompletableFuture<BlockHeight> pause() {
    CompletableFuture<BlockHeight> paused = new CompletableFuture<>();
    lane.execute(() -> {
      pause = paused;
      advance();
    });
    return paused;
  }

  /** Ends a pause, in which the application may have been restored to this height. Any thread. */
  public void goOn(BlockHeight height) {
    lane.execute(() -> {
      pending = false;
      if (height.isAfter(applied)) {
        applied = height;
        repairing = null;
        listener.onApplied(height);
        execution.onRestored(height);
      }
      advance();
    });
  }

  /** Runs a task that the next block waits for, unless the application is busy. On the lane. */
  public void runIfIdle(Supplier<CompletionStage<Void>> task) {
    if (!pending && !failed) {
      pending = true;
      afterwards(CompletionStages.called(task), _ -> goOn(applied));
    }
  }

  private void advance() {
    CompletableFuture<BlockHeight> paused = pause;
    if (paused != null && !pending && !failed) {
      pause = null;
      pending = true;
      paused.complete(applied);
    }
    if (pending || failed || late.isEmpty() && !decided.isAfter(applied)) {
      return;
    }
    if (late.isEmpty() && repairing != null && !repairing.isDone()) {
      return;
    }
    pending = true;
    // Applies each block in a separate task, so that builds and validations can run in between.
    lane.execute(late.isEmpty() ? this::applyNext : this::applyLate);
  }

  private void applyNext() {
    BlockHeight height = applied.next();
    CompletableFuture<FinalBlock> repaired = repairing;
    if (repaired != null) {
      repairing = null;
      afterwards(repaired, found -> apply(Objects.requireNonNull(found)));
      return;
    }
    Optional<FinalBlock> block;
    try {
      block = cached(height).or(() -> stored(height));
      if (block.isEmpty() && repairsPruned) {
        throw new UncheckedIOException(
            new IOException("it is pruned, and no usable snapshot is stored"));
      }
    } catch (UncheckedIOException e) {
      await(repair.get(height, () -> stored(height), e));
      return;
    }
    if (block.isPresent()) {
      apply(block.get());
    } else {
      fail(
          new IllegalStateException(
              "The application has applied blocks up to height "
                  + applied
                  + ", but the storage lacks the next block. Restore a storage that has it, use "
                  + SettingName.REJOIN
                  + " and start the node. Or start it with a newer application state"));
    }
  }

  private void await(CompletableFuture<FinalBlock> next) {
    repairing = next;
    pending = false;
    advance(); // A pause does not wait for the repair: a snapshot may take its place.
    CompletionStages.then(next, lane::execute, (_, _) -> advance());
  }

  /**
   * Returns whether the first block to apply must wait for its unreadable parent, and if so starts
   * the repair. The parent is needed to determine which leaders missed their views. Not every
   * application asks for those, so the block is applied even if the repair fails.
   */
  private boolean awaitsParent(FinalBlock block) {
    boolean isFirst = !hasCheckedParent;
    hasCheckedParent = true;
    BlockHeight height = applied;
    if (!isFirst
        || height.equals(BlockHeight.GENESIS)
        || parents.of(block.block().leaf()).isPresent()) {
      return false;
    }
    try {
      stored(height).ifPresent(parent -> parents.add(parent.block().leaf()));
      return false;
    } catch (UncheckedIOException e) {
      await(
          repair
              .tryGet(height, () -> stored(height), e)
              .thenAccept(parent -> parents.add(parent.block().leaf()))
              .handle((_, _) -> block));
      return true;
    }
  }

  private void apply(FinalBlock block) {
    if (awaitsParent(block)) {
      return;
    }
    afterwards(
        execution.apply(block, decided),
        _ -> {
          listener.onStateAfter(block.block());
          onApplied(block.height());
        });
  }

  private <T> void afterwards(CompletionStage<T> given, Consumer<@Nullable T> next) {
    CompletionStages.then(
        given,
        lane::execute,
        (done, failure) -> {
          if (failure != null) {
            fail(failure);
          } else {
            next.accept(done);
          }
        });
  }

  /** Queues the payload of a block that was applied without it. On the lane. */
  public void onLate(Block block, Payload payload) {
    late.add(new LatePayload(block, payload));
    advance();
  }

  private void applyLate() {
    LatePayload next = late.remove();
    afterwards(
        execution.complete(next.block(), next.payload()),
        _ -> {
          listener.onLateDelivered(next.block(), next.payload());
          pending = false;
          advance();
        });
  }

  private void onApplied(BlockHeight height) {
    applied = height;
    pending = false;
    listener.onApplied(applied);
    advance();
  }

  private Optional<FinalBlock> cached(BlockHeight height) {
    while (!cached.isEmpty() && !cached.element().height().isAfter(height)) {
      FinalBlock block = cached.remove();
      cachedBytes -= block.length();
      if (block.height().equals(height)) {
        return Optional.of(block);
      }
    }
    return Optional.empty();
  }

  private Optional<FinalBlock> stored(BlockHeight height) {
    return log.decided(height).map(DecidedBlockApplier::read);
  }

  private static FinalBlock read(BlockLogReader.Decided stored) {
    BlockRecord record = stored.record();
    return new FinalBlock(
        record.block(),
        stored.proof(),
        record.hasPayload() ? Optional.of(BlockLogReader.payload(record)) : Optional.empty());
  }

  private void fail(Throwable cause) {
    if (!failed) {
      failed = true;
      listener.onFailure(cause);
    }
  }
}
