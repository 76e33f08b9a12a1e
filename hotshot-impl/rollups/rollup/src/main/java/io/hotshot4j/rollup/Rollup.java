package io.hotshot4j.rollup;

import io.hotshot4j.api.HotShotException;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CanonicalWriter;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Membership;
import io.hotshot4j.crypto.KeyPair;
import io.hotshot4j.ethereum.L1Connection;
import io.hotshot4j.ethereum.internal.types.EthereumAddress;
import io.hotshot4j.l1.Claim;
import io.hotshot4j.l1.internal.BridgeAccess;
import io.hotshot4j.light.CertifiedStateProof;
import io.hotshot4j.node.members.Members;
import io.hotshot4j.node.members.Roster;
import io.hotshot4j.node.members.Seat;
import io.hotshot4j.settlement.Ethereum;
import io.hotshot4j.settlement.EthereumStatus;
import io.hotshot4j.settlement.Settlement;
import io.hotshot4j.settlement.internal.l1.AcceptedState;
import io.hotshot4j.settlement.internal.l1.BalanceTable;
import io.hotshot4j.settlement.internal.l1.StateKind;
import io.hotshot4j.state.Consistency;
import io.hotshot4j.state.ReplicatedState;
import io.hotshot4j.state.StateBuilder;
import io.hotshot4j.state.StateRules;
import io.hotshot4j.state.machine.StateMachine;
import io.hotshot4j.state.request.RequestException;
import io.hotshot4j.state.typed.Account;
import io.hotshot4j.state.typed.Counters;
import io.hotshot4j.support.internal.genesis.GenesisL1;
import io.hotshot4j.support.internal.genesis.RandomChainId;
import io.hotshot4j.support.internal.time.Scheduler;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.AtomicLong;

/**
 * One node of a state machine that runs as a rollup on Ethereum (L1). It delivers the deposits of a
 * bridge to {@code StateMachine.onL1Message}, signs states for the bridge's light client, and
 * builds the claims with which an {@link L1Wallet} collects withdrawals. A node with a {@linkplain
 * Builder#payer paying account} also posts those states. Thread-safe.
 *
 * <p>If the bridge has an exit and has been unconfirmed for half of its delay, the node refuses
 * calls with {@code UNAVAILABLE} until that changes, because a freeze would undo them.
 *
 * <p>Trouble with L1 is retried and shown in {@link #problem}. It affects neither consensus nor
 * readiness, unless the node is {@linkplain EthereumStatus.Cause#SIGNING_HELD barred from signing}.
 * Logs and errors contain neither the payer's secret nor more of a URL than its host and port.
 *
 * @param <R> the type of the state machine's results
 */
public final class Rollup<R> implements AutoCloseable {
  private static final int PAGE = 100;

  private final Members members = Members.create();
  private final Settlement settlement;
  final Ethereum ethereum;
  private final ReplicatedState<R> state;
  private final StateKind kind;
  private final BridgeAccess account;

  /**
   * The last light client height at which this node could not prove its state, and for which it has
   * therefore asked for a newer state to be posted.
   */
  private final AtomicLong unprovable = new AtomicLong();

  private Rollup(Builder<R> builder) {
    settlement = builder.signing.members(members).build();
    builder.node.with(members).with(settlement).with(builder.balances);
    ethereum = builder.ethereum.build();
    state = builder.node.with(ethereum).start();
    kind = ethereum.find(StateKind.class).orElseThrow();
    account = ethereum.find(BridgeAccess.class).orElseThrow();
  }

  /**
   * Returns the genesis of a new network, with the members' Ethereum addresses, the {@linkplain
   * StateRules#newest newest state rules}, the machine's version and a random chain id. Create it
   * once, and give it to all nodes. Never use a genesis for a second chain.
   *
   * @param l1ChainId the only L1 on which the bridge can be deployed and the nodes start, as {@code
   *     eth_chainId} returns it: 1 for Ethereum's main network. A rehearsal on another L1 thus
   *     needs its own genesis, whose states are worthless on the real one
   * @throws IllegalArgumentException unless every member has an address with a valid proof
   */
  public static Genesis genesis(List<Seat> members, StateMachine<?> machine, long l1ChainId) {
    requireAddresses(new Roster(members));
    return StateRules.newest(
        RandomChainId.applyTo(Settlement.genesis(members, l1ChainId)), machine);
  }

