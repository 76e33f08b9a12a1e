package io.hotshot4j.runtime.internal.record;

import io.hotshot4j.api.HotShotException;
import io.hotshot4j.api.RecoveryPlan;
import io.hotshot4j.api.app.DurableState;
import io.hotshot4j.api.storage.RecoveredState;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.support.internal.text.SettingName;
import java.util.Optional;

/**
 * The rules by which an operator's calls change the safety state of a stopped node. Each method
 * returns the state to store, or throws a {@link HotShotException} with the reason for a refusal.
 *
 * @param found the stored state, or {@link StoredSafety#EMPTY}
 * @param decided the height of the last decided block
 */
public record StartPreparation(StoredSafety found, BlockHeight decided) {
  /** Returns the safety state of a storage; empty if it is damaged, or missing beside blocks. */
  public static Optional<StoredSafety> read(RecoveredState state) {
    if (state.safetyRecord().isEmpty()) {
      return Optional.of(StoredSafety.EMPTY)
          .filter(_ -> state.lastDecided().isEmpty() && state.undecided().isEmpty());
    }
    try {
      return Optional.of(StoredSafety.decode(state.safetyRecord().get()));
    } catch (DecodeException _) {
      return Optional.empty();
    }
  }

  /** Declares that a key has never signed, unless the storage shows that it may have. */
  public StoredSafety markNewKey(PublicKey key) {
    if (found.recordEvenInDoubt().isPresent()) {
      throw new HotShotException(
          "Cannot mark the key as new: this storage has a safety record, so its member has run."
              + " Start the node as it is. A key is marked only once, before its first start");
    }
    if (found.lost()) {
      throw new HotShotException(
          "Cannot mark the key as new: this storage comes from a copy, or its safety record was"
              + " discarded, so the network exists. Start the node as it is, and it rejoins");
    }
    // Leaves a storage without blocks free for a corrected genesis.
    Hash genesis = decided.isAfter(BlockHeight.GENESIS) ? found.genesis() : Hash.ZERO;
    return new StoredSafety(genesis, key, Optional.empty()).with(StartInstructions.NEW_KEY);
  }

  /**
   * Throws if a later rejoin has been asked for, or this one has and would now discard something
   * newer. A copy of the storage looks like the original, so only the number shows that the
   * operator means a further rejoin, and has not left the call in a start script.
   */
  public void requireNewRejoin(int number) {
    int last = found.instructions().rejoins();
    boolean discardsMore =
        found.recordEvenInDoubt().isPresent() || found.instructions().recovery().isPresent();
    if (number < last || number == last && discardsMore) {
      throw new HotShotException(
          ("Cannot rejoin: that has been done on this storage before, so remove the call from any"
                  + " start script or service definition. If the storage has again come from a copy,"
                  + " or the node asks for a rejoin, add %s")
              .formatted(SettingName.REJOIN_AGAIN.with(String.valueOf(last + 1L))));
    }
  }

  /** Discards the safety record, a mark and any instructions. */
  public StoredSafety rejoin() {
    return new StoredSafety(found.genesis(), found.key(), Optional.empty(), true);
  }

  /** Discards the safety record, and has the next start make a new one by itself. */
  public StoredSafety forceRejoin(Hash genesis, PublicKey key) {
    if (!found.genesis().equals(Hash.ZERO) && !found.genesis().equals(genesis)) {
      throw new HotShotException(
          "Cannot force a rejoin: the storage belongs to the network with genesis hash %s, not %s"
              .formatted(found.genesis(), genesis));
    }
    if (found.recordEvenInDoubt().isPresent() && !found.key().equals(key)) {
      throw new HotShotException(
          "Cannot force a rejoin: the storage belongs to the key %s, not %s"
              .formatted(found.key(), key));
    }
    return new StoredSafety(genesis, key, Optional.empty(), true).with(StartInstructions.FORCE);
  }

  /** Replaces or cancels the joint recovery in which the member takes part. */
  public StoredSafety recover(Optional<RecoveryPlan> plan) {
    if (plan.isPresent() && decided.isAfter(plan.get().height())) {
      throw new HotShotException(
          ("Cannot recover from the block at height %s: this node has decided the blocks up to %s."
                  + " If the network is still halted, name the highest block that any member has")
              .formatted(plan.get().height(), decided));
    }
    return found.with(found.instructions().withRecovery(plan));
  }

  /** States that only the database was replaced, so that the safety record is still the latest. */
  public StoredSafety confirmIntactStorage(DurableState database) {
    if (found.recordEvenInDoubt().isEmpty()) {
      throw new HotShotException(
          "Cannot confirm that the storage is intact: it has no safety record to keep. Start the"
              + " node as it is, and it rejoins");
    }
    if (!database.height().isAfter(BlockHeight.GENESIS)) {
      throw new HotShotException(
          "Cannot confirm that the storage is intact: a database at height 0 is ahead of no log");
    }
    return found.with(found.instructions().withIntactStorage(Optional.of(database)));
  }
}
