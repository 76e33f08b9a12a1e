package io.hotshot4j.runtime.internal.context;

import io.hotshot4j.api.RecoveryPlan;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.runtime.internal.record.StoredSafety;
import java.util.Optional;

/**
 * The stored safety state as this start has found it, with the operator's instructions. It is set
 * once, when the storage has been read. Any thread.
 */
public final class StartFacts {
  private volatile StoredSafety found = StoredSafety.EMPTY;
  private volatile boolean hasNewKey;

  /** Records the stored state, and whether the key can have signed nothing that is lost. */
  public void set(StoredSafety stored, boolean isNewKey) {
    found = stored;
    hasNewKey = isNewKey;
  }

  /** Returns whether the key can have signed nothing that is lost, so that it may bootstrap. */
  public boolean hasNewKey() {
    return hasNewKey;
  }

  /** Returns whether the safety record was discarded, or the storage was filled from a copy. */
  public boolean hasLostRecord() {
    return found.lost() && found.doubt().isEmpty();
  }

  /** Returns whether the member is to sign again without the reports of a quorum. */
  public boolean forcesRejoin() {
    return found.instructions().forcesRejoin();
  }

  /** Returns the number of the operator's latest rejoin, which every stored state must keep. */
  public int rejoins() {
    return found.instructions().rejoins();
  }

  /** Returns the joint recovery in which the member takes part. */
  public Optional<RecoveryPlan> recovery() {
    return found.instructions().recovery();
  }

  /** Returns that recovery, unless it is over at this decided height. */
  public Optional<RecoveryPlan> recoveryAt(BlockHeight decided) {
    return found.instructions().at(decided).recovery();
  }
}