  private static void requireAddresses(Roster roster) {
    require(
        roster.hasAllAddresses(),
        "every member of a rollup needs an Ethereum address, or less than a third of the stake"
            + " could freeze the bridge; create the seats with Seat.of(KeyPair)");
  }

  /**
   * Begins to configure the bridge and light client of a network in its first epoch.
   *
   * @throws IllegalArgumentException if a member has no Ethereum address, or the genesis is that of
   *     a program without L1
   */
  public static Deployment deployment(Genesis genesis) {
    return deployment(Membership.of(genesis));
  }

  /**
   * Like {@link #deployment(Genesis)}, for a running network. The bridge trusts no member of an
   * earlier epoch.
   *
   * @param first the current members, from {@code engine().epochs().latest()} of a node
   */
  public static Deployment deployment(Membership first) {
    require(
        !GenesisL1.isWithoutL1(first.genesis()),
        "the genesis is of a network without L1, which cannot have a bridge; create a new genesis"
            + " for the rollup");
    if (first.epoch().equals(Epoch.FIRST)) {
      requireAddresses(Roster.of(first.genesis()));
    }
    return new Deployment(first);
  }

  /**
   * Begins to configure a node.
   *
   * @param node the state machine's node, which is not started. Do not give it {@code Members},
   *     {@code Settlement} or {@code followL1}: the rollup adds its own
   * @param bridge the address that {@link Deployment#deploy(URI, String) deploy} has returned
   * @param provider a JSON-RPC endpoint of L1, which no other member should use
   * @throws IllegalArgumentException if the address or the URL is malformed
   */
  public static <R> Builder<R> builder(StateBuilder<R> node, String bridge, URI provider) {
    return builder(node, bridge, Collections.singletonList(provider));
  }

  /**
   * Like {@link #builder(StateBuilder, String, URI)}, for a node that fails over among providers.
   */
  public static <R> Builder<R> builder(StateBuilder<R> node, String bridge, List<URI> providers) {
    return new Builder<>(node, Ethereum.builder(providers).bridge(bridge));
  }

  /** Like {@link #builder(StateBuilder, String, URI)}, over a shared connection. */
  public static <R> Builder<R> builder(StateBuilder<R> node, String bridge, L1Connection l1) {
    return new Builder<>(node, Ethereum.builder(l1).bridge(bridge));
  }

  /**
   * Returns the node that runs the state machine. Do not close it directly: closing the rollup
   * does.
   */
  public ReplicatedState<R> state() {
    return state;
  }

  /** Returns the node's extension for changing the network's members. */
  public Members members() {
    return members;
  }

  /**
   * Returns the claims for a recipient's first 100 withdrawals and refunds that the bridge has
   * confirmed, whether paid or not. It reads this node's state and the result of the last poll, and
   * never asks the provider. A claim for a confirmation that L1 then reorganizes away must be
   * fetched again.
   *
   * @param to the recipient's address, as {@code 0x} and 40 hexadecimal digits
   * @param fromIndex 0, or the index after that of the last claim of the previous page
   * @throws IllegalArgumentException if the address is malformed, or the index is negative
   * @throws RequestException if this node has stopped, is behind the bridge, or has not read it
   *     since its start. The last two have the reason {@code UNAVAILABLE}
   */
  public List<Claim> claims(String to, long fromIndex) {
    Bytes recipient = EthereumAddress.parse(to).bytes();
    require(fromIndex >= 0, "the index must be 0 or more, not " + fromIndex);
    long count = kind.confirmed();
    if (count < 0) {
      throw new RequestException(
          RequestException.Reason.UNAVAILABLE,
          false,
          "this node does not know yet what the bridge has confirmed (%s); try again, or ask another"
              .formatted(problem().orElse("it waits for the chain to follow the bridge")));
    }
    return fromIndex >= count
        ? List.of()
        : await(account.claims(recipient, fromIndex, count, PAGE));
  }

