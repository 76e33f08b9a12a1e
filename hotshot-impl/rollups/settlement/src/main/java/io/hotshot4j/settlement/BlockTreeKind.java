package io.hotshot4j.settlement;

import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.ethereum.internal.l1.BatchWriter;
import io.hotshot4j.ethereum.internal.l1.Destination;
import io.hotshot4j.ethereum.internal.l1.L1Client;
import io.hotshot4j.ethereum.internal.l1.MessageQueue;
import io.hotshot4j.ethereum.internal.types.EthereumAddress;
import io.hotshot4j.l1.L1Bridge;
import io.hotshot4j.settlement.internal.l1.ChainKind;
import io.hotshot4j.settlement.internal.l1.Confirmations;
import io.hotshot4j.settlement.internal.l1.StateDemand;
import io.hotshot4j.settlement.internal.l1.StateUpdates;
import io.hotshot4j.settlement.internal.signing.OwnChain;
import java.io.IOException;
import java.util.Optional;
import java.util.function.Function;

/**
 * The {@link ChainKind} of a sequencer network or an EVM chain, whose L1 contracts verify Merkle
 * proofs in the tree of all its blocks.
 */
final class BlockTreeKind implements ChainKind {
  private final Settlement settlement;
  private final L1Client l1;
  private final EthereumAddress inbox;
  private final StateDemand demand = new StateDemand(StateDemand::isIdleEvm);
  private long first = Long.MAX_VALUE;

  BlockTreeKind(Settlement settlement, L1Client l1, EthereumAddress inbox) {
    this.settlement = settlement;
    this.l1 = l1;
    this.inbox = inbox;
  }

  @Override
  public Optional<String> objectionTo(L1Bridge bridge, Optional<Epoch> trusted) {
    return settlement.objectionToBridge(bridge, trusted);
  }

  @Override
  public BatchWriter writer(
      Hash genesis, StateUpdates updates, Function<Destination, BatchWriter> create) {
    return create
        .apply(updates)
        .confirming(new Confirmations(inbox, genesis, settlement.blocks(), l1.scheduler()));
  }

  @Override
  public boolean isOpen() throws IOException {
    return new MessageQueue(l1, inbox).next() > 0;
  }

  /**
   * Returns the progress of withdrawals as block heights, given the light client's height. Any
   * transaction may be a withdrawal, which becomes claimable once a state at or above its height is
   * posted to L1.
   */
  @Override
  public Withdrawals withdrawals(long posted) throws IOException {
    OwnChain chain = settlement.exchange().requireRunning().chain();
    long last = demand.lastActivity(chain);
    // The first answer is only the height at which this node began to look.
    first = Math.min(first, last);
    // Count the block only if this node has its payload. A skipped or pruned block may be idle, and
    // then no payer would post it.
    boolean isKnown = last > first && chain.payloads().apply(last).isPresent();
    return new Withdrawals(isKnown ? last : 0, posted);
  }
}
