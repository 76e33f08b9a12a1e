package io.hotshot4j.runtime.internal.start;

import io.hotshot4j.api.DivergenceException;
import io.hotshot4j.api.HotShotException;
import io.hotshot4j.api.app.DurableState;
import io.hotshot4j.core.safety.SafetyRecord;
import io.hotshot4j.runtime.internal.context.NodeComponents;
import io.hotshot4j.runtime.internal.record.StoredSafety;
import io.hotshot4j.runtime.internal.record.StoredSafety.Doubt;
import io.hotshot4j.support.internal.text.SettingName;
import java.util.Optional;

/**
 * The rules for a storage whose log was found behind the application's database, and may therefore
 * have been rolled back (M1 to M5 in doc/spec/recovery.md). The caller stores the results.
 */
record SafetyRecordDoubt(NodeComponents components) {
  private static final String STATEMENT = "NextStart.confirmIntactStorage";

  /**
   * Returns what to store when a database is ahead of the log. A mark never moves to a lower
   * database, or going back to an old copy would revive an old statement. Without a record, the
   * mark only keeps a late first start possible. That needs a new storage, and a new declaration,
   * because the database refutes an earlier one.
   */
  StoredSafety marked(StoredSafety found, boolean hasBlocks, DurableState database) {
    if (found.lost() && found.doubt().isEmpty()) {
      return found; // An imported chain names no key, and can be extended only while that is so.
    }
    boolean isNew = found.doubt().isPresent() || !hasBlocks;
    if (found.recordEvenInDoubt().isEmpty() && !isNew) {
      return new StoredSafety(found.genesis(), components.self(), Optional.empty(), true);
    }
    DurableState highest =
        found
            .doubt()
            .map(Doubt::database)
            .filter(earlier -> earlier.height().isAfter(database.height()))
            .orElse(database);
    return new StoredSafety(
        found.genesis(), components.self(), new Doubt(highest, found.recordEvenInDoubt()));
  }

  /** Returns the record in doubt, if the operator's statement names the database of its mark. */
  Optional<SafetyRecord> confirmed(StoredSafety stored) {
    return stored
        .doubt()
        .filter(it -> stored.instructions().intactStorage().equals(Optional.of(it.database())))
        .flatMap(Doubt::record);
  }

  /** Returns what the result of {@link #marked} means for the operator. */
  String explanation(StoredSafety stored) {
    String text =
        "A log behind its database may have been rolled back, so the storage is now marked: with"
            + " any database, this node signs nothing until it has rejoined. A copy of the storage"
            + " lacks that mark, so call %s on any copy".formatted(SettingName.REJOIN);
    return stored
        .doubt()
        .filter(it -> it.record().isPresent())
        .map(it ->
            ("%s. Only if the member last ran on this very storage, which was not restored or"
                    + " rolled back, keep the safety record by calling %s before the next start, with"
                    + " height %s and commitment %s")
                .formatted(text, STATEMENT, it.database().height(), it.database().commitment()))
        .orElse(text);
  }

  /** Returns a refusal with the explanation added, unless its type has a fixed message. */
  HotShotException explained(HotShotException refusal, StoredSafety stored) {
    String message = refusal.getMessage() + ". " + explanation(stored);
    HotShotException longer;
    if (refusal instanceof DivergenceException it) {
      longer = new DivergenceException(message, it.height(), it.expected(), it.actual());
    } else if (refusal.getClass() == HotShotException.class) {
      longer = new HotShotException(message);
    } else {
      return refusal;
    }
    longer.initCause(refusal.getCause()).setStackTrace(refusal.getStackTrace());
    return longer;
  }
}
