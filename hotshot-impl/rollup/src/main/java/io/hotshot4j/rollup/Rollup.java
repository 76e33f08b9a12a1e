package io.hotshot4j.rollup;

import io.hotshot4j.api.HotShotException;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CanonicalWriter;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Membership;
import io.hotshot4j.crypto.KeyPair;
import io.hotshot4j.l1.Claim;
import io.hotshot4j.l1.L1Follower;
import io.hotshot4j.light.CertifiedStateProof;
import io.hotshot4j.node.members.Members;
import io.hotshot4j.node.members.Roster;
import io.hotshot4j.node.members.Seat;
import io.hotshot4j.settlement.Settlement;
import io.hotshot4j.settlement.StakedMembers;
import io.hotshot4j.settlement.internal.l1.AcceptedState;
import io.hotshot4j.settlement.internal.l1.BridgeCreation;
import io.hotshot4j.settlement.internal.l1.InboxContract;
import io.hotshot4j.settlement.internal.l1.SettledHeights;
import io.hotshot4j.settlement.internal.l1.SigningExtension;
import io.hotshot4j.settlement.internal.signing.SignatureExchange;
import io.hotshot4j.state.Consistency;
import io.hotshot4j.state.ReplicatedState;
import io.hotshot4j.state.StateBuilder;
import io.hotshot4j.state.StateRules;
import io.hotshot4j.state.internal.bridge.BridgeAccess;
import io.hotshot4j.state.request.RequestException;
import io.hotshot4j.support.internal.ethereum.EthereumAddress;
import io.hotshot4j.support.internal.ethereum.EthereumKey;
import io.hotshot4j.support.internal.http.Http;
import io.hotshot4j.support.internal.http.JsonRpc;
import io.hotshot4j.support.internal.http.Rpc;
import io.hotshot4j.support.internal.json.Json;
import io.hotshot4j.support.internal.l1.Account;
import io.hotshot4j.support.internal.l1.BatchWriter;
import io.hotshot4j.support.internal.l1.Deployer;
import io.hotshot4j.support.internal.l1.FinalityPoller;
import io.hotshot4j.support.internal.l1.WriterSettings;
import java.io.IOException;
import java.net.URI;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Function;

/**
 * One node of a state machine that runs as a rollup on Ethereum (L1). It delivers the deposits of a
 * bridge to {@code StateMachine.onL1Message}, signs states for the bridge's light client, and
 * builds the claims with which an {@link L1Wallet} collects withdrawals. A node with a {@linkplain
 * Builder#payer payer} also posts those states. Thread-safe.
 *
 * <p>Trouble with L1 is retried and shown in {@link #problem}. It affects neither consensus nor
 * readiness. Messages contain neither the payer's secret nor more of a URL than its host and port.
 *
 * @param <R> the type of the state machine's results
 */
public final class Rollup<R> implements AutoCloseable {
  /** Members then agree on an L1 block also if L1 finalizes one each second. */
  private static final long STEP = 4;

  private static final long MAX_STEP = 1024;
  private static final Duration MAX_WINDOW = Duration.ofDays(30);
  private static final int PAGE = 100;
  private static final Duration TIMEOUT = Duration.ofSeconds(5);

  private final Members members = Members.create();
  private final SigningExtension signing;
  private final Optional<StakedMembers> staked;
  private final Http http;
  private final StateBridgeContract bridge;
  private final ReplicatedState<R> state;
  private final BridgeWatch watch;

  private Rollup(Builder<R> settings, Http http) {
    this.http = http;
    bridge =
        new StateBridgeContract(new JsonRpc(http, settings.provider, TIMEOUT), settings.bridge);
    members.keepAddresses(() -> true);
    signing =
        new SigningExtension(Optional.of(members), settings.key, SigningExtension::stateCommitment);
    Activation activation = new Activation(bridge, members, settings.trusted);
    L1Follower follower = settings.follower.requireBridge(activation::objectionTo).build();
    staked =
        settings.table.map(
            table ->
                StakedMembers.builder(table.toString(), settings.provider, members, follower)
                    .pollInterval(settings.pollInterval)
                    .build());
    BridgeAccess.follow(settings.node, follower, Settlement.class::isInstance);
    settings.node.with(members).with(signing);
    staked.ifPresent(settings.node::with);
    state = settings.node.start();
    Function<EthereumAddress, WriterSettings> writing = settings.writing();
    Optional<EthereumKey> payer = settings.payer;
    watch =
        new BridgeWatch(
            bridge, state::l1Status, at -> settle(writing.apply(at), payer), settings.pollInterval);
  }

  private BridgeWatch.Settling settle(WriterSettings l1, Optional<EthereumKey> payer) {
    SettledHeights heights =
        new SettledHeights(
            l1.contract(), () -> signing.exchange().requireRunning().chain(), height -> {});
    BridgeWriter calls = newWriter(BridgeAccess.of(state));
    return new BridgeWatch.Settling(
        new FinalityPoller(l1.providers(), l1.interval(), heights),
        payer.map(key -> new BatchWriter(l1, l1.account(key), calls).confirming(calls)));
  }

