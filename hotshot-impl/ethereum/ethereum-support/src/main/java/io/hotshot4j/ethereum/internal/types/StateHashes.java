package io.hotshot4j.ethereum.internal.types;

import io.hotshot4j.api.types.Hash;
import java.util.List;

/**
 * Computes the EIP-712 hashes of a {@code FinalizedState}, the Solidity struct that committee
 * members sign about a decided block. A state is given as its seven 32-byte ABI words.
 */
public final class StateHashes {
  private static final Hash TYPE =
      TypedData.text(
          "FinalizedState(uint64 epoch,uint64 height,bytes32 leaf,bytes32 blocks,"
              + "uint64 timestampMillis,uint64 nextEpoch,bytes32 nextCommittee)");

  private StateHashes() {}

  /**
   * Returns the EIP-712 digest that committee members sign for a {@code FinalizedState}, in the
   * network with this genesis hash.
   */
  public static Hash signingHash(Hash genesis, List<Hash> state) {
    return TypedData.signingHash(genesis, hash(state));
  }

  /** Returns the EIP-712 struct hash of a {@code FinalizedState}, which the light client stores. */
  public static Hash hash(List<Hash> state) {
    return TypedData.struct(TYPE, state);
  }
}
