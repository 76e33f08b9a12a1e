package io.hotshot4j.storage.internal;

import java.util.function.BooleanSupplier;

/** Runs a storage's writes, either on a dedicated thread or as scheduled by a simulation. */
public interface WriteExecutor {
  /**
   * Starts running rounds of writes. Called once.
   *
   * @param round writes all queued operations and returns false if it was the last round; never run
   *     concurrently. A round without operations checks that the files still exist
   */
  void start(BooleanSupplier round);

  /** Requests a round, because operations are queued or the storage is closing. Thread-safe. */
  void wake();

  /**
   * Waits for the last round to finish, with a timeout in case the disk hangs. Returns at once if
   * called from within a round.
   */
  void awaitEnd();
}
