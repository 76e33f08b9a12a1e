package io.hotshot4j.settlement.internal.signing;

import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.EpochHistory;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Payload;
import io.hotshot4j.ethereum.internal.types.EthereumCommittee;
import io.hotshot4j.light.BlockTree;
import io.hotshot4j.settlement.types.FinalizedState;
import java.io.IOException;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.LongFunction;
import java.util.function.LongSupplier;

/**
 * The chain as this node knows it. Each function returns empty for what is not known yet.
 *
 * @param blocks gives the block at a height, if it is final and durable on this node
 * @param committees gives an epoch's committee as Ethereum addresses and stakes
 * @param roots gives {@link FinalizedState#blocks} for a final block
 * @param payloads gives the payload of the block at a height
 * @param tree the Merkle tree of blocks to sign, if the network has a data availability committee
 */
public record OwnChain(
    EpochHistory epochs,
    LongSupplier decidedHeight,
    LongFunction<Optional<Block>> blocks,
    Function<Epoch, Optional<EthereumCommittee>> committees,
    Function<Block, Optional<Hash>> roots,
    LongFunction<Optional<Payload>> payloads,
    Optional<OwnTree> tree) {

  /**
   * Creates a chain without an {@link OwnTree}, for a network without a data availability
   * committee.
   */
  public OwnChain(
      EpochHistory epochs,
      LongSupplier decidedHeight,
      LongFunction<Optional<Block>> blocks,
      Function<Epoch, Optional<EthereumCommittee>> committees,
      Function<Block, Optional<Hash>> roots,
      LongFunction<Optional<Payload>> payloads) {
    this(epochs, decidedHeight, blocks, committees, roots, payloads, Optional.empty());
  }

  /**
   * Returns a copy that takes the roots to sign from a Merkle tree of blocks. Blocks below the
   * tree's first height count as pruned.
   */
  public OwnChain with(OwnTree own) {
    return new OwnChain(
        epochs,
        decidedHeight,
        height -> own.covers(height) ? own.log.block(height) : Optional.empty(),
        committees,
        block -> own.below(block.height().value()).map(BlockTree::root),
        payloads,
        Optional.of(own));
  }

  /**
   * Like {@link #blocks}, but also gives the blocks below the first height of the {@link #tree}.
   */
  public LongFunction<Optional<Block>> allBlocks() {
    return tree.isPresent() ? tree.get().log::block : blocks;
  }

  /** Returns the hash of the genesis. */
  public Hash genesis() {
    return epochs.latest().genesis().hash();
  }

  /** Returns an epoch's committee, or throws if its Ethereum addresses are not known. */
  public EthereumCommittee committee(Epoch epoch) throws IOException {
    return committees
        .apply(epoch)
        .orElseThrow(() ->
            new IOException(
                "this node does not know the Ethereum addresses of the members of epoch " + epoch));
  }

  /** Returns the state that members sign for a decided block. */
  public Optional<FinalizedState> stateAt(Block block) {
    return tree.map(it -> it.settled(block)).orElse(Optional.of(block)).flatMap(this::stateOf);
  }

  private Optional<FinalizedState> stateOf(Block block) {
    return committees
        .apply(FinalizedState.epochAfter(block))
        .flatMap(
            next -> roots.apply(block).map(root -> FinalizedState.at(block, root, next.hash())));
  }
}
