package io.hotshot4j.settlement.internal.l1;

import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.support.internal.ethereum.EthereumAddress;
import io.hotshot4j.support.internal.http.JsonRpc;
import java.io.IOException;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongConsumer;
import java.util.function.LongFunction;
import java.util.function.LongSupplier;

/**
 * Reads the light client's newest state in L1's finalized block, and accepts it if this node has
 * decided the same blocks. A provider can therefore be wrong about L1's finality, but it cannot
 * make a block final that HotShot has not decided.
 */
public final class SettledHeights implements FinalityPoller.Reader {
  private final EthereumAddress address;
  private final Hash genesis;
  private final LongSupplier decidedHeight;
  private final LongFunction<Optional<Block>> blocks;
  private final Function<Block, Optional<Hash>> roots;
  private final Consumer<BlockHeight> onSettled;

  /**
   * Creates a reader.
   *
   * @param blocks gives the decided block at a height, or empty if it is pruned
   * @param roots gives a state's {@code blocks}, or empty if that is not known yet
   */
  public SettledHeights(
      EthereumAddress address,
      Hash genesis,
      LongSupplier decidedHeight,
      LongFunction<Optional<Block>> blocks,
      Function<Block, Optional<Hash>> roots,
      Consumer<BlockHeight> onSettled) {
    this.address = address;
    this.genesis = genesis;
    this.decidedHeight = decidedHeight;
    this.blocks = blocks;
    this.roots = roots;
    this.onSettled = onSettled;
  }

  @Override
  public void read(JsonRpc provider, long known, LongConsumer found) throws IOException {
    LightClientContract lightClient = new LightClientContract(provider, address);
    lightClient.requireGenesis(genesis);
    Optional<LightClientContract.Newest> newer =
        lightClient.newest("finalized").filter(newest -> newest.height() > known);
    if (newer.isPresent()) {
      check(newer.get());
      onSettled.accept(new BlockHeight(newer.get().height()));
      found.accept(newer.get().height());
    }
  }

  private void check(LightClientContract.Newest state) throws IOException {
    if (state.height() > decidedHeight.getAsLong()) {
      throw new IOException(
          "the light client is at height %d, which this node has not reached; this ends when the node has caught up"
              .formatted(state.height()));
    }
    Optional<Block> own = blocks.apply(state.height());
    if (own.isEmpty()) {
      return; // The block is decided and pruned, so there is nothing to compare.
    }
    long time = own.get().header().timestampMillis();
    Hash root =
        roots
            .apply(own.get())
            .orElseThrow(
                () ->
                    new IOException(
                        "this node cannot check the state at height %d yet: it lacks the root"
                            .formatted(state.height())));
    if (time != state.timestampMillis() || !root.equals(state.blocks())) {
      throw new IOException(
          ("the light client %s has another chain than this node: at height %d it has root %s and"
                  + " time %d, but this node has root %s and time %d. Check the light client's"
                  + " address and compare with another provider")
              .formatted(
                  address, state.height(), state.blocks(), state.timestampMillis(), root, time));
    }
  }
}
