package io.hotshot4j.node.chain;

import io.hotshot4j.node.NodeException;
import io.hotshot4j.node.NodeHome;
import io.hotshot4j.node.chain.StoredChainView.WithSnapshot;
import io.hotshot4j.support.internal.thread.Parallel;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.LongStream;

/** Checks a whole home against its genesis: every byte of the log, every block, the snapshot. */
final class HomeVerifier {
  /** The number of blocks that are verified in parallel. Their payloads do not stay in memory. */
  private static final int AT_ONCE = 256;

  private HomeVerifier() {}

  static ChainReport run(NodeHome home, ChainToolSettings settings, Consumer<String> repairs)
      throws IOException {
    try (StoredChainView state = StoredChainView.open(home, settings, WithSnapshot.ALWAYS)) {
      ChainReport report = run(state, settings);
      if (!home.isInUse()) {
        state.storage.state().notes().forEach(repairs);
      }
      return report;
    }
  }

  private static ChainReport run(StoredChainView state, ChainToolSettings settings)
      throws IOException {
    Progress progress = settings.progress;
    long total = state.storage.logBytes() >> 20;
    AtomicLong read = new AtomicLong();
    state.storage.checkLog(
        more -> progress.at("MiB of the log read", read.addAndGet(more) >> 20, total));
    long first = state.first();
    long last = state.last();
    ChainVerifier check = state.check(settings, first, state.snapshot);
    long bytes = 0;
    for (long height = first; height <= last; ) {
      List<Long> heights =
          LongStream.range(height, Math.min(height + AT_ONCE, last + 1)).boxed().toList();
      for (Supplier<ChainBlock> result :
          Parallel.map("hotshot-check", heights, each -> verify(state, check, each))) {
        ChainBlock block = result.get();
        state.require(height, check.follow(height, block));
        bytes += block.bytes();
        height++;
      }
      progress.at("blocks checked", height - first, last - first + 1);
    }
    if (!check.isProven()) {
      throw state.fault(last, "it has no proof of finality");
    }
    state.readChunks(settings, (_, _) -> {});
    requireSnapshot(state, settings);
    AuxiliaryFileChecks.check(
        StoredChainView.signed(state.storage),
        state.home,
        height ->
            Optional.of(height)
                .filter(it -> first <= it && it <= last)
                .map(it -> state.block(it).block()));
    return new DefaultChainReport(first, last, bytes);
  }

  /** Throws if a pruned chain lacks a required snapshot. */
  private static void requireSnapshot(StoredChainView state, ChainToolSettings settings)
      throws IOException {
    if (state.snapshot.isEmpty() && state.first() > 1 && settings.needsSnapshot) {
      throw new IOException(
          state.home.consensus().resolve("snapshot")
              + " is missing, although old blocks are pruned. Start the node, which takes a new"
              + " snapshot; if it refuses to start, restore a backup");
    }
  }

  /**
   * Verifies one block. Returns a supplier that yields the block without its payload or throws its
   * error, so that the caller reports the error at the lowest height.
   */
  private static Supplier<ChainBlock> verify(
      StoredChainView state, ChainVerifier check, long height) {
    try {
      ChainBlock block = state.block(height);
      state.require(height, check.objection(block));
      ChainBlock small = block.withoutPayload();
      return () -> small;
    } catch (NodeException | BlockPrunedException e) {
      return () -> {
        throw e;
      };
    }
  }
}
