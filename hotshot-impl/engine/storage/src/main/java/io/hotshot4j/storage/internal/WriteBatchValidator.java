package io.hotshot4j.storage.internal;

import io.hotshot4j.api.storage.WriteBatch;
import io.hotshot4j.api.types.Hash;
import java.util.HashSet;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Checks a batch before any of it is written. An invalid batch is a bug in the caller. */
public final class WriteBatchValidator {
  /** Stands for "no height is decided yet". */
  public static final long NONE = -1;

  private WriteBatchValidator() {}

  /**
   * Returns whether a batch prepends blocks: it decides the consecutive heights directly below
   * {@code lowestKept} and has a superseding block record for each.
   */
  public static boolean prepends(WriteBatch batch, long lowestKept) {
    long height = lowestKept - batch.decided().size();
    for (WriteBatch.DecidedRecord record : batch.decided()) {
      if (record.height().value() != height++ || !supersedes(batch, record.leaf())) {
        return false;
      }
    }
    return !batch.decided().isEmpty();
  }

  static boolean supersedes(WriteBatch batch, Hash leaf) {
    return batch.blocks().stream().anyMatch(it -> it.supersedes() && it.leaf().equals(leaf));
  }

  /**
   * Validates a batch for {@code beginAnew}, which restarts the stored chain at a higher block. The
   * batch must decide exactly one block, above {@code lastDecided}. Returns the error, or null if
   * the batch is valid.
   */
  public static @Nullable IllegalArgumentException problemWithBeginning(
      WriteBatch batch, long lastDecided, Predicate<Hash> isStored) {
    if (batch.decided().size() != 1) {
      return new IllegalArgumentException(
          "beginAnew needs exactly one decided block, not " + batch.decided().size());
    }
    long height = batch.decided().getFirst().height().value();
    return height <= lastDecided
        ? new IllegalArgumentException(
            "beginAnew needs a height above " + lastDecided + ", not " + height)
        : problemWith(batch, NONE, isStored);
  }

  /**
   * Validates a batch for appending. Returns the error, or null if the batch is valid. Heights up
   * to the last decided one are ignored: they are repeated after a restart.
   */
  public static @Nullable IllegalArgumentException problemWith(
      WriteBatch batch, long lastDecided, Predicate<Hash> isStored) {
    if (batch.decided().isEmpty()) {
      return null;
    }
    Set<Hash> inBatch = new HashSet<>();
    batch.blocks().forEach(block -> inBatch.add(block.leaf()));
    long last = lastDecided;
    for (WriteBatch.DecidedRecord record : batch.decided()) {
      long height = record.height().value();
      if (height <= lastDecided) {
        continue;
      }
      if (last != NONE && height != last + 1) {
        return new IllegalArgumentException(
            "decided heights must be consecutive, but " + height + " follows " + last);
      }
      if (!inBatch.contains(record.leaf()) && !isStored.test(record.leaf())) {
        return new IllegalArgumentException(
            "height " + height + " is decided, but no block " + record.leaf() + " is stored");
      }
      last = height;
    }
    return null;
  }
}
