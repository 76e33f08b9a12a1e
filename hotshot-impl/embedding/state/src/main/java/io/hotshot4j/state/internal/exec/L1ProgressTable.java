package io.hotshot4j.state.internal.exec;

import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CanonicalReader;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.l1.L1Batch;
import io.hotshot4j.l1.L1Position;
import io.hotshot4j.state.internal.trie.Trie;
import java.util.List;
import java.util.Optional;

/**
 * The state's records about L1: how far the chain has followed it, the messages that have failed,
 * and those that the operators have agreed to fail without executing them.
 */
public final class L1ProgressTable {
  private L1ProgressTable() {}

  /**
   * Returns how far the chain has followed L1 in this state; empty before the first batch of L1
   * messages.
   */
  public static Optional<L1Position> position(Trie state) {
    return state.get(KeySpace.L1_POSITION.prefix()).map(L1ProgressTable::decode);
  }

  static Optional<L1Position> position(WriteOverlay state) {
    return state.get(KeySpace.L1_POSITION.prefix()).map(L1ProgressTable::decode);
  }

  private static L1Position decode(Bytes stored) {
    try {
      return L1Position.read(new CanonicalReader(stored));
    } catch (DecodeException e) {
      throw new IllegalStateException("the state has a malformed L1 position", e);
    }
  }

  static void advance(WriteOverlay state, L1Position position) {
    state.set(KeySpace.L1_POSITION.prefix(), Optional.of(position.encoded()));
  }

  static void addFailure(WriteOverlay state, long index, BlockHeight height) {
    state.set(failureOf(index), Optional.of(Bytes.ofLong(height.value())));
  }

  static Optional<BlockHeight> failure(WriteOverlay state, long index) {
    return state.get(failureOf(index)).map(height -> new BlockHeight(height.toLong()));
  }

  /**
   * Returns the indexes of the undelivered L1 messages that a quorum of operators has agreed to
   * mark as failed without executing them.
   */
  public static List<Long> skips(Trie state) {
    return new WriteOverlay(state)
        .scan(KeySpace.L1_SKIPS.prefix(), Bytes.EMPTY)
        .map(entry -> entry.getKey().slice(1, Long.BYTES).toLong())
        .toList();
  }

  /**
   * Records that an L1 message must fail without being executed. Does nothing unless the index is
   * within the range of the next batch.
   */
  static void addSkip(WriteOverlay state, long index) {
    long next = position(state).map(L1Position::next).orElse(0L);
    if (index >= next && index - next < L1Batch.MAX_MESSAGES) {
      state.set(KeySpace.L1_SKIPS.key(Bytes.ofLong(index)), Optional.of(Bytes.EMPTY));
    }
  }

  /** Removes the record that an L1 message must fail, and returns whether there was one. */
  static boolean takeSkip(WriteOverlay state, long index) {
    Bytes key = KeySpace.L1_SKIPS.key(Bytes.ofLong(index));
    boolean isPresent = state.get(key).isPresent();
    if (isPresent) {
      state.set(key, Optional.empty());
    }
    return isPresent;
  }

  private static Bytes failureOf(long index) {
    return KeySpace.L1_FAILURES.key(Bytes.ofLong(index));
  }
}
