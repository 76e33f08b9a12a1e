package io.hotshot4j.runtime.internal.start;

import io.hotshot4j.api.HotShotException;
import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.EpochEnd;
import io.hotshot4j.api.types.Membership;
import io.hotshot4j.runtime.internal.epoch.EpochTable;
import io.hotshot4j.runtime.internal.record.BlockLogReader;

/**
 * Recovers the ends of past epochs from the stored decided blocks. That is needed if the storage
 * does not keep epoch ends separately, or was populated without them.
 */
record EpochEndRecovery(EpochTable epochs, BlockLogReader log) {

  /**
   * Adds to the epoch table each missing epoch end (an epoch's last block with its proof) from the
   * block log, up to the last decided block.
   *
   * @throws HotShotException if the log lacks one too
   */
  void addUpTo(Block last) {
    while (EpochTable.after(last).compareTo(epochs.latest()) > 0) {
      Membership latest = epochs.history().latest();
      epochs.addDecided(
          log.decided(lastOf(latest, last.height()))
              .flatMap(stored -> EpochEnd.of(stored.record().block(), stored.proof()))
              .orElseThrow(() ->
                  new HotShotException(
                      ("The storage has blocks of epoch %s but lacks the end of epoch %s. Restore"
                              + " the storage, or start the node with an empty one. A storage in"
                              + " a directory needs only a copy of the file 'ends' from another"
                              + " node of this network")
                          .formatted(last.leaf().epoch(), latest.epoch()))));
    }
  }

  /** Returns the highest height that is pruned or belongs to the epoch. */
  private BlockHeight lastOf(Membership membership, BlockHeight decided) {
    long low = membership.root().height().value();
    long high = decided.value();
    while (low < high) {
      long middle = (low + high + 1) >>> 1;
      boolean isLater =
          log.decided(new BlockHeight(middle))
              .filter(stored ->
                  stored.record().block().leaf().epoch().compareTo(membership.epoch()) > 0)
              .isPresent();
      if (isLater) {
        high = middle - 1;
      } else {
        low = middle;
      }
    }
    return new BlockHeight(low);
  }
}
