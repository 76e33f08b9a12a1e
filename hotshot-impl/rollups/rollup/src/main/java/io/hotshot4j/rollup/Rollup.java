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
import io.hotshot4j.ethereum.PaymentOptions;
import io.hotshot4j.ethereum.internal.l1.L1Client;
import io.hotshot4j.ethereum.internal.l1.MessageQueue;
import io.hotshot4j.ethereum.internal.l1.ParentChain;
import io.hotshot4j.ethereum.internal.l1.Payer;
import io.hotshot4j.ethereum.internal.l1.Sender;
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
import io.hotshot4j.settlement.internal.l1.BridgeCreation;
import io.hotshot4j.settlement.internal.l1.BridgeKind;
import io.hotshot4j.settlement.internal.l1.StateKind;
import io.hotshot4j.state.Consistency;
import io.hotshot4j.state.ReplicatedState;
import io.hotshot4j.state.StateBuilder;
import io.hotshot4j.state.StateRules;
import io.hotshot4j.state.machine.StateMachine;
import io.hotshot4j.state.request.RequestException;
import io.hotshot4j.support.internal.time.Scheduler;
import java.io.IOException;
import java.net.URI;
import java.security.SecureRandom;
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
 * <p>Trouble with L1 is retried and shown in {@link #problem}. It affects neither consensus nor
 * readiness, unless the node is {@linkplain EthereumStatus.Cause#SIGNING_HELD barred from signing}.
 * Logs and errors contain neither the payer's secret nor more of a URL than its host and port.
 *
 * @param <R> the type of the state machine's results
 */
public final class Rollup<R> implements AutoCloseable {
  /**
   * The bridge's default step: members read L1 only up to blocks whose numbers are multiples of
   * this. They then agree on a block even if L1 finalizes one each second.
   */
  private static final long STEP = 4;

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
    builder.node.with(members).with(settlement);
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
    long chainId = new SecureRandom().nextLong(1, 1L << 53); // JSON parsers keep 53 bits.
    return StateRules.newest(Settlement.genesis(members, l1ChainId).withChainId(chainId), machine);
  }

  private static void requireAddresses(Roster roster) {
    require(
        roster.hasAllAddresses(),
        "every member of a rollup needs an Ethereum address, or less than a third of the stake"
            + " could freeze the bridge; create the seats with Seat.of(KeyPair)");
  }

  /**
   * Deploys the bridge and its light client for a network in its first epoch, unless they exist,
   * and waits until they are mined. Anyone may do this, with the same result. Members then read L1
   * in steps of 4 blocks, and the bridge refuses deposits while a message has been unconfirmed for
   * 12 hours.
   *
   * @param payer as for {@link Builder#payer}
   * @return the bridge's address
   * @throws IOException also if the genesis names another L1
   * @throws IllegalArgumentException if a member has no Ethereum address
   */
  public static String deploy(URI provider, String payer, Genesis genesis)
      throws IOException, InterruptedException {
    return deploy(provider, payer, genesis, STEP, MessageQueue.WINDOW);
  }

  /**
   * Like {@link #deploy(URI, String, Genesis)}, with other settings, which give another address.
   *
   * @param step members read up to L1 blocks whose numbers are multiples of this, 1 to 1,024
   * @param window how long a message may be unconfirmed before deposits are refused, 1 s to 30 days
   */
  public static String deploy(
      URI provider, String payer, Genesis genesis, long step, Duration window)
      throws IOException, InterruptedException {
    return deploy(provider, payer, Membership.of(genesis), step, window);
  }

  /**
   * Like {@link #deploy(URI, String, Genesis, long, Duration)}, for a running network. The bridge
   * trusts no member of an earlier epoch.
   *
   * @param first the current members, from {@code engine().epochs().latest()} of a node
   */
  public static String deploy(
      URI provider, String payer, Membership first, long step, Duration window)
      throws IOException, InterruptedException {
    return deploy(Collections.singletonList(provider), payer, first, step, window);
  }

  /**
   * Like {@link #deploy(URI, String, Membership, long, Duration)}, failing over among providers.
   */
  public static String deploy(
      List<URI> providers, String payer, Membership first, long step, Duration window)
      throws IOException, InterruptedException {
    try (L1Client l1 = L1Client.open(providers)) {
      return deploy(l1, payer, first, step, window);
    }
  }

  /** Like {@link #deploy(URI, String, Membership, long, Duration)}, over a shared connection. */
  public static String deploy(
      L1Connection connection, String payer, Membership first, long step, Duration window)
      throws IOException, InterruptedException {
    return deploy(connection, payer, first, step, window, PaymentOptions.defaults());
  }

  /**
   * Like {@link #deploy(L1Connection, String, Membership, long, Duration)}, with options for
   * paying.
   */
  public static String deploy(
      L1Connection connection,
      String payer,
      Membership first,
      long step,
      Duration window,
      PaymentOptions options)
      throws IOException, InterruptedException {
    MessageQueue.requireStep(step);
    MessageQueue.requireWindow(window);
    if (first.epoch().equals(Epoch.FIRST)) {
      requireAddresses(Roster.of(first.genesis()));
    }
    Payer account = Payer.of(payer);
    try (L1Client l1 = L1Client.borrow(connection)) {
      ParentChain.requireNamedBy(l1, first.genesis());
      BridgeCreation contracts =
          BridgeKind.state(l1.call("eth_chainId").counter()).startingWith(first, step, window);
      return Sender.wallet(l1, account, options)
          .pay(payment -> {
            contracts.create(payment);
            return contracts.bridge().toString();
          });
    }
  }

  /**
   * Begins to configure a node.
   *
   * @param node the state machine's node, which is not started. Do not give it {@code Members},
   *     {@code Settlement} or {@code followL1}: the rollup adds its own
   * @param bridge the address that {@link #deploy(URI, String, Genesis) deploy} has returned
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

    private Builder(StateBuilder<R> node, Ethereum.Builder ethereum) {
      this.node = Objects.requireNonNull(node, "node");
      this.ethereum = ethereum;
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
