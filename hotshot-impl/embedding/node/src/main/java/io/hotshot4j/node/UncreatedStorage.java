package io.hotshot4j.node;

import io.hotshot4j.api.storage.ConsensusStorage;
import io.hotshot4j.api.storage.Durability;
import io.hotshot4j.api.storage.ForwardingStorage;
import io.hotshot4j.api.storage.WriteBatch;
import io.hotshot4j.runtime.NextStart;
import io.hotshot4j.storage.MemoryStorage;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Stands in for the missing storage of a data directory during one call of {@link NextStart}. It
 * creates that storage only to write, so a refused call leaves nothing in a mistyped directory.
 */
final class UncreatedStorage extends ForwardingStorage {
  private final NextStart.Opener creator;
  private final NewKeyFile file;

  UncreatedStorage(NextStart.Opener creator, NewKeyFile file) {
    super(MemoryStorage.create());
    this.creator = creator;
    this.file = file;
  }

  @Override
  public boolean hasNewKey(boolean isFirstJvm) {
    return file.exists();
  }

  @Override
  public CompletionStage<Void> append(WriteBatch batch, Durability durability) {
    try (ConsensusStorage created = creator.open()) {
      if (created.recover().safetyRecord().isPresent()) {
        throw new IOException("a node has started on it meanwhile");
      }
      created.append(batch, durability).toCompletableFuture().join();
      return CompletableFuture.allOf();
    } catch (IOException e) {
      return CompletableFuture.failedStage(e);
    }
  }
}