  BridgeWriter newWriter(BridgeAccess proofs) {
    return new BridgeWriter(bridge, proofs, signing::exchange);
  }

  /** Once the chain follows the bridge, a provider that contradicts it must not stop a start. */
  private void refuseForgedBridge() {
    try {
      if (!watch.isFollowed()) {
        bridge.terms();
      }
    } catch (StateBridgeContract.NotGenuineException e) {
      close();
      throw new HotShotException(String.valueOf(e.getMessage()), e);
    } catch (IOException e) {
      // The bridge is checked when the provider answers.
    }
  }

  /**
   * Returns the genesis of a new network, with the members' Ethereum addresses, {@linkplain
   * StateRules state rules version 2} and a random chain id. Create it once, and give it to all
   * nodes. Never use a genesis for a second chain.
   *
   * @throws IllegalArgumentException unless every member has an address with a valid proof
   */
  public static Genesis genesis(List<Seat> members) {
    requireAddresses(new Roster(members));
    long chainId = new SecureRandom().nextLong(1, 1L << 53); // JSON parsers keep 53 bits.
    return StateRules.second(Settlement.genesis(members).withChainId(chainId));
  }

  private static void requireAddresses(Roster roster) {
    require(
        roster.hasAllAddresses(),
        "every member of a rollup needs an Ethereum address, or less than a third of the stake"
            + " could freeze the bridge; create the seats with Seat.of(KeyPair)");
  }

