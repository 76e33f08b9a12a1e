package io.hotshot4j.state.internal.exec;

import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CanonicalWriter;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.state.machine.Event;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Hashes what blocks tell callers and subscribers: events, and results of a declared type. From
 * state rules version 4 on, the state stores this hash for a block.
 */
public final class OutputHash {
  /** Null until a step has an output. */
  private @Nullable MessageDigest digest;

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
    int length = Long.BYTES + 3 * Integer.BYTES + result.length();
    for (Event event : events) {
      length += 2 * Integer.BYTES + event.type().length() + event.data().length();
    }
    CanonicalWriter out = new CanonicalWriter(length).i64(height.value()).i32(step);
    out.bytes(result).i32(events.size());
    for (Event event : events) {
      out.bytes(Bytes.ofUtf8(event.type())).bytes(event.data());
    }
    if (digest == null) {
      digest = sha256();
    }
    out.toBytes().updateDigest(digest);
  }

  /** Returns the hash, which is zero if no step has had an output. Call it only once. */
  public Hash finish() {
    return digest == null ? Hash.ZERO : Hash.of(digest.digest());
  }

  private static MessageDigest sha256() {
    try {
      return MessageDigest.getInstance("SHA-256");
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("every JVM must have SHA-256", e);
    }
  }
}
