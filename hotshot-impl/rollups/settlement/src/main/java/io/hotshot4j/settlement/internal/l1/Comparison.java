package io.hotshot4j.settlement.internal.l1;

import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.ethereum.internal.http.Rpc;
import io.hotshot4j.ethereum.internal.l1.L1Fault;
import io.hotshot4j.ethereum.internal.l1.L1Header;
import io.hotshot4j.ethereum.internal.types.EthereumAddress;
import io.hotshot4j.settlement.internal.l1.LightClientContract.Newest;
import io.hotshot4j.settlement.internal.signing.OwnChain;
import io.hotshot4j.support.internal.json.Json;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.LongFunction;

/**
 * Compares a light client's states with a chain. A state that is not in the chain causes an {@link
 * L1Fault}: {@code NODE_BEHIND} if later blocks may reach it, and otherwise {@code OTHER_HISTORY}.
 *
 * @param height the chain's height
 * @param blocks gives a block, unless it is pruned
 * @param roots gives the root that members sign for a block, if it is known
 */
public record Comparison(
    Hash genesis,
    long height,
    LongFunction<Optional<Block>> blocks,
    Function<Block, Optional<Hash>> roots,
    KnownLightClients known,
    long nowMillis) {

  /**
   * Decides whether a light client's state belongs to a block with the same height and time, when
   * this node does not know the root that members sign for that block.
   */
  @FunctionalInterface
  interface WithoutRoot {
    boolean matches(Block block) throws IOException;
  }

  /** Returns an instance that compares light client states with a node's decided chain. */
  public static Comparison of(OwnChain chain, KnownLightClients known, long nowMillis) {
    return new Comparison(
        chain.genesis(),
        chain.decidedHeight().getAsLong(),
        chain.allBlocks(),
        chain.roots(),
        known,
        nowMillis);
  }

  /**
   * Returns an instance that compares states with one undecided block, as if the chain ended there.
   * It does not record the conflicts that it finds.
   */
  Comparison upTo(Block undecided) {
    return new Comparison(
        genesis,
        undecided.height().value(),
        _ -> Optional.of(undecided),
        _ -> Optional.empty(),
        new KnownLightClients(),
        nowMillis);
  }

  /**
   * Throws unless the light client's state in L1's latest block is in this chain, so that a later
   * one may be posted. After a recorded conflict, the state must also match in an L1 block newer
   * than the conflict, or a lagging provider could hide it.
   */
  public void requireBeforePosting(LightClientContract contract, Newest state) throws IOException {
    require(contract, state);
    Optional<Long> since = known.conflictMillis(contract.address());
    if (since.isPresent()) {
      Rpc provider = contract.contract().provider();
      require(
          contract,
          contract.requireNewest(
              blockSince(provider, since.get(), "the light client showed another chain")));
      known.removeConflict(contract.address());
    }
  }

  /**
   * Returns the hex number of a provider's latest block, or throws unless that block is newer than
   * {@code millis}, the time of the {@code event}.
   */
  static String blockSince(Rpc provider, long millis, String event) throws IOException {
    L1Header head = L1Header.read(provider, "latest");
    if (head.timeSeconds() <= millis / 1000) {
      throw new IOException(
          ("%s has no L1 block from after %s, when %s; if this lasts, check that provider and"
                  + " this machine's clock")
              .formatted(provider.server(), Instant.ofEpochSecond(millis / 1000), event));
    }
    return Json.quantity(head.number());
  }

  /** Throws unless the chain has the contract's newest state. */
  void require(LightClientContract contract, Newest state) throws IOException {
    require(
        contract.address(),
        state,
        block ->
            block.header().stateCommitment().equals(state.blocks())
                || hasLeaf(contract, state, block));
  }

  void require(EthereumAddress address, Newest state, WithoutRoot withoutRoot) throws IOException {
    Optional<String> own =
        state.height() == 0 ? Optional.empty() : contradiction(address, state, withoutRoot);
    if (own.isPresent()) {
      known.addConflict(address, state, nowMillis);
      throw new L1Fault(
          L1Fault.Kind.OTHER_HISTORY,
          ("the light client %s has another chain than this node: at height %d it has root %s and"
                  + " time %d, but this node has %s. Check the light client's address and compare with"
                  + " another provider")
              .formatted(
                  address, state.height(), state.blocks(), state.timestampMillis(), own.get()));
    }
    if (state.height() > height) {
      throw new L1Fault(
          L1Fault.Kind.NODE_BEHIND,
          "the light client is at height %d, which this node has not reached; this ends when the node has caught up"
              .formatted(state.height()));
    }
  }

  /**
   * Returns a description of this node's block that contradicts the state, or empty if none does.
   * Timestamps never decrease along a chain, so even a block at another height can rule a state
   * out.
   */
  private Optional<String> contradiction(
      EthereumAddress address, Newest state, WithoutRoot withoutRoot) throws IOException {
    long time = state.timestampMillis();
    if (state.height() > height) {
      return block(height).filter(it -> height > 0 && timeOf(it) > time).map(Comparison::text);
    }
    Optional<Block> own = block(state.height());
    if (own.isEmpty()) {
      Optional<Block> oldest = oldestAbove(state.height());
      // Read it again: a remote source may only have failed.
      own = block(state.height());
      if (own.isEmpty()) {
        return known.isConflict(address, state)
            ? Optional.of("pruned another block")
            : oldest.filter(it -> timeOf(it) < time).map(Comparison::text);
      }
    }
    Optional<Hash> root = roots.apply(own.get());
    if (timeOf(own.get()) == time
        && (root.isPresent()
            ? root.get().equals(state.blocks())
            : withoutRoot.matches(own.get()))) {
      return Optional.empty();
    }
    return Optional.of(
        root.map(it -> "root " + it).orElse("another block") + " and time " + timeOf(own.get()));
  }

  private Optional<Block> oldestAbove(long pruned) {
    Optional<Block> oldest = Optional.empty();
    long low = pruned + 1;
    long high = height;
    while (low <= high) {
      long middle = (low + high) >>> 1;
      Optional<Block> found = block(middle);
      if (found.isPresent()) {
        oldest = found;
        high = middle - 1;
      } else {
        low = middle + 1;
      }
    }
    return oldest;
  }

  private Optional<Block> block(long at) {
    try {
      return blocks.apply(at);
    } catch (UncheckedIOException _) {
      return Optional.empty(); // A damaged block must not stop settlement for good.
    }
  }

  private boolean hasLeaf(LightClientContract contract, Newest state, Block block)
      throws IOException {
    Rpc provider = contract.contract().provider();
    AcceptedState accepted =
        AcceptedState.read(provider, contract.address(), genesis, provider.head())
            .filter(it -> it.newest().equals(state))
            .orElseThrow(
                () -> new IOException("the light client's state changed while it was read"));
    return accepted.formOf(block).isPresent();
  }

  private static long timeOf(Block block) {
    return block.header().timestampMillis();
  }

  private static String text(Block block) {
    return "time " + timeOf(block) + " at height " + block.height();
  }
}
