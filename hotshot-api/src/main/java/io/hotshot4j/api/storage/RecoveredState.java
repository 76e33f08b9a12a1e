package io.hotshot4j.api.storage;

import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Bytes;
import java.util.List;
import java.util.Optional;

/**
 * The contents of a storage when it is opened.
 *
 * @param safetyRecord the last durable record of what the node has signed; empty in a new storage
 * @param undecided the block records that are neither decided nor pruned, in view order
 * @param lastDecided the highest decided height; empty if nothing is decided
 * @param notes messages for the operator about any repairs made during recovery
 */
public record RecoveredState(
    Optional<Bytes> safetyRecord,
    List<Bytes> undecided,
    Optional<BlockHeight> lastDecided,
    List<String> notes) {
  /** Creates a state with copies of the lists. */
  public RecoveredState {
    undecided = List.copyOf(undecided);
    notes = List.copyOf(notes);
  }

  /** Returns the state of a storage that has never been written to. */
  public static RecoveredState empty() {
    return new RecoveredState(Optional.empty(), List.of(), Optional.empty(), List.of());
  }
}
