package io.hotshot4j.settlement.internal.l1;

import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.ethereum.internal.l1.BatchWriter;
import io.hotshot4j.ethereum.internal.l1.Destination;
import io.hotshot4j.l1.L1Bridge;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Function;

/**
 * The parts of the extension {@code Ethereum} that differ between a state machine and a chain whose
 * contracts verify a Merkle tree of blocks, for one inbox or bridge contract.
 */
public interface ChainKind {
  /**
   * The progress of withdrawals, as a count or a block height, depending on the kind of chain.
   *
   * @param made what this node has decided
   * @param confirmed what can be claimed on L1
   */
  record Withdrawals(long made, long confirmed) {}

  /**
   * Returns why a member must not sign the first batch of messages from a bridge contract, or a
   * deposit; empty if it may. May send requests to L1.
   */
  Optional<String> objectionTo(L1Bridge bridge, Optional<Epoch> trusted);

  /**
   * Checks the bridge contract when the node starts, and throws if L1 shows that this node can
   * never use it. Waits a few seconds at most.
   *
   * @param isFollowed whether the chain reads the contract already
   */
  default void checkAtStart(Duration limit, boolean isFollowed) {}

  /** Returns what follows the exit from a halted chain, if this kind of bridge can have one. */
  default Optional<ExitWatch> exit() {
    return Optional.empty();
  }

  /**
   * Returns a writer that posts {@code updates} to the light client, and then proves the posted
   * states to the inbox or bridge with its function {@code confirm}.
   */
  BatchWriter writer(Hash genesis, StateUpdates updates, Function<Destination, BatchWriter> create);

  /**
   * Updates what this node knows of the bridge. Called every few seconds while the chain reads that
   * contract. On an idle chain, it sends no request.
   */
  default void poll() throws IOException, InterruptedException {}

  /** Reads whether the bridge has ever accepted deposits. */
  boolean isOpen() throws IOException;

  /** Reads the progress of withdrawals, given the light client's height. */
  Withdrawals withdrawals(long posted) throws IOException, InterruptedException;
}
