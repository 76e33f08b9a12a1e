package io.hotshot4j.bench.traffic;

import io.hotshot4j.api.storage.ConsensusStorage;
import io.hotshot4j.api.storage.Durability;
import io.hotshot4j.api.storage.ForwardingStorage;
import io.hotshot4j.api.storage.WriteBatch;
import java.util.concurrent.CompletionStage;

/** Counts the appends of a node that have to be durable. */
final class CountingStorage extends ForwardingStorage {
  private long records;
  private long decides;

  CountingStorage(ConsensusStorage storage) {
    super(storage);
  }

  /** Synced appends with a safety record. */
  long records() {
    return records;
  }

  /** Synced appends without. */
  long decides() {
    return decides;
  }

  @Override
  public CompletionStage<Void> append(WriteBatch batch, Durability durability) {
    if (durability == Durability.SYNCED) {
      if (batch.safetyRecord().isPresent()) {
        records++;
      } else {
        decides++;
      }
    }
    return super.append(batch, durability);
  }
}
