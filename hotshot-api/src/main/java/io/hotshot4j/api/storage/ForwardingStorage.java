package io.hotshot4j.api.storage;

import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.View;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.NullUnmarked;

/** Forwards all calls to another storage. Extend it to add metrics, limits or encryption. */
public abstract class ForwardingStorage implements ConsensusStorage {
  private final ConsensusStorage storage;

  /** Wraps a storage and takes ownership of it. */
  protected ForwardingStorage(ConsensusStorage storage) {
    this.storage = storage;
  }

  @Override
  public void discardSafetyRecord() {
    storage.discardSafetyRecord();
  }

  @Override
  public boolean hasNewKey(boolean isFirstJvm) {
    return storage.hasNewKey(isFirstJvm);
  }

  @Override
  public RecoveredState recover() throws IOException {
    return storage.recover();
  }

  @Override
  @NullUnmarked
  public CompletionStage<Void> append(WriteBatch batch, Durability durability) {
    return storage.append(batch, durability);
  }

  @Override
  public boolean canPrepend() {
    return storage.canPrepend();
  }

  @Override
  public boolean canBeginAnew() {
    return storage.canBeginAnew();
  }

  @Override
  @NullUnmarked
  public CompletionStage<Void> beginAnew(WriteBatch batch) {
    return storage.beginAnew(batch);
  }

  @Override
  public Optional<StoredBlock> decided(BlockHeight height) {
    return storage.decided(height);
  }

  @Override
  public Optional<Bytes> block(Hash leaf) {
    return storage.block(leaf);
  }

  @Override
  public void prune(View view, BlockHeight height) {
    storage.prune(view, height);
  }

  @Override
  public void keepSnapshot(Bytes snapshot) throws IOException {
    storage.keepSnapshot(snapshot);
  }

  @Override
  public Optional<Bytes> snapshot() throws IOException {
    return storage.snapshot();
  }

  @Override
  public Optional<SnapshotStore> snapshotStore() {
    return storage.snapshotStore();
  }

  @Override
  public boolean keepsEnds() {
    return storage.keepsEnds();
  }

  @Override
  public void keepEnd(Bytes end) throws IOException {
    storage.keepEnd(end);
  }

  @Override
  public List<Bytes> ends() throws IOException {
    return storage.ends();
  }

  @Override
  public Optional<String> lostFiles() {
    return storage.lostFiles();
  }

  @Override
  public void close() {
    storage.close();
  }
}