  /**
   * Returns a Merkle proof of a key in the newest state that the light client on L1 has accepted,
   * for a contract of your own to verify. Each call sends requests to the provider.
   *
   * @throws IOException if the provider fails, or the light client has no state yet
   * @throws RequestException if this node does not {@linkplain StateBuilder#history retain} that
   *     height any more, as after a snapshot, or has not reached it. In the first case the call
   *     makes a new state due, so try again after the next state is posted
   */
  public SettledProof proveSettled(Bytes key) throws IOException {
    AcceptedState accepted =
        kind.contract()
            .acceptedState()
            .orElseThrow(() ->
                new IOException(
                    "the light client has no state yet; check that a node has a payer"));
    CertifiedStateProof proof;
    try {
      proof = await(state.prove(Consistency.at(new BlockHeight(accepted.height())), key));
    } catch (RequestException e) {
      if (e.reason() != RequestException.Reason.NOT_RETAINED) {
        throw e;
      }
      demandStateAbove(accepted.height());
      throw new RequestException(
          e.reason(),
          false,
          ("this node cannot prove the settled height %d (%s); raise StateBuilder.history so that"
                  + " it covers the writer's interval, or try again after the next state")
              .formatted(accepted.height(), e.getMessage()));
    }
    Bytes encoded = proof.state().write(new CanonicalWriter(4096)).toBytes();
    return new SettledProof(accepted.state(proof.block()), accepted.slot(), encoded);
  }

  /**
   * Causes a newer state to be posted to L1, at most once for each light client height. It does so
   * with a linearizable read, which puts a request into a block, and every posting node counts that
   * as activity.
   */
  private void demandStateAbove(long settled) {
    if (unprovable.getAndSet(settled) != settled) {
      var _ =
          state
              .read(Consistency.LINEARIZABLE, _ -> true)
              .exceptionally(_ -> unprovable.compareAndSet(settled, 0));
    }
  }

  /**
   * Waits for a result, and unwraps its failure. It needs no timeout, because the node's futures
   * complete in bounded time.
   */
  private <T> T await(CompletableFuture<T> result) {
    try {
      return ethereum.find(Scheduler.class).orElseThrow().join(result);
    } catch (CompletionException e) {
      throw e.getCause() instanceof RuntimeException cause ? cause : e;
    }
  }

  /**
   * Returns the chain id of L1, or empty until the bridge contract has been read. Does not block.
   */
  public OptionalLong l1ChainId() {
    return kind.contract().chainId();
  }

  /** Returns the light client's height in a finalized L1 block; 0 if unknown. */
  public long settledHeight() {
    return status().settledHeight().orElse(0);
  }

  /**
   * Returns the status of deposits, settlement on L1, staking and the paying account. Does not
   * block.
   */
  public EthereumStatus status() {
    return ethereum.status();
  }

  /** Returns the first of the {@linkplain EthereumStatus#problems problems}, if there is one. */
  public Optional<String> problem() {
    return status().problems().values().stream().findFirst();
  }

  /**
   * Returns why this node must keep running, or empty if it may stop permanently. It is empty
   * exactly if {@link io.hotshot4j.api.EpochStatus#mayLeave} is true.
   */
  public Optional<String> reasonToStay() {
    return settlement.reasonToStay();
  }

  /**
   * Lets an epoch end even if too few members can sign its last block for L1, which may lock the
   * bridge's funds for good; see {@link Settlement#allowUncertifiedEnd}.
   */
  public void allowUncertifiedEnd(Epoch epoch) {
    settlement.allowUncertifiedEnd(epoch);
  }

