package io.hotshot4j.state.internal.exec;

import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CanonicalReader;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.l1.L1Position;
import io.hotshot4j.state.internal.trie.Trie;
import java.util.Optional;

/** What the state records about L1: the position, and the messages that have failed. */
public final class L1Table {
  private L1Table() {}

  /** Returns the position that a state records. */
  public static Optional<L1Position> position(Trie state) {
    return state.get(Space.L1_POSITION.prefix()).map(L1Table::decode);
  }

  static Optional<L1Position> position(Overlay state) {
    return state.get(Space.L1_POSITION.prefix()).map(L1Table::decode);
  }

  private static L1Position decode(Bytes stored) {
    try {
      return L1Position.read(new CanonicalReader(stored));
    } catch (DecodeException e) {
      throw new IllegalStateException("the state has a malformed L1 position", e);
    }
  }

  static void advance(Overlay state, L1Position position) {
    state.set(Space.L1_POSITION.prefix(), Optional.of(position.encoded()));
  }

  static void addFailure(Overlay state, long index, BlockHeight height) {
    state.set(failureOf(index), Optional.of(Bytes.ofLong(height.value())));
  }

  static Optional<BlockHeight> failure(Overlay state, long index) {
    return state.get(failureOf(index)).map(height -> new BlockHeight(height.toLong()));
  }

  private static Bytes failureOf(long index) {
    return Space.L1_FAILURES.key(Bytes.ofLong(index));
  }
}
