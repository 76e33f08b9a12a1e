package io.hotshot4j.runtime.internal.record;

import io.hotshot4j.api.RecoveryPlan;
import io.hotshot4j.api.app.DurableState;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.CanonicalReader;
import io.hotshot4j.api.types.CanonicalWriter;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.PublicKey;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The operator's instructions for the next start. They are stored in one value with the safety
 * record, so the write that carries one out also removes it, and a lost disk takes them with it.
 *
 * @param declaresNewKey whether the key is declared never to have signed
 * @param forcesRejoin whether the member is to rejoin without the reports of a quorum
 * @param recovery the joint recovery in which the member takes part
 * @param intactStorage the database for which the storage is stated to be intact
 * @param rejoins the number of the operator's latest rejoin on this storage, or 0. It is never
 *     removed, so that the same call cannot discard a later record
 */
public record StartInstructions(
    boolean declaresNewKey,
    boolean forcesRejoin,
    Optional<RecoveryPlan> recovery,
    Optional<DurableState> intactStorage,
    int rejoins) {
  /** The instructions of an ordinary start. */
  public static final StartInstructions NONE =
      new StartInstructions(false, false, Optional.empty(), Optional.empty());

  /** Declares that the key has never signed. */
  public static final StartInstructions NEW_KEY =
      new StartInstructions(true, false, Optional.empty(), Optional.empty());

  /** Forces the rejoin. */
  public static final StartInstructions FORCE =
      new StartInstructions(false, true, Optional.empty(), Optional.empty());

  private static final int DECLARES_NEW_KEY = 1;
  private static final int FORCES_REJOIN = 2;
  private static final int RECOVERS = 4;
  private static final int FROM_BACKUPS = 8;
  private static final int CONFIRMS = 16;
  private static final int HAS_REJOINED = 32;

  /** Throws for a combination that no sequence of an operator's calls can store. */
  public StartInstructions {
    boolean needsRecordAsItIs = recovery.isPresent() || intactStorage.isPresent();
    if (declaresNewKey && forcesRejoin || (declaresNewKey || forcesRejoin) && needsRecordAsItIs) {
      throw new IllegalArgumentException(
          "the instructions for the next start contradict each other");
    }
  }

  /** Creates the instructions of a storage on which no operator has asked for a rejoin. */
  public StartInstructions(
      boolean declaresNewKey,
      boolean forcesRejoin,
      Optional<RecoveryPlan> recovery,
      Optional<DurableState> intactStorage) {
    this(declaresNewKey, forcesRejoin, recovery, intactStorage, 0);
  }

  /** Returns the instructions with this number of the latest rejoin. */
  public StartInstructions withRejoins(int number) {
    return new StartInstructions(declaresNewKey, forcesRejoin, recovery, intactStorage, number);
  }

  /** Returns the instructions with this recovery, which replaces a new key or a forced rejoin. */
  public StartInstructions withRecovery(Optional<RecoveryPlan> plan) {
    boolean keeps = plan.isEmpty();
    return new StartInstructions(
        keeps && declaresNewKey, keeps && forcesRejoin, plan, intactStorage, rejoins);
  }

  /** Returns the instructions with this statement, which replaces a new key or a forced rejoin. */
  public StartInstructions withIntactStorage(Optional<DurableState> database) {
    boolean keeps = database.isEmpty();
    return new StartInstructions(
        keeps && declaresNewKey, keeps && forcesRejoin, recovery, database, rejoins);
  }

  /** Returns the instructions that are still to be carried out once this state is stored. */
  public StartInstructions remainingBeside(StoredSafety next) {
    return new StartInstructions(
        declaresNewKey && next.record().isEmpty() && !next.lost(),
        forcesRejoin && next.record().isEmpty(),
        recovery,
        intactStorage.filter(_ -> next.doubt().isPresent()),
        rejoins);
  }

  /** Returns the instructions without a recovery that is over, because a later block is decided. */
  public StartInstructions at(BlockHeight decided) {
    return withRecovery(recovery.filter(plan -> !decided.isAfter(plan.height())));
  }

  void write(CanonicalWriter writer) {
    writer.u8(
        (declaresNewKey ? DECLARES_NEW_KEY : 0)
            | (forcesRejoin ? FORCES_REJOIN : 0)
            | recovery.map(it -> it.isFromBackups() ? RECOVERS | FROM_BACKUPS : RECOVERS).orElse(0)
            | (intactStorage.isPresent() ? CONFIRMS : 0)
            | (rejoins > 0 ? HAS_REJOINED : 0));
    recovery.ifPresent(plan -> {
      writer.i64(plan.height().value()).hash(plan.leaf()).i32(plan.absent().size());
      plan.absent().forEach(key -> writer.bytes(key.encoded()));
    });
    intactStorage.ifPresent(database -> StoredSafety.write(writer, database));
    if (rejoins > 0) {
      writer.i32(rejoins);
    }
  }

  static StartInstructions read(CanonicalReader reader) throws DecodeException {
    int flags = reader.u8();
    if (flags == 0
        || flags >= 2 * HAS_REJOINED
        || (flags & (RECOVERS | FROM_BACKUPS)) == FROM_BACKUPS) {
      throw new DecodeException("unknown instructions for the next start: " + flags);
    }
    try {
      return new StartInstructions(
          (flags & DECLARES_NEW_KEY) != 0,
          (flags & FORCES_REJOIN) != 0,
          (flags & RECOVERS) == 0
              ? Optional.empty()
              : Optional.of(readPlan(reader, (flags & FROM_BACKUPS) != 0)),
          (flags & CONFIRMS) == 0
              ? Optional.empty()
              : Optional.of(StoredSafety.readDatabase(reader)),
          (flags & HAS_REJOINED) == 0 ? 0 : readRejoins(reader));
    } catch (IllegalArgumentException e) {
      throw new DecodeException(String.valueOf(e.getMessage()));
    }
  }

  private static int readRejoins(CanonicalReader reader) throws DecodeException {
    int number = reader.i32();
    if (number < 1) {
      throw new DecodeException("the number of a rejoin must be positive, not " + number);
    }
    return number;
  }

  private static RecoveryPlan readPlan(CanonicalReader reader, boolean isFromBackups)
      throws DecodeException {
    BlockHeight height = new BlockHeight(reader.counter("a recovery's height"));
    Hash leaf = reader.hash();
    int count = reader.i32();
    if (count < 0 || count > Committee.MAX_MEMBERS) {
      throw new DecodeException("a recovery cannot have " + count + " absent members");
    }
    List<PublicKey> absent = new ArrayList<>();
    while (absent.size() < count) {
      absent.add(StoredSafety.readKey(reader));
    }
    return new RecoveryPlan(height, leaf, absent, isFromBackups);
  }
}
