package io.hotshot4j.settlement.internal.l1;

import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CanonicalWriter;
import io.hotshot4j.ethereum.internal.types.AbiWriter;
import io.hotshot4j.settlement.types.FinalizedState;

/**
 * The proof for contracts that a block is at or below a state of the light client.
 *
 * @param state a state that the light client has accepted; see {@link AcceptedState}
 * @param slot its index in the light client's ring buffer of states
 * @param path the encoded {@code BlockProof} of the block; empty for the state's own block
 */
public record SettledBlock(FinalizedState state, long slot, Block block, Bytes path) {
  /** The Solidity ABI type of this proof, for function signatures. */
  static final String TYPE = "(" + LightClientContract.STATE + ",uint256,bytes,bytes,bytes)";

  /** Appends this proof's fields to a contract call's arguments, and returns {@code arguments}. */
  public AbiWriter write(AbiWriter arguments) {
    state.words().forEach(arguments::word);
    return arguments
        .number(slot)
        .bytes(block.leaf().write(new CanonicalWriter(128)).toBytes())
        .bytes(path)
        .bytes(block.header().write(new CanonicalWriter(256)).toBytes());
  }
}
