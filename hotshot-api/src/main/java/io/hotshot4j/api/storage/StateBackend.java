package io.hotshot4j.api.storage;

import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Hash;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Stores the state of a replicated state machine, as numbered records and one head. The head holds
 * the height and the commitment, and refers to the records. All contents are opaque.
 *
 * <p>One thread at a time calls {@link #head} and {@link #write}. Any thread may {@link #read},
 * concurrently with a write, and sees all writes that have returned. Calls may block. After an
 * {@link IOException}, a running node reads the head and repeats the call until it succeeds. An
 * unchecked exception stops a node that applies a block.
 */
public interface StateBackend extends AutoCloseable {
  /** The maximum size of a record: 2 MiB. */
  int MAX_RECORD_BYTES = 2 << 20;

  /**
   * Returns the head (the opaque root record, with the state's height and commitment) of the last
   * write, or empty if there was none. The node calls this before any other method.
   */
  Optional<Bytes> head() throws IOException;

  /** Returns those of the records that exist, by id. There are 1 to 32 ids. */
  Map<Long, Bytes> read(List<Long> ids) throws IOException;

  /**
   * Applies an update atomically: removes records, then adds records, and replaces the head (the
   * state's root record). A crash may lose the latest updates, because the node applies their
   * blocks again, but never part of an update. An update that expects another head changes nothing,
   * and the backend remains usable.
   *
   * @throws IOException if it fails, or if the stored head is not the expected one
   */
  void write(Update update) throws IOException;

  /**
   * Like {@link #write}, but syncs the update if it can. A node without snapshots calls this
   * instead, and prunes its log only up to the last update for which it has returned true.
   *
   * @return whether this update and all earlier ones survive a power failure; by default false
   * @throws IOException as {@link #write} does
   */
  default boolean writeDurably(Update update) throws IOException {
    write(update);
    return false;
  }

  /**
   * Releases what the backend has opened. A backend that is opened afterwards sees every write that
   * has returned.
   */
  @Override
  default void close() {}

  /**
   * One atomic change, which may cover many blocks.
   *
   * @param expected the current head (the state's root record). Any other means that a second node
   *     writes to this backend, or that it has lost updates
   * @param head the new head, of at most 1 KiB, which differs from all earlier ones
   * @param height the height in that head, for display to operators
   * @param commitment the commitment in that head, for display to operators
   * @param removed the ranges of ids to remove, which may be very large and may overlap or be
   *     unused
   * @param added the records to add, possibly empty, by id. The ids are unused after the removal
   *     and may be negative
   */
  record Update(
      Optional<Bytes> expected,
      Bytes head,
      BlockHeight height,
      Hash commitment,
      List<Range> removed,
      Map<Long, Bytes> added) {}

  /** The ids from {@code first} to {@code last}, both included. */
  record Range(long first, long last) {}
}