  /** Stops the node. A transaction that has been sent to L1 may still be mined. Idempotent. */
  @Override
  public void close() {
    state.close();
  }

  private static void require(boolean condition, String message) {
    if (!condition) {
      throw new IllegalArgumentException(message);
    }
  }

  /**
   * Configures a node. Not thread-safe.
   *
   * @param <R> the type of the state machine's results
   */
  public static final class Builder<R> {
    private final StateBuilder<R> node;
    private final Ethereum.Builder ethereum;
    private final Settlement.Builder signing = Settlement.builder();
    private BalanceTable balances = BalanceTable.NONE;

    private Builder(StateBuilder<R> node, Ethereum.Builder ethereum) {
      this.node = Objects.requireNonNull(node, "node");
      this.ethereum = ethereum;
    }

    /**
     * Names the table in which the machine keeps all ether of each user, in gwei. A bridge with an
     * exit needs this, and the node refuses a bridge that was {@linkplain Deployment#balances
     * deployed} with another table.
     */
    public Builder<R> balances(Counters<Account> gwei) {
      balances = new BalanceTable(Optional.of(gwei.storePrefix()));
      return this;
    }

    /** Says that the bridge has no exit, as by default. The node refuses a bridge that has one. */
    public Builder<R> withoutExit() {
      balances = BalanceTable.NONE;
      return this;
    }

    /**
     * Sets the L1 account with which this node posts states to the light client and confirms them
     * to the bridge. At least one node needs one, or the bridge never accepts deposits. Each node
     * needs its own account, from which nothing else may send.
     *
     * @param secret a private key in hex, or a mnemonic, whose first account is used
     */
    public Builder<R> payer(String secret) {
      ethereum.payer(secret);
      return this;
    }

    /** Posts states to L1 at a fixed interval, as {@link Ethereum.Builder#interval} does. */
    public Builder<R> interval(Duration period) {
      ethereum.interval(period);
      return this;
    }

    /** Sets the time between polls of L1, as {@link Ethereum.Builder#pollInterval} does. */
    public Builder<R> pollInterval(Duration period) {
      ethereum.pollInterval(period);
      return this;
    }

    /**
     * Sets the most gas that the {@link #payer} spends in 24 hours (default 500,000,000). A node
     * with a data directory keeps the count across restarts; any other counts from its start.
     */
    public Builder<R> gasPerDay(long gas) {
      ethereum.gasPerDay(gas);
      return this;
    }

    /** Sets the gas price in wei above which the node delays posting to L1 (default 500 gwei). */
    public Builder<R> maxGasPrice(long wei) {
      ethereum.maxGasPrice(wei);
      return this;
    }

    /**
     * Takes the members and their stakes from the staking contract ({@code StakeTable}) at this
     * address. A contract in which anyone may register is refused, because anyone could then buy a
     * quorum and take the bridge's funds.
     */
    public Builder<R> stakeTable(String address) {
      ethereum.stakeTable(address);
      return this;
    }

    /**
     * Accepts a bridge whose light client starts with the committee of this earlier epoch, and so
     * trusts its members. It is needed only if the members have changed between the bridge's
     * deployment and the first block with data from L1.
     */
    public Builder<R> trustedEpoch(Epoch first) {
      ethereum.trustedEpoch(first);
      return this;
    }

    /** Derives the member's Ethereum key from this key, as {@link Settlement.Builder#key} does. */
    public Builder<R> key(KeyPair source) {
      signing.key(source);
      return this;
    }

    /**
     * Starts the node, as {@link StateBuilder#start} does. It does not need the provider to be
     * reachable.
     *
     * @throws IllegalStateException also if the node has {@code Members}, a {@code Settlement} or
     *     {@code followL1}
     * @throws HotShotException also if the provider serves another L1 than the genesis names, or
     *     shows that the address is not that of a genuine bridge for this genesis
     */
    public Rollup<R> start() {
      return new Rollup<>(this);
    }
  }
}
