package io.hotshot4j.runtimesim.mutant;

import io.hotshot4j.api.storage.ConsensusStorage;
import io.hotshot4j.api.storage.Durability;
import io.hotshot4j.api.storage.ForwardingStorage;
import io.hotshot4j.api.storage.WriteBatch;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.sim.kit.VirtualTime;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** A storage lane that keeps less than it promises. */
final class BrokenStorage extends ForwardingStorage {
  private static final long LATE_NANOS = 30 * VirtualTime.MILLI;

  private final RuntimeMutant mutant;
  private final VirtualTime time;
  private final Map<Hash, WriteBatch.BlockRecord> late = new LinkedHashMap<>();

  BrokenStorage(ConsensusStorage storage, RuntimeMutant mutant, VirtualTime time) {
    super(storage);
    this.mutant = mutant;
    this.time = time;
  }

  @Override
  public CompletionStage<Void> append(WriteBatch batch, Durability durability) {
    if (mutant == RuntimeMutant.BUFFERED_ONLY) {
      return super.append(batch, Durability.BUFFERED);
    }
    if (mutant == RuntimeMutant.ACK_BEFORE_DURABLE) {
      var _ = super.append(batch, durability);
      return CompletableFuture.completedStage(null);
    }
    if (!batch.blocks().isEmpty()) {
      batch.blocks().forEach(block -> late.put(block.leaf(), block));
      if (mutant == RuntimeMutant.REORDERED_LANE) {
        time.after(LATE_NANOS, this::appendLate);
      }
      return CompletableFuture.completedStage(null);
    }
    if (!batch.decided().isEmpty()) {
      appendLate();
    }
    return super.append(batch, durability);
  }

  private void appendLate() {
    if (!late.isEmpty()) {
      List<WriteBatch.BlockRecord> blocks = new ArrayList<>(late.values());
      late.clear();
      var _ =
          super.append(new WriteBatch(Optional.empty(), blocks, List.of()), Durability.BUFFERED);
    }
  }
}
