package io.hotshot4j.examples.evmnode.settlement;

import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CanonicalWriter;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.settlement.internal.l1.AcceptedState;
import io.hotshot4j.settlement.types.FinalizedState;
import io.hotshot4j.support.internal.ethereum.AbiWriter;
import java.io.IOException;
import java.util.Optional;

/**
 * What the {@code ExecutionBlocks} contract needs to prove a hash.
 *
 * @param state a state that the light client has accepted
 * @param slot its slot in the light client's history
 * @param block the HotShot block that commits to the execution block
 * @param path the encoded proof that the block is below the state; empty for the state's own block
 */
record ExecutionProof(FinalizedState state, long slot, Block block, Bytes path) {
  /** Proves a block against the light client's newest state. */
  static ExecutionProof fetch(NodeApi node, Block block, Optional<AcceptedState> accepted)
      throws IOException, DecodeException {
    long height = block.height().value();
    AcceptedState newest =
        accepted.orElseThrow(
            () ->
                new IOException(
                    "the light client has no state yet; start a node with --light-client and --sequencer-mnemonic"));
    if (newest.height() < height) {
      throw new IOException(
          ("the block is at HotShot height %d, but the light client has only height %d; try again"
                  + " after the next --batch-interval")
              .formatted(height, newest.height()));
    }
    FinalizedState state = newest.state(node.block(newest.height()));
    Bytes path = height == newest.height() ? Bytes.EMPTY : node.blockProof(height, newest.height());
    return new ExecutionProof(state, newest.slot(), block, path);
  }

  /** Returns the data of the call that proves a hash. */
  Bytes call(Hash blockHash) {
    AbiWriter arguments = new AbiWriter().word(blockHash);
    state.words().forEach(arguments::word);
    return arguments
        .number(slot)
        .bytes(block.leaf().write(new CanonicalWriter(128)).toBytes())
        .bytes(path)
        .bytes(block.header().write(new CanonicalWriter(256)).toBytes())
        .call("prove(bytes32," + AcceptedState.TYPE + ",uint256,bytes,bytes,bytes)");
  }
}
