package io.hotshot4j.settlement.internal.l1;

import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.ethereum.internal.http.Rpc;
import io.hotshot4j.ethereum.internal.l1.FinalityPoller;
import io.hotshot4j.ethereum.internal.l1.FinalizedValue;
import io.hotshot4j.ethereum.internal.l1.L1Fault;
import io.hotshot4j.ethereum.internal.types.EthereumAddress;
import io.hotshot4j.settlement.internal.signing.OwnChain;
import io.hotshot4j.support.internal.text.FailureText;
import java.io.IOException;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;
import java.util.function.LongConsumer;

/**
 * Reads the light client's newest state in L1's finalized block, and accepts it if this node has
 * decided the same blocks. A provider can therefore be wrong about L1's finality, but it cannot
 * make a block final that HotShot has not decided.
 */
public final class SettledHeights implements FinalityPoller.Reader {
  private final EthereumAddress address;
  private final Source source;
  private final FinalizedValue<LightClientContract.Newest> finalized = new FinalizedValue<>();
  private final Consumer<BlockHeight> onSettled;

  /** Gives access to the node's current chain, across restarts of its engine. */
  @FunctionalInterface
  public interface Source {
    /** Returns the node's chain, or throws if the node is not running. */
    OwnChain chain() throws IOException;

    /**
     * Returns the chain's height when the node resumed signing after a forced rejoin or a recovery;
     * see {@link ChainGuard#restoredHeight}.
     */
    default OptionalLong restoredHeight() {
      return OptionalLong.empty();
    }

    /**
     * Returns an object that compares light client states with {@link #chain} as it is now. By
     * default it remembers no conflict.
     */
    default Comparison comparison() throws IOException {
      return Comparison.of(chain(), new KnownLightClients(), 0);
    }
  }

  /** Creates a reader for the light client at an address. */
  public SettledHeights(EthereumAddress address, Source source, Consumer<BlockHeight> onSettled) {
    this.address = address;
    this.source = source;
    this.onSettled = onSettled;
  }

  @Override
  public void read(Rpc provider, long known, LongConsumer found) throws IOException {
    LightClientContract lightClient = new LightClientContract(provider, address);
    lightClient.requireGenesis(chain().genesis());
    Optional<LightClientContract.Newest> newer =
        finalized.read(provider, lightClient::newest).filter(newest -> newest.height() > known);
    if (newer.isPresent()) {
      source
          .comparison()
          .require(
              address,
              newer.get(),
              _ -> {
                throw new L1Fault(
                    L1Fault.Kind.NODE_BEHIND,
                    "this node cannot check the state at height %d yet: it lacks the root"
                        .formatted(newer.get().height()));
              });
      onSettled.accept(new BlockHeight(newer.get().height()));
      found.accept(newer.get().height());
    }
  }

  private OwnChain chain() throws L1Fault {
    try {
      return source.chain();
    } catch (IOException e) {
      throw new L1Fault(L1Fault.Kind.NODE_BEHIND, FailureText.text(e));
    }
  }
}
