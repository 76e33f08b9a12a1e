package io.hotshot4j.state.internal.exec;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CanonicalWriter;
import io.hotshot4j.light.StateProof;
import io.hotshot4j.state.internal.trie.Trie;

/** Proves the application's keys, and those that a bridge reads. */
public final class StateKeyProofFactory {
  private StateKeyProofFactory() {}

  /** Returns the proof of a key's value or absence. */
  public static StateProof of(Trie state, Bytes key) {
    return ofWhole(state, KeySpace.APPLICATION.key(key));
  }

  /**
   * Returns the encoded Merkle proof of the state's record of how far the chain has followed L1.
   */
  public static Bytes position(Trie state) {
    return ofWhole(state, KeySpace.L1_POSITION.prefix()).write(new CanonicalWriter(1024)).toBytes();
  }

  /**
   * Returns the encoded Merkle proof of the state's record of the L1 bridge's balance and
   * withdrawals.
   */
  public static Bytes account(Trie state) {
    return ofWhole(state, KeySpace.ACCOUNT.prefix()).write(new CanonicalWriter(1024)).toBytes();
  }

  private static StateProof ofWhole(Trie state, Bytes key) {
    return new StateProof(state.size(), state.path(key), state.path(KeySpace.REGIME.prefix()));
  }
}
