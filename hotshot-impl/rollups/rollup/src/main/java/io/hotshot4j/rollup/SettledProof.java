package io.hotshot4j.rollup;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.settlement.types.FinalizedState;

/**
 * The arguments with which a contract verifies a key of the state through {@code StateProofs.sol}.
 * They stay valid until the light client has accepted 8,192 more states.
 *
 * @param state a state that the light client has accepted; its {@linkplain FinalizedState#words
 *     words} are the contract's argument
 * @param slot that state's index in the light client's ring buffer of states
 * @param proof the encoded {@link io.hotshot4j.light.StateProof} of the key in that state
 */
public record SettledProof(FinalizedState state, long slot, Bytes proof) {}
