package io.hotshot4j.state.typed;

import io.hotshot4j.state.machine.Event;
import io.hotshot4j.state.machine.Store;
import java.util.Optional;

/**
 * Emits and decodes events that are Java records. An event's type is the record's simple name, and
 * its data is the record's JSON.
 */
public final class Events {
  private Events() {}

  /** {@linkplain Store#emit Emits} a record that {@link Codec} supports. */
  public static void emit(Store state, Record event) {
    @SuppressWarnings("unchecked") // It encodes only this record.
    Codec<Record> codec = (Codec<Record>) Codec.of(event.getClass());
    state.emit(event.getClass().getSimpleName(), codec.encode(event));
  }

  /**
   * Returns an event's record, or empty if it has another type.
   *
   * @throws IllegalArgumentException if the data does not fit the record
   */
  public static <E extends Record> Optional<E> decode(Class<E> type, Event event) {
    return Optional.of(event)
        .filter(it -> it.type().equals(type.getSimpleName()))
        .map(it -> Codec.of(type).decode(it.data()));
  }
}
