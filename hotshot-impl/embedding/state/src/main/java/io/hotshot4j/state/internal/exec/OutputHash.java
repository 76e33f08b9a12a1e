package io.hotshot4j.state.internal.exec;

import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CanonicalWriter;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.state.machine.Event;
import java.util.List;

/**
 * Hashes what blocks tell callers and subscribers: events, and results of a declared type. From
 * state rules version 4 on, the state stores this hash for a block.
 */
public final class OutputHash {
  private Hash hash = Hash.ZERO;

  /**
   * Adds the outputs of a step, if it has any.
   *
   * @param step counts from 0: the first hook, each message from L1, each call, and the last hook
   * @param result the encoded result, or no bytes
   */
  public void add(BlockHeight height, int step, Bytes result, List<Event> events) {
    if (result.isEmpty() && events.isEmpty()) {
      return;
    }
    int length = Hash.LENGTH + Long.BYTES + 3 * Integer.BYTES + result.length();
    for (Event event : events) {
      length += 2 * Integer.BYTES + event.type().length() + event.data().length();
    }
    CanonicalWriter out = new CanonicalWriter(length).hash(hash).i64(height.value()).i32(step);
    out.bytes(result).i32(events.size());
    for (Event event : events) {
      out.bytes(Bytes.ofUtf8(event.type())).bytes(event.data());
    }
    hash = out.sha256();
  }

  /** Returns the hash, which is zero if no step has had an output. */
  public Hash value() {
    return hash;
  }
}
