package io.hotshot4j.settlement.internal.l1;

import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.ethereum.internal.http.Rpc;
import io.hotshot4j.ethereum.internal.l1.Contract;
import io.hotshot4j.ethereum.internal.types.AbiWriter;
import io.hotshot4j.ethereum.internal.types.EthereumAddress;
import io.hotshot4j.settlement.internal.signing.OwnTree;
import io.hotshot4j.settlement.types.FinalizedState;
import io.hotshot4j.support.internal.json.Json;
import java.io.IOException;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * The newest state that the light client contract has accepted, with the data that proofs for other
 * contracts need.
 *
 * @param l1Block the L1 block in which it was read
 * @param slot its index in the contract's ring buffer of accepted states
 */
public record AcceptedState(
    Contract contract,
    String l1Block,
    LightClientContract.Newest newest,
    Hash committee,
    long slot) {
  private static final long HISTORY = 8192;

  /**
   * Reads the light client's newest state as of an L1 block; empty if it has none. Throws if the
   * contract belongs to another genesis.
   */
  public static Optional<AcceptedState> read(
      Rpc provider, EthereumAddress address, Hash genesis, long l1Block) throws IOException {
    String block = Json.quantity(l1Block);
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
    long slot = Math.floorMod(count - 1, HISTORY);
    Hash committee = lightClient.committee(block);
    return newest.map(it -> new AcceptedState(lightClient.contract(), block, it, committee, slot));
  }

  /** Returns the height of the state's block. */
  public long height() {
    return newest.height();
  }

  /**
   * Returns a state's index in the light client's ring buffer, if it is the newest state or one of
   * the {@code earlier} states before that.
   */
  OptionalLong slotOf(FinalizedState state, int earlier) throws IOException {
    String function = "isFinalized(" + LightClientContract.STATE + ",uint256)";
    for (int back = 0; back <= earlier; back++) {
      long candidate = Math.floorMod(slot - back, HISTORY);
      AbiWriter arguments = new AbiWriter();
      state.words().forEach(arguments::word);
      if (Contract.number(contract.read(l1Block, function, arguments.number(candidate), 1), 0)
          != 0) {
        return OptionalLong.of(candidate);
      }
    }
    return OptionalLong.empty();
  }

  /**
   * Returns the block if this state commits to it, or its empty replacement if the state commits to
   * that (see {@link OwnTree#forms}); otherwise empty.
   */
  Optional<Block> formOf(Block block) throws IOException {
    for (Block form : OwnTree.forms(block)) {
      if (slotOf(state(form), 0).isPresent()) {
        return Optional.of(form);
      }
    }
    return Optional.empty();
  }

  /**
   * Rebuilds the full state from its block and the contract's values, because the members that
   * signed it may no longer be reachable.
   */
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
