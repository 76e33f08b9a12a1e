package io.hotshot4j.runtime.internal.commit;

import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.runtime.internal.apply.BlockRepair;
import io.hotshot4j.runtime.internal.apply.FinalBlock;
import io.hotshot4j.runtime.internal.context.Reports;
import io.hotshot4j.runtime.internal.disperse.Inventory;
import io.hotshot4j.runtime.internal.loop.LoopEvent;
import io.hotshot4j.runtime.internal.loop.ReplicaLoop;
import io.hotshot4j.runtime.internal.record.BlockLog;
import io.hotshot4j.runtime.internal.repair.DamagedBlocks;
import io.hotshot4j.support.internal.text.Problems;
import io.hotshot4j.support.internal.text.Setting;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/** Passes requests for unreadable blocks to the replica thread, for {@link PeerRepair}. */
public final class RepairRequests implements BlockRepair {
  private final ReplicaLoop loop;
  private final Reports reports;
  private final CompletableFuture<Void> needed = new CompletableFuture<>();

  public RepairRequests(ReplicaLoop loop, Reports reports) {
    this.loop = loop;
    this.reports = reports;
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
    loop.post(new LoopEvent.BlockUnreadable(height, again, why, essential, found));
    needed.complete(null);
    return found;
  }

  private void report(BlockHeight height, Throwable why) {
    reports.trouble(
        "cannot read the block at height "
            + height
            + "; requesting it from peers: "
            + Problems.describe(why)
            + ". Check the disk, and verify the stored chain with "
            + Setting.CHECK);
  }

  /**
   * From now on, repairs each decided block that any reader of the log finds damaged.
   *
   * @param inventory retrieves the payloads, if they are dispersed
   */
  public void watch(BlockLog log, LongSupplier nanoTime, Optional<Inventory> inventory) {
    var damaged =
        new DamagedBlocks(
            (height, why) -> {
              if (!log.isDamaged(height)) {
                return CompletableFuture.completedStage(null);
              }
              report(height, why);
              return getIfAvailable(height, why)
                  .thenAccept(found -> inventory.ifPresent(it -> it.repair(found.block())));
            },
            nanoTime,
            loop::execute);
    log.onUnreadable(damaged::report);
  }

  /** Requests a block that the node can do without. */
  CompletableFuture<FinalBlock> getIfAvailable(BlockHeight height, Throwable why) {
    CompletableFuture<FinalBlock> found = new CompletableFuture<>();
    loop.post(new LoopEvent.BlockUnreadable(height, Optional::empty, why, false, found));
    return found;
  }
}
