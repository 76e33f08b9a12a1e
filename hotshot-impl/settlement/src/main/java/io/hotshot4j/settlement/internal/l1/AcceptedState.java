package io.hotshot4j.settlement.internal.l1;

import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.settlement.types.FinalizedState;
import io.hotshot4j.support.internal.ethereum.EthereumAddress;
import io.hotshot4j.support.internal.http.Rpc;
import java.io.IOException;
import java.util.Optional;

/** A light client's newest state, as the proofs for other contracts need it. */
public final class AcceptedState {
  private static final long HISTORY = 8192;

  private final LightClientContract.Newest newest;
  private final Hash committee;
  private final long slot;

  private AcceptedState(LightClientContract.Newest newest, Hash committee, long slot) {
    this.newest = newest;
    this.committee = committee;
    this.slot = slot;
  }

  /** Reads the state in an L1 block, if the light client of this network has one. */
  public static Optional<AcceptedState> read(
      Rpc provider, EthereumAddress address, Hash genesis, String block) throws IOException {
    LightClientContract lightClient = new LightClientContract(provider, address);
    lightClient.requireGenesis(genesis);
    Optional<LightClientContract.Newest> newest =
        lightClient.newest(block).filter(it -> it.height() > 0);
    if (newest.isEmpty()) {
      return Optional.empty();
    }
    // The contract has no function for the slot, and hosted providers limit searches for events,
    // so this reads the count of states from the first 8 bytes of the contract's storage.
    long count =
        provider
            .call("eth_getStorageAt", address.toString(), "0x0", block)
            .quantity()
            .shiftRight(3 * Long.SIZE)
            .longValue();
    return Optional.of(
        new AcceptedState(
            newest.get(), lightClient.committee(block), Math.floorMod(count - 1, HISTORY)));
  }

  /** Returns the height of the state's block. */
  public long height() {
    return newest.height();
  }

  /** Returns the state's slot in the light client's history. */
  public long slot() {
    return slot;
  }

  /** Returns the slot of the state that the light client accepted so many states earlier. */
  public long slotBefore(int states) {
    return Math.floorMod(slot - states, HISTORY);
  }

  /** Puts the state together from its block, because the members that signed it may be gone. */
  public FinalizedState state(Block block) {
    return new FinalizedState(
        block.leaf().epoch().value(),
        newest.height(),
        block.commitment(),
        newest.blocks(),
        newest.timestampMillis(),
        newest.epoch(),
        committee);
  }
}
