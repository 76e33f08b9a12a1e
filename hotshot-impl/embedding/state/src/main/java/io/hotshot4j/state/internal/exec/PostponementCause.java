package io.hotshot4j.state.internal.exec;

import io.hotshot4j.api.types.Bytes;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Everything that a request has read before the machine postponed all its calls. The machine is
 * deterministic, so it would postpone them again in any state with the same values.
 */
public final class PostponementCause {
  static final int MAX_READS = 16;
  private static final int MAX_BYTES = 2048;
  private static final int READ_OVERHEAD = 128;

  private record Read(Bytes key, Optional<Bytes> value) {}

  private final ExecutionVersions regime;
  private final List<Read> reads;
  private final int bytes;

  private PostponementCause(ExecutionVersions regime, List<Read> reads, int bytes) {
    this.regime = regime;
    this.reads = reads;
    this.bytes = bytes;
  }

  /**
   * Returns the values of these keys, unless they are too large to keep.
   *
   * @param state as it was before the request
   */
  static Optional<PostponementCause> of(
      List<Bytes> keys, WriteOverlay state, ExecutionVersions regime) {
    List<Read> reads = new ArrayList<>();
    long bytes = 0;
    for (Bytes key : keys.stream().distinct().toList()) {
      Optional<Bytes> value = state.get(key);
      bytes += key.length() + (long) value.orElse(Bytes.EMPTY).length();
      if (bytes > MAX_BYTES) {
        return Optional.empty();
      }
      reads.add(new Read(key, value));
    }
    return Optional.of(new PostponementCause(regime, reads, (int) bytes));
  }

  boolean holdsIn(WriteOverlay state, ExecutionVersions inForce) {
    return regime.equals(inForce)
        && reads.stream().allMatch(each -> state.get(each.key()).equals(each.value()));
  }

  /** Returns an estimate of the heap that this takes, in bytes. */
  public int weight() {
    return bytes + READ_OVERHEAD * (reads.size() + 1);
  }
}
