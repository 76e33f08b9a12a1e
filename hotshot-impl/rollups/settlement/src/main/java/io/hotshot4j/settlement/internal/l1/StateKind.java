package io.hotshot4j.settlement.internal.l1;

import io.hotshot4j.api.HotShotException;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.ethereum.internal.l1.BatchWriter;
import io.hotshot4j.ethereum.internal.l1.Destination;
import io.hotshot4j.ethereum.internal.l1.L1Client;
import io.hotshot4j.ethereum.internal.types.EthereumAddress;
import io.hotshot4j.l1.L1Bridge;
import io.hotshot4j.l1.internal.BridgeAccess;
import io.hotshot4j.node.members.Members;
import io.hotshot4j.support.internal.text.FailureText;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;

/** The {@link ChainKind} of a state machine, whose bridge checks state proofs. Thread-safe. */
public final class StateKind implements ChainKind {
  private static final Duration TIMEOUT = Duration.ofSeconds(5);

  private final StateBridgeContract contract;
  private final L1Client l1;
  private final BridgeAccess node;
  private final Members members;
  private final ExitWatch exit;
  private volatile long confirmed = -1;

  /** Creates an instance for one node and its bridge. */
  public StateKind(
      L1Client l1, EthereumAddress bridge, BridgeAccess node, Members members, BalanceTable table) {
    this.contract = new StateBridgeContract(l1, bridge);
    this.exit = new ExitWatch(contract, l1, table);
    this.l1 = l1;
    this.node = node;
    this.members = members;
  }

  @Override
  public Optional<String> objectionTo(L1Bridge bridge, Optional<Epoch> trusted) {
    try {
      Optional<String> objection =
          BridgeCheck.objection(contract.terms().code(), members, bridge, trusted)
              .or(exit::objectionToTable);
      if (objection.isEmpty() && !bridge.isActive() && contract.isOpen()) {
        return Optional.of(
            ("a chain has opened the bridge %s, but this node has seen no batch; unless it is"
                    + " catching up, the chain was started again from its genesis. Create a new"
                    + " genesis and a new bridge")
                .formatted(contract.address()));
      }
      return objection;
    } catch (IOException e) {
      return Optional.of(FailureText.text(e));
    }
  }

  @Override
  public void checkAtStart(Duration limit, boolean isFollowed) {
    try {
      // A stored reading shows the table, so a restart then need not wait for a provider.
      if (exit.status().isEmpty()) {
        l1.within(limit, _ -> contract.terms());
      }
    } catch (StateBridgeContract.NotGenuineException e) {
      // Once the chain follows the bridge, a provider that contradicts it must not stop a start.
      if (!isFollowed) {
        throw new HotShotException(String.valueOf(e.getMessage()), e);
      }
    } catch (IOException _) {
      // The bridge is checked when a provider answers.
    }
    // No provider can cause this, because the bridge's address proves its table.
    Optional<String> objection = exit.objectionToTable();
    if (objection.isPresent()) {
      throw new HotShotException(objection.get());
    }
  }

  @Override
  public Optional<ExitWatch> exit() {
    return Optional.of(exit);
  }

  @Override
  public BatchWriter writer(
      Hash genesis, StateUpdates updates, Function<Destination, BatchWriter> create) {
    StateBridgeCalls calls = new StateBridgeCalls(contract, node, updates);
    return create.apply(calls).confirming(calls);
  }

  @Override
  public void poll() throws IOException, InterruptedException {
    if (made() > confirmed) {
      confirmed = contract.withdrawals();
    }
  }

  @Override
  public boolean isOpen() throws IOException {
    return contract.isOpen();
  }

  @Override
  public Withdrawals withdrawals(long posted) throws IOException, InterruptedException {
    confirmed = contract.withdrawals(); // Always read it: a reorganization can lower it.
    return new Withdrawals(made(), confirmed);
  }

  private long made() throws IOException, InterruptedException {
    try {
      return l1.scheduler().await(node.withdrawals(), TIMEOUT);
    } catch (ExecutionException | TimeoutException e) {
      throw new IOException("this node cannot count its withdrawals: " + FailureText.text(e), e);
    }
  }

  /** Returns the number of withdrawals that the bridge had confirmed at the last poll, or -1. */
  public long confirmed() {
    return confirmed;
  }

  /** Returns the reader of the bridge contract. */
  public StateBridgeContract contract() {
    return contract;
  }
}
