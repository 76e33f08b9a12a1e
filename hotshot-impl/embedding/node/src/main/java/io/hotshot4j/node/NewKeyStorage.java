package io.hotshot4j.node;

import io.hotshot4j.api.storage.ConsensusStorage;
import io.hotshot4j.api.storage.Durability;
import io.hotshot4j.api.storage.ForwardingStorage;
import io.hotshot4j.api.storage.RecoveredState;
import io.hotshot4j.api.storage.WriteBatch;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.runtime.internal.shared.StoredRecords;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/**
 * A storage whose key is new only while the data directory has the {@link NewKeyFile} for it. That
 * file is removed before the member can sign, so it cannot outlast a lost safety record.
 */
final class NewKeyStorage extends ForwardingStorage {
  private final NewKeyFile file;
  private final boolean isOwnKey;
  private volatile boolean exists;

  /** Wraps a storage. {@code isOwnKey} is whether the file names the node's key. */
  NewKeyStorage(ConsensusStorage storage, NewKeyFile file, boolean isOwnKey) {
    super(storage);
    this.file = file;
    this.isOwnKey = isOwnKey;
    this.exists = file.exists();
  }

  @Override
  public boolean hasNewKey(boolean isFirstJvm) {
    return exists && isOwnKey;
  }

  @Override
  public RecoveredState recover() throws IOException {
    RecoveredState state = super.recover();
    if (endsNewKey(state.safetyRecord(), state.lastDecided().isPresent())) {
      remove();
    }
    return state;
  }

  /**
   * Removes the file once the first safety record is durable. The engine signs only after the
   * returned stage, and a crash in between leaves the record for {@link #recover} to find.
   */
  @Override
  public CompletionStage<Void> append(WriteBatch batch, Durability durability) {
    CompletionStage<Void> stored = super.append(batch, durability);
    if (!endsNewKey(batch.safetyRecord(), !batch.decided().isEmpty())) {
      return stored;
    }
    return stored.thenRun(() -> {
      try {
        remove();
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    });
  }

  /** A decided block ends it too, so that an observer's key does not stay new for ever. */
  private boolean endsNewKey(Optional<Bytes> record, boolean hasBlock) {
    if (!exists || hasBlock || record.isEmpty()) {
      return exists && hasBlock;
    }
    try {
      StoredRecords.Signed signed = StoredRecords.signed(record.get());
      return signed.lost() || signed.votes().isPresent();
    } catch (DecodeException _) {
      return true; // A damaged record may have held votes.
    }
  }

  private synchronized void remove() throws IOException {
    if (exists) {
      file.remove();
      exists = false;
    }
  }
}
