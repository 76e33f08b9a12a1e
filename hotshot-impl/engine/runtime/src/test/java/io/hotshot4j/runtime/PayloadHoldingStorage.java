package io.hotshot4j.runtime;

import io.hotshot4j.api.storage.ConsensusStorage;
import io.hotshot4j.api.storage.Durability;
import io.hotshot4j.api.storage.ForwardingStorage;
import io.hotshot4j.api.storage.WriteBatch;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.runtime.internal.record.BlockRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Takes its time for payloads of blocks that it was given without. */
final class PayloadHoldingStorage extends ForwardingStorage {
  private final CompletableFuture<Void> released = new CompletableFuture<>();
  private final List<Long> held = new ArrayList<>();

  PayloadHoldingStorage(ConsensusStorage storage) {
    super(storage);
  }

  /** Heights of the blocks whose payloads wait. */
  synchronized List<Long> held() {
    return List.copyOf(held);
  }

  void release() {
    released.complete(null);
  }

  @Override
  public CompletionStage<Void> append(WriteBatch batch, Durability durability) {
    if (released.isDone() || !addsPayload(batch)) {
      return super.append(batch, durability);
    }
    return released.thenCompose(_ -> super.append(batch, durability));
  }

  private synchronized boolean addsPayload(WriteBatch batch) {
    for (WriteBatch.BlockRecord each : batch.blocks()) {
      if (each.supersedes() && each.parts().size() == 2 && super.block(each.leaf()).isPresent()) {
        held.add(read(each.parts().getFirst()).block().height().value());
        return true;
      }
    }
    return false;
  }

  private static BlockRecord read(Bytes head) {
    try {
      return BlockRecord.decode(head);
    } catch (DecodeException e) {
      throw new AssertionError(e);
    }
  }
}
