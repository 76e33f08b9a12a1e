package io.hotshot4j.runtimesim.mutant;

import io.hotshot4j.api.storage.ConsensusStorage;
import io.hotshot4j.api.storage.Durability;
import io.hotshot4j.api.storage.ForwardingStorage;
import io.hotshot4j.api.storage.WriteBatch;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.View;
import io.hotshot4j.runtime.internal.record.StoredSafety;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** A storage that drops the mark of a record in doubt, or prunes more than it may. */
final class CarelessStorage extends ForwardingStorage {
  private final RuntimeMutant mutant;

  CarelessStorage(ConsensusStorage storage, RuntimeMutant mutant) {
    super(storage);
    this.mutant = mutant;
  }

  @Override
  public CompletionStage<Void> append(WriteBatch batch, Durability durability) {
    return mutant == RuntimeMutant.NO_MARK
            && batch.safetyRecord().filter(CarelessStorage::marksRecord).isPresent()
        ? CompletableFuture.completedStage(null)
        : super.append(batch, durability);
  }

  private static boolean marksRecord(Bytes stored) {
    try {
      return StoredSafety.decode(stored).doubt().flatMap(StoredSafety.Doubt::record).isPresent();
    } catch (DecodeException e) {
      throw new IllegalArgumentException("not a safety record", e);
    }
  }

  @Override
  public void prune(View view, BlockHeight height) {
    boolean isGreedy = mutant == RuntimeMutant.PRUNES_RETAINED && height.value() > 1;
    super.prune(view, isGreedy ? height.next() : height);
  }
}
