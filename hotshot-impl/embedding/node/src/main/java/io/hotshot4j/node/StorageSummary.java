package io.hotshot4j.node;

import io.hotshot4j.api.storage.RecoveredState;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.runtime.internal.shared.StoredRecords;
import io.hotshot4j.storage.internal.shared.StorageView;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;

/**
 * What the storage in a data directory says about its node, from one reading.
 *
 * @param holdsNothing whether it has at most instructions for a first start
 * @param isPrepared whether it was prepared for a start that has not followed
 * @param isImport whether it holds only an imported chain. Its safety record then names no key,
 *     unlike that of a restored backup or of a member
 * @param newKey the key that is marked as new
 */
record StorageSummary(
    boolean holdsNothing, boolean isPrepared, boolean isImport, Optional<PublicKey> newKey) {
  static final StorageSummary EMPTY = new StorageSummary(true, false, false, Optional.empty());

  private static final StorageSummary UNKNOWN =
      new StorageSummary(false, false, false, Optional.empty());

  /** Reads a storage, which may be in use. Damage is left for a start to report. */
  static StorageSummary read(Path directory) {
    try (StorageView storage = StorageView.openInUse(directory)) {
      RecoveredState state = storage.state();
      boolean hasBlock = state.lastDecided().isPresent();
      if (state.safetyRecord().isEmpty()) {
        return hasBlock ? UNKNOWN : EMPTY;
      }
      StoredRecords.Signed signed = StoredRecords.signed(state.safetyRecord().get());
      boolean holdsNothing = !hasBlock && signed.genesis().isEmpty();
      return new StorageSummary(
          holdsNothing,
          signed.isPrepared() || !hasBlock && signed.lost(),
          signed.key().isEmpty(),
          signed.key().filter(_ -> signed.hasNewKey()));
    } catch (IOException | DecodeException _) {
      return UNKNOWN;
    }
  }
}
