package io.hotshot4j.runtimesim.node;

import io.hotshot4j.api.NodeOptions;
import io.hotshot4j.api.storage.Durability;
import io.hotshot4j.api.storage.ForwardingStorage;
import io.hotshot4j.api.storage.RecoveredState;
import io.hotshot4j.api.storage.WriteBatch;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.View;
import io.hotshot4j.runtimesim.check.HeldBlocks;
import io.hotshot4j.storage.internal.DiskStorage;
import java.io.IOException;
import java.util.Map;
import java.util.concurrent.CompletionStage;

/**
 * Checks that a node deletes no block that its retention covers: each time the runtime prunes or
 * restarts the log, and each time the storage deletes a file. Retention counts from the height of
 * the application's database. When the node skips to a peer's snapshot, it counts from the height
 * of the chain, so that the peers' ordinary pruning is not taken for a loss.
 */
final class LogWatch extends ForwardingStorage {
  private final Host host;
  private final DiskStorage real;
  private final long retained;
  private long last;
  private boolean hasRestored;

  LogWatch(Host host, DiskStorage real) {
    super(real);
    this.host = host;
    this.real = real;
    this.retained = host.options().retainedBlocks();
  }

  /** Returns the decided blocks in the log. It reads no file, so it draws no random faults. */
  HeldBlocks held() {
    return new HeldBlocks(real.lowestDecided().map(BlockHeight::value).orElse(last + 1), last);
  }

  /** Returns whether the retention covers a height, counted from {@code top}. */
  boolean covers(long height, long top) {
    return retained == NodeOptions.RETAIN_ALL || top - height <= retained;
  }

  /** The application has restored a snapshot. */
  void onRestored() {
    hasRestored = true;
  }

  @Override
  public RecoveredState recover() throws IOException {
    RecoveredState state = super.recover();
    last = state.lastDecided().map(BlockHeight::value).orElse(0L);
    return state;
  }

  @Override
  public CompletionStage<Void> append(WriteBatch batch, Durability durability) {
    batch.decided().forEach(each -> last = Math.max(last, each.height().value()));
    return super.append(batch, durability);
  }

  @Override
  public CompletionStage<Void> beginAnew(WriteBatch batch) {
    long first = batch.decided().getFirst().height().value();
    long top = hasRestored ? host.world.watch().height() : first;
    check("restarts its log at height " + first, held(), first, top);
    last = first;
    return super.beginAnew(batch);
  }

  @Override
  public void prune(View view, BlockHeight height) {
    check("prunes", held(), height.value(), host.database.height());
    super.prune(view, height);
  }

  /** The storage has deleted a file, and these are all files before and after that. */
  void onDeleted(Map<String, byte[]> before, Map<String, byte[]> after) {
    if (!host.world.watch().isTampered(host.index)) {
      host.world
          .universe()
          .guard(() -> {
            HeldBlocks had = HeldBlocks.in(before);
            HeldBlocks has = HeldBlocks.in(after);
            long kept = has.last() < had.last() ? had.last() + 1 : has.first();
            check("deletes a file", had, kept, host.database.height());
          });
    }
  }

  private void check(String how, HeldBlocks held, long keptFrom, long top) {
    long highest = Math.min(held.last(), keptFrom - 1);
    if (highest < held.first() || host.world.watch().isTampered(host.index)) {
      return;
    }
    host.world.universe().note("deletions of blocks checked");
    if (covers(highest, top)) {
      String blocks = retained == NodeOptions.RETAIN_ALL ? "all" : Long.toString(retained);
      host.world
          .universe()
          .found(
              "retention",
              "node %d %s and loses the blocks %d to %d, but retains %s blocks below height %d"
                  .formatted(host.index, how, held.first(), highest, blocks, top),
              null);
    }
  }
}
