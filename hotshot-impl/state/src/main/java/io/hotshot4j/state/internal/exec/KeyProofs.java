package io.hotshot4j.state.internal.exec;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.light.StateProof;
import io.hotshot4j.state.internal.trie.Trie;

/** Proves the application's keys. */
public final class KeyProofs {
  private KeyProofs() {}

  /** Returns the proof of a key's value or absence. */
  public static StateProof of(Trie state, Bytes key) {
    return new StateProof(
        state.size(), state.path(Space.APPLICATION.key(key)), state.path(Space.REGIME.prefix()));
  }
}
