package io.hotshot4j.runtimesim.mutant;

import io.hotshot4j.api.storage.ConsensusStorage;
import io.hotshot4j.api.storage.Durability;
import io.hotshot4j.api.storage.ForwardingStorage;
import io.hotshot4j.api.storage.WriteBatch;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.EpochEnd;
import io.hotshot4j.api.types.Hash;
import java.io.IOException;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** A storage that is correct except at the boundary between two epochs. */
final class BoundaryStorage extends ForwardingStorage {
  private final RuntimeMutant mutant;
  private final Set<Hash> endingBlocks = new HashSet<>();
  private boolean hasNewEnd;

  BoundaryStorage(ConsensusStorage storage, RuntimeMutant mutant) {
    super(storage);
    this.mutant = mutant;
  }

  @Override
  public void keepEnd(Bytes end) throws IOException {
    try {
      endingBlocks.add(EpochEnd.decode(end).block().commitment());
    } catch (DecodeException e) {
      throw new IOException(e);
    }
    hasNewEnd = true;
    if (mutant != RuntimeMutant.LOST_END) {
      super.keepEnd(end);
    }
  }

  @Override
  public CompletionStage<Void> append(WriteBatch batch, Durability durability) {
    boolean hasty =
        mutant == RuntimeMutant.ENDING_BLOCK_NOT_DURABLE
            && batch.decided().stream().anyMatch(each -> endingBlocks.contains(each.leaf()));
    if (hasty) {
      var _ = super.append(batch, Durability.BUFFERED);
      return CompletableFuture.completedStage(null);
    }
    if (mutant == RuntimeMutant.OLD_RECORD_KEPT && hasNewEnd && batch.safetyRecord().isPresent()) {
      hasNewEnd = false;
      return CompletableFuture.completedStage(null);
    }
    return super.append(batch, durability);
  }
}
