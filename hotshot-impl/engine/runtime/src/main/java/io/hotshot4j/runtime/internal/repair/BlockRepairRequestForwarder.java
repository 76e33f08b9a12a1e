package io.hotshot4j.runtime.internal.repair;

import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.runtime.internal.application.DamagedBlockFetcher;
import io.hotshot4j.runtime.internal.application.FinalBlock;
import io.hotshot4j.runtime.internal.context.NodeEventReporter;
import io.hotshot4j.runtime.internal.loop.ComponentNotification;
import io.hotshot4j.runtime.internal.loop.ReplicaLoop;
import io.hotshot4j.runtime.internal.record.BlockLogReader;
import io.hotshot4j.runtime.internal.retrieval.StoredPayloadScanner;
import io.hotshot4j.support.internal.text.FailureText;
import io.hotshot4j.support.internal.text.SettingName;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/** Passes requests for unreadable blocks to the replica thread, for {@link PeerBlockRepair}. */
public final class BlockRepairRequestForwarder implements DamagedBlockFetcher {
  private final ReplicaLoop loop;
  private final NodeEventReporter reporter;
  private final CompletableFuture<Void> needed = new CompletableFuture<>();

  public BlockRepairRequestForwarder(ReplicaLoop loop, NodeEventReporter reporter) {
    this.loop = loop;
    this.reporter = reporter;
  }

  /**
   * Returns a future that completes when the node first waits for a block repair. The replica
   * thread must be running for the repair to proceed.
   */
  public CompletableFuture<Void> needed() {
    return needed;
  }

  @Override
  public CompletableFuture<FinalBlock> get(
      BlockHeight height, Supplier<Optional<FinalBlock>> again, Throwable why) {
    return request(height, again, why, true);
  }

  @Override
  public CompletableFuture<FinalBlock> tryGet(
      BlockHeight height, Supplier<Optional<FinalBlock>> again, Throwable why) {
    return request(height, again, why, false);
  }

  private CompletableFuture<FinalBlock> request(
      BlockHeight height, Supplier<Optional<FinalBlock>> again, Throwable why, boolean essential) {
    report(height, why);
    CompletableFuture<FinalBlock> found = new CompletableFuture<>();
    loop.post(new ComponentNotification.BlockUnreadable(height, again, why, essential, found));
    needed.complete(null);
    return found;
  }

  private void report(BlockHeight height, Throwable why) {
    reporter.trouble(
        "cannot read the block at height "
            + height
            + "; requesting it from peers: "
            + FailureText.describe(why)
            + ". Check the disk, and verify the stored chain with "
            + SettingName.CHECK);
  }

  /**
   * From now on, repairs each decided block that any reader of the log finds damaged.
   *
   * @param scanner retrieves the payloads, if they are dispersed
   */
  public void watch(
      BlockLogReader log, LongSupplier nanoTime, Optional<StoredPayloadScanner> scanner) {
    var damaged =
        new DamagedBlockRepairer(
            (height, why) -> {
              if (!log.isDamaged(height)) {
                return CompletableFuture.completedStage(null);
              }
              report(height, why);
              return getIfAvailable(height, why)
                  .thenAccept(found -> scanner.ifPresent(it -> it.repair(found.block())));
            },
            nanoTime,
            loop::execute);
    log.onUnreadable(damaged::report);
  }

  /** Requests a block that the node can do without. */
  public CompletableFuture<FinalBlock> getIfAvailable(BlockHeight height, Throwable why) {
    CompletableFuture<FinalBlock> found = new CompletableFuture<>();
    loop.post(
        new ComponentNotification.BlockUnreadable(height, Optional::empty, why, false, found));
    return found;
  }
}