  /**
   * Deploys the bridge and its light client for a network in its first epoch, unless they exist,
   * and waits until they are mined. Anyone may do this, with the same result. The step is 4 blocks,
   * and the window 12 hours.
   *
   * @param payer as for {@link Builder#payer}
   * @return the bridge's address
   * @throws IllegalArgumentException if a member has no Ethereum address
   */
  public static String deploy(URI provider, String payer, Genesis genesis)
      throws IOException, InterruptedException {
    return deploy(provider, payer, genesis, STEP, InboxContract.WINDOW);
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
    require(step >= 1 && step <= MAX_STEP, "the step must be 1 to 1,024 blocks, not " + step);
    require(
        window.toSeconds() >= 1 && window.compareTo(MAX_WINDOW) <= 0,
        "the window must be 1 s to 30 days, not " + window);
    if (first.epoch().equals(Epoch.FIRST)) {
      requireAddresses(Roster.of(first.genesis()));
    }
    EthereumKey key = Account.key(payer);
    try (Http http = new Http("hotshot-l1-deploy-http", JsonRpc.MAX_RESPONSE_BYTES)) {
      Rpc l1 = new JsonRpc(http, provider, WriterSettings.PATIENCE);
      BridgeCreation contracts = StateBridgeCode.of(l1).startingWith(first, step, window);
      BridgeCreation.requireProxy(l1);
      contracts.create(new Deployer(l1, key));
      return contracts.bridge().toString();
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
    return new Builder<>(node, bridge, provider);
  }

  /** Returns the state machine's node. Close the rollup, which closes it. */
  public ReplicatedState<R> state() {
    return state;
  }

  /** Returns the extension with which the members are changed. */
  public Members members() {
    return members;
  }

  /**
   * Returns the first 100 withdrawals and refunds of a recipient that the bridge has confirmed,
   * whether paid or not. It reads this node's state and the result of the last poll, and never asks
   * the provider. A claim for a confirmation that L1 then reorganizes away must be fetched again.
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
    long count = watch.withdrawals();
    return fromIndex >= count
        ? List.of()
        : await(BridgeAccess.of(state).claims(recipient, fromIndex, count, PAGE));
  }

  /**
   * Proves a key in the light client's newest state, for a contract of your own. Each call sends
   * requests to the provider.
   *
   * @throws IOException if the provider fails, or the light client has no state yet
   * @throws RequestException if this node does not {@linkplain StateBuilder#history retain} that
   *     height any more, or has not reached it
   */
  public SettledProof proveSettled(Bytes key) throws IOException {
    StateBridgeContract.Terms terms = bridge.terms();
    String head = Json.quantity(bridge.provider().call("eth_blockNumber").counter());
    AcceptedState accepted =
        AcceptedState.read(bridge.provider(), terms.lightClient(), terms.genesis(), head)
            .orElseThrow(
                () ->
                    new IOException(
                        "the light client has no state yet; check that a node has a payer"));
    CertifiedStateProof proof;
    try {
      proof = await(state.prove(Consistency.at(new BlockHeight(accepted.height())), key));
    } catch (RequestException e) {
      if (e.reason() != RequestException.Reason.NOT_RETAINED) {
        throw e;
      }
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

  /** The node's futures complete in bounded time. */
  private static <T> T await(CompletableFuture<T> result) {
    try {
      return result.join();
    } catch (CompletionException e) {
      throw e.getCause() instanceof RuntimeException cause ? cause : e;
    }
  }

  /** Returns the light client's height in a finalized L1 block; 0 if unknown. */
  public long settledHeight() {
    return watch.settledHeight();
  }

  /** Returns why deposits, settlement or the stake table do not work on this node, if so. */
  public Optional<String> problem() {
    return state
        .l1Status()
        .problem()
        .or(watch::problem)
        .or(() -> staked.flatMap(it -> it.status().problem()));
  }

  /**
   * Returns why a former member must keep running, or empty if the bridge no longer needs it. If
   * too many members stop earlier, no further withdrawal can be confirmed. It is also empty while
   * the node is still a member, so first wait for {@link io.hotshot4j.api.EpochStatus#mayLeave}.
   */
  public Optional<String> reasonToStay() {
    return signing.latest().flatMap(SignatureExchange::obstacle);
  }

  /** Stops the node. A transaction that has been sent to L1 may still be mined. Idempotent. */
  @Override
  public void close() {
    try (state;
        http) {
      watch.close();
    }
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
    private final EthereumAddress bridge;
    private final URI provider;
    private final L1Follower.Builder follower;
    private Optional<EthereumKey> payer = Optional.empty();
    private Optional<EthereumAddress> table = Optional.empty();
    private Optional<Epoch> trusted = Optional.empty();
    private Optional<KeyPair> key = Optional.empty();
    private Duration interval = Duration.ofMinutes(1);
    private Duration pollInterval = Duration.ofSeconds(4);
    private long gasPerDay = WriterSettings.GAS_PER_DAY;
    private long maxGasPrice = WriterSettings.MAX_GAS_PRICE;

    private Builder(StateBuilder<R> node, String bridge, URI provider) {
      this.node = Objects.requireNonNull(node, "node");
      this.bridge = EthereumAddress.parse(bridge);
      this.provider = provider;
      follower = L1Follower.builder(bridge, provider);
    }

    /**
     * Makes this node post states and confirm them to the bridge. At least one node must, or the
     * bridge never opens. Each needs its own account, from which nothing else may send.
     *
     * @param secret a private key in hex, or a mnemonic, whose first account is used
     */
    public Builder<R> payer(String secret) {
      payer = Optional.of(Account.key(secret));
      return this;
    }

    /**
     * Sets how often to post a state (default 1 minute). A withdrawal waits up to this long. Each
     * state costs gas, also on an idle chain.
     */
    public Builder<R> interval(Duration period) {
      require(period.toMillis() > 0, "the interval must be at least 1 ms, not " + period);
      interval = period;
      return this;
    }

    /** Sets the time between polls of L1, from 100 ms to a minute (default 4 s). */
    public Builder<R> pollInterval(Duration period) {
      follower.pollInterval(period);
      pollInterval = period;
      return this;
    }

    /** Sets the most gas to spend in 24 hours, counted since the start (default 500,000,000). */
    public Builder<R> gasPerDay(long gas) {
      require(gas >= 0, "gasPerDay must be 0 or more, not " + gas);
      gasPerDay = gas;
      return this;
    }

    /** Sets the gas price in wei above which posting waits (default 500 gwei). */
    public Builder<R> maxGasPrice(long wei) {
      require(wei >= 0, "maxGasPrice must be 0 or more, not " + wei);
      maxGasPrice = wei;
      return this;
    }

    /**
     * Takes the members from a stake table on L1. An open table is refused, because anyone could
     * buy a quorum and take the bridge's funds.
     */
    public Builder<R> stakeTable(String address) {
      table = Optional.of(EthereumAddress.parse(address));
      return this;
    }

    /**
     * Accepts a bridge that trusts the members from an earlier epoch on. It is needed only if the
     * members have changed between the deployment and the first batch from L1.
     */
    public Builder<R> trustedEpoch(Epoch first) {
      trusted = Optional.of(first);
      return this;
    }

    /** Derives the member's Ethereum key from this key, as {@link Settlement.Builder#key} does. */
    public Builder<R> key(KeyPair source) {
      key = Optional.of(source);
      return this;
    }

    private Function<EthereumAddress, WriterSettings> writing() {
      Duration period = interval;
      long gas = gasPerDay;
      long price = maxGasPrice;
      return at ->
          new WriterSettings(List.of(provider), at, period, WriterSettings.PATIENCE, gas, price);
    }

    /**
     * Starts the node, as {@link StateBuilder#start} does. It does not need the provider to be
     * reachable.
     *
     * @throws IllegalStateException also if the node has {@code Members}, a {@code Settlement} or
     *     {@code followL1}
     * @throws HotShotException also if the provider shows that the address is not that of a genuine
     *     bridge for this genesis
     */
    public Rollup<R> start() {
      Http http = new Http("hotshot-rollup-http", JsonRpc.MAX_RESPONSE_BYTES);
      Rollup<R> rollup;
      try {
        rollup = new Rollup<>(this, http);
      } catch (RuntimeException e) {
        http.close();
        throw e;
      }
      rollup.refuseForgedBridge();
      rollup.watch.start();
      return rollup;
    }
  }
}
