package io.hotshot4j.examples.sequencer.node;

import io.hotshot4j.api.types.CanonicalWriter;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Hash;
import java.nio.ByteBuffer;

/**
 * Recognizes the genesis of a chain whose blocks are {@linkplain Execution executed}. Such a chain,
 * an EVM chain for example, has a chain ID derived from its initial state. Having an initial state
 * is not enough, because a chain that only orders transactions may have one too.
 */
public final class ExecutedChain {
  private static final String TAG = "hotshot4j/executed-chain";

  private ExecutedChain() {}

  /** Returns a copy of a genesis with this initial state and the chain ID that follows from it. */
  public static Genesis of(Genesis genesis, Hash initialState) {
    return genesis.withInitialState(initialState).withChainId(chainId(initialState));
  }

  /**
   * Returns whether this is the genesis of a chain that executes its blocks, such as an EVM chain.
   */
  public static boolean is(Genesis genesis) {
    return !genesis.initialState().equals(Hash.ZERO)
        && genesis.chainId() == chainId(genesis.initialState());
  }

  /**
   * Derives the chain ID from the initial state. It has 48 bits, so that JavaScript can represent
   * it exactly.
   */
  private static long chainId(Hash initialState) {
    Hash hash = CanonicalWriter.tagged(TAG, Hash.LENGTH).hash(initialState).sha256();
    return ByteBuffer.wrap(hash.toByteArray()).getLong() >>> 16;
  }

  /**
   * Throws unless the node and the genesis agree on whether blocks are executed. Also rejects an
   * executed chain with a data availability committee.
   *
   * @param executes whether the node has an {@link Execution}
   * @param source where the genesis is from
   */
  static void require(boolean executes, Genesis genesis, String source) {
    if (!executes && is(genesis)) {
      throw new SequencerException(
          source + " belongs to an EVM chain, which a sequencer cannot run: use evm-node");
    }
    if (executes && !is(genesis)) {
      throw new SequencerException(
          source
              + " does not belong to an EVM chain: use sequencer for that network, or create a"
              + " genesis with 'evm-node genesis' and keep its chainId and initialState");
    }
    if (executes && genesis.availability().isDispersed()) {
      throw new SequencerException(
          source
              + " has a DA committee, but every member of an EVM chain executes every block: remove"
              + " daCommittee from the genesis");
    }
  }
}
