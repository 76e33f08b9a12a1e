package io.hotshot4j.examples.evmnode.settlement;

import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.examples.ethereum.JsonRpcClient;
import io.hotshot4j.examples.l2adaptor.writer.LightClient;
import io.hotshot4j.examples.l2adaptor.writer.Settlement;
import io.hotshot4j.query.QueryException;
import io.hotshot4j.support.internal.ethereum.EthereumAddress;
import java.io.IOException;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.function.LongFunction;

/**
 * Reads the light client's newest state in L1's finalized block, and accepts it if this node has
 * decided the same blocks. A provider can therefore be wrong about L1's finality, but it cannot
 * make a block final that HotShot has not decided.
 */
final class SettledHeights implements Settlement.Reader {
  /**
   * What this node has decided at a height.
   *
   * @param blocks the root over the leaves below it
   */
  record Own(long timestampMillis, Hash blocks) {}

  private final EthereumAddress address;
  private final Hash genesis;
  private final LongFunction<Optional<Own>> chain;
  private final Consumer<BlockHeight> onSettled;

  /** {@code chain} returns empty for a height that this node has not reached. */
  SettledHeights(
      EthereumAddress address,
      Hash genesis,
      LongFunction<Optional<Own>> chain,
      Consumer<BlockHeight> onSettled) {
    this.address = address;
    this.genesis = genesis;
    this.chain = chain;
    this.onSettled = onSettled;
  }

  @Override
  public void read(JsonRpcClient provider, long known, LongConsumer found) throws IOException {
    LightClient lightClient = new LightClient(provider, address);
    lightClient.requireGenesis(genesis);
    Optional<LightClient.Newest> newer =
        lightClient.newest("finalized").filter(newest -> newest.height() > known);
    if (newer.isPresent()) {
      check(newer.get());
      onSettled.accept(new BlockHeight(newer.get().height()));
      found.accept(newer.get().height());
    }
  }

  private void check(LightClient.Newest state) throws IOException {
    Optional<Own> own;
    try {
      own = chain.apply(state.height());
    } catch (QueryException e) {
      // The query database may be behind the decided height.
      throw new IOException(
          "this node cannot check the state at height %d yet: %s"
              .formatted(state.height(), e.getMessage()),
          e);
    }
    if (own.isEmpty()) {
      throw new IOException(
          "the light client is at height %d, which this node has not reached; this ends when the node has caught up"
              .formatted(state.height()));
    }
    if (!own.get().equals(new Own(state.timestampMillis(), state.blocks()))) {
      throw new IOException(
          ("the light client %s has another chain than this node: at height %d it has root %s and"
                  + " time %d, but this node has root %s and time %d. Check --light-client and"
                  + " compare with another provider")
              .formatted(
                  address,
                  state.height(),
                  state.blocks(),
                  state.timestampMillis(),
                  own.get().blocks(),
                  own.get().timestampMillis()));
    }
  }
}
