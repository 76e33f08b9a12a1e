package io.hotshot4j.runtimesim.committee;

import io.hotshot4j.api.app.DecidedBlock;
import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.CommitProof;
import io.hotshot4j.api.types.EpochHistory;
import io.hotshot4j.api.types.Payload;
import io.hotshot4j.light.BlockTree;
import io.hotshot4j.query.BlockArchive;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/** The sequencer's archive, in memory. It survives a crash, and reports what it is given. */
final class Archive implements BlockArchive {
  private final TreeMap<Long, BlockTree> trees = new TreeMap<>(Map.of(0L, BlockTree.EMPTY));
  private final TreeSet<Long> missing = new TreeSet<>();
  private final Consumer<Block> onHeader;
  private final BiConsumer<Long, Payload> onPayload;

  /** The height of the latest snapshot that skipped blocks, or 0. */
  long restoredAt;

  Archive(Consumer<Block> onHeader, BiConsumer<Long, Payload> onPayload) {
    this.onHeader = onHeader;
    this.onPayload = onPayload;
  }

  @Override
  public long height() {
    return trees.lastKey();
  }

  @Override
  public long resumeFrom(long lastDecided) {
    return trees.floorKey(lastDecided);
  }

  @Override
  public BlockTree treeBelow(long height) {
    return Objects.requireNonNull(trees.get(height));
  }

  @Override
  public void follow(EpochHistory epochs) {}

  @Override
  public CompletionStage<Void> begin(Block at, BlockTree below) {
    if (trees.put(at.height().value(), below) == null) {
      restoredAt = at.height().value();
      missing.clear();
    }
    return CompletableFuture.allOf();
  }

  @Override
  public List<Long> missingPayloads(int most) {
    return missing.stream().limit(most).toList();
  }

  @Override
  public CompletionStage<Void> add(DecidedBlock block) {
    return addHeader(block.block(), block.proof())
        .thenCompose(_ -> addPayload(block.height().value(), block.payload()));
  }

  @Override
  public CompletionStage<Void> addHeader(Block block, CommitProof proof) {
    long height = block.height().value();
    if (trees.put(height, treeBelow(height - 1).append(block.leaf().parent())) == null) {
      missing.add(height);
    }
    onHeader.accept(block);
    return CompletableFuture.allOf();
  }

  @Override
  public CompletionStage<Void> addPayload(long height, Payload payload) {
    missing.remove(height);
    onPayload.accept(height, payload);
    return CompletableFuture.allOf();
  }
}
