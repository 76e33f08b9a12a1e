package io.hotshot4j.runtime.internal.snapshot;

import io.hotshot4j.api.app.Application;
import io.hotshot4j.api.app.SnapshotApplication;
import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.core.verify.PayloadCheck;
import io.hotshot4j.runtime.internal.lane.Lane;
import io.hotshot4j.runtime.internal.lane.Scheduling;
import io.hotshot4j.runtime.internal.record.SnapshotRecord;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Gives the application the state of a snapshot. */
public final class Restorer {
  private final Application application;
  private final @Nullable Streams streams;
  private final PayloadCheck payloads;
  private final Lane lane;
  private final Scheduling scheduling;
  private final Consumer<String> warn;

  /**
   * Of one node.
   *
   * @param lane the application's
   */
  public Restorer(
      Application application,
      @Nullable Streams streams,
      PayloadCheck payloads,
      Lane lane,
      Scheduling scheduling,
      Consumer<String> warn) {
    this.application = application;
    this.streams = streams;
    this.payloads = payloads;
    this.lane = lane;
    this.scheduling = scheduling;
    this.warn = warn;
  }

  /**
   * Whether the application has the state after the block now; its block must be final. Waits, so
   * only at the start of a node.
   */
  public boolean restore(SnapshotRecord record) {
    return scheduling.await(restored(record));
  }

  /** The same without waiting. Any thread; the application is called on its lane. */
  public CompletableFuture<Boolean> restored(SnapshotRecord record) {
    Block block = record.block();
    Supplier<CompletionStage<Hash>> call;
    try {
      if (!payloads.matches(block.header(), record.payload())) {
        return CompletableFuture.completedFuture(
            refused(block, "its payload does not match its block"));
      }
      call = call(record);
    } catch (DecodeException e) {
      return CompletableFuture.completedFuture(refused(block, String.valueOf(e.getMessage())));
    }
    return CompletableFuture.supplyAsync(call, lane::execute)
        .thenCompose(stage -> stage)
        .thenApply(commitment -> Objects.requireNonNull(commitment, "restore returned null"))
        .handle(
            (commitment, failure) -> {
              if (failure != null) {
                return refused(block, "the application cannot restore it: " + failure.getCause());
              }
              return commitment.equals(block.header().stateCommitment())
                  || refused(block, "its state does not match its block's state commitment");
            });
  }

  private Supplier<CompletionStage<Hash>> call(SnapshotRecord record) throws DecodeException {
    Block block = record.block();
    Streams streamed = streams;
    if (streamed != null && record.chunks().isPresent()) {
      return () ->
          streamed
              .restore(block, record.chunks().get())
              .thenApply(done -> block.header().stateCommitment());
    }
    Bytes state = record.state();
    if (application instanceof SnapshotApplication able) {
      return () -> able.restore(block, state);
    }
    throw new DecodeException("it is not streamed, and the application is no SnapshotApplication");
  }

  private boolean refused(Block block, String why) {
    warn.accept("Rejected the snapshot at height " + block.height() + ": " + why);
    return false;
  }
}
