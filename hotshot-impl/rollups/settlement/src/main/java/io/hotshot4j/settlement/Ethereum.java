package io.hotshot4j.settlement;

import io.hotshot4j.api.HotShotException;
import io.hotshot4j.api.HotShotNode;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.ethereum.L1Connection;
import io.hotshot4j.ethereum.internal.l1.L1Client;
import io.hotshot4j.ethereum.internal.l1.MessageQueue;
import io.hotshot4j.ethereum.internal.types.EthereumAddress;
import io.hotshot4j.l1.L1Bridge;
import io.hotshot4j.l1.L1Follower;
import io.hotshot4j.l1.L1Source;
import io.hotshot4j.l1.internal.BridgeAccess;
import io.hotshot4j.l1.internal.Recipients;
import io.hotshot4j.node.Node;
import io.hotshot4j.node.NodeExtension;
import io.hotshot4j.node.NodeRun;
import io.hotshot4j.node.internal.L1StartupTimeBudget;
import io.hotshot4j.node.members.Members;
import io.hotshot4j.settlement.internal.l1.BalanceTable;
import io.hotshot4j.settlement.internal.l1.ChainKind;
import io.hotshot4j.settlement.internal.l1.ExitWatch;
import io.hotshot4j.settlement.internal.l1.StateKind;
import io.hotshot4j.support.internal.genesis.GenesisL1;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Connects one node to Ethereum (L1). It reads messages from an inbox or bridge contract, signs
 * states for the light client contract and takes the members from a {@link StakeTable}. With a
 * {@linkplain Builder#payer paying account}, it also posts those states. Thread-safe.
 *
 * <pre>{@code
 * Ethereum ethereum = Ethereum.builder(providers).bridge(address).payer(secret).build();
 * builder.with(ethereum); // A Node.Builder or a StateBuilder
 * }</pre>
 *
 * <p>The application gets the L1 messages from {@link NodeRun#l1Source}. The node's {@link
 * Settlement} supplies the root to sign and the Ethereum key; a node without one gets the default.
 * A node with a bridge or a stake table also gets {@link Members} unless it has them, so all other
 * nodes of its network need them too. {@link #find} returns these two once the node has started,
 * and the {@link L1Follower}. The order of the node's extensions does not matter.
 *
 * <p>Trouble with L1 is retried and shown in {@link #status}. It affects neither consensus nor
 * readiness, unless the node is {@linkplain EthereumStatus.Cause#SIGNING_HELD barred from signing}.
 * Logs and errors contain neither the payer's secret nor more of a URL than its host and port.
 */
public final class Ethereum implements NodeExtension {
  private static final Duration CHECK_LIMIT = Duration.ofSeconds(3);

  private final L1Client l1;
  private final Optional<EthereumAddress> table;
  private final Optional<Duration> pollInterval;
  private final boolean isBridge;
  private final Optional<Function<L1Bridge, Optional<String>>> bridgeCheck;
  private final Optional<L1Follower> follower;
  private final LightClient.Settings settings;
  private final Monitor monitor;
  private final List<Object> parts = new CopyOnWriteArrayList<>();

  private final AtomicBoolean isUsed = new AtomicBoolean();
  private final AtomicBoolean hasStarted = new AtomicBoolean();

  private Ethereum(Builder builder) {
    settings = builder.posting.connect();
    l1 = settings.l1();
    table = builder.table;
    pollInterval = builder.pollInterval;
    isBridge = builder.isBridge;
    bridgeCheck = builder.bridgeCheck;
    follower = settings.inbox().map(address -> follower(address, builder.trusted));
    parts.addAll(List.of(this, l1, l1.scheduler()));
    follower.ifPresent(parts::add);
    parts.add(
        new Recipients(
            () -> follower.flatMap(L1Follower::bridge).map(L1Bridge::lightClient),
            table.map(EthereumAddress::bytes)));
    monitor = new Monitor(settings, () -> pollInterval.orElseGet(l1::pace), follower);
  }

  private L1Follower follower(EthereumAddress address, Optional<Epoch> trusted) {
    L1Follower.Builder builder = L1Follower.builder(address.toString(), l1);
    pollInterval.ifPresent(builder::pollInterval);
    Function<L1Bridge, Optional<String>> objection =
        bridge ->
            find(ChainKind.class)
                .orElseThrow()
                .objectionTo(bridge, trusted)
                .or(() -> bridgeCheck.flatMap(check -> check.apply(bridge)));
    if (isBridge) {
      builder.requireBridge(objection);
    } else if (bridgeCheck.isPresent()) {
      builder.allowBridge(objection);
    }
    return builder.build();
  }

  /**
   * Returns a builder.
   *
   * @param providers JSON-RPC URLs of L1, at least one, which no other member should use. The node
   *     fails over among them
   * @throws IllegalArgumentException if there is none, or one is malformed
   */
  public static Builder builder(List<URI> providers) {
    return new Builder(new LightClient.Builder(providers));
  }

  /** Like {@link #builder(List)}, over a shared connection. */
  public static Builder builder(L1Connection l1) {
    return new Builder(new LightClient.Builder(() -> L1Client.borrow(l1)));
  }

  @Override
  public <T> Optional<T> find(Class<T> type) {
    return parts.stream().filter(type::isInstance).map(type::cast).findFirst();
  }

  @Override
  public void prepare(Node.Builder node) {
    check(
        !isUsed.getAndSet(true),
        "this Ethereum belongs to a node already; build one for each start");
    node.own(l1);
    check(
        Stream.of(Ethereum.class, L1Source.class, Settlement.class)
            .allMatch(type -> node.findAll(type).size() <= 1),
        "a node can have only one Ethereum, one follower of L1 and one Settlement; remove followL1"
            + " and the duplicates, because Ethereum or a Rollup adds its own");
    boolean mayHaveBridge = isBridge || bridgeCheck.isPresent();
    if (mayHaveBridge || table.isPresent() || !node.findAll(Members.class).isEmpty()) {
      ensure(node, Members.class, Members::create);
    }
    Optional<Members> members = find(Members.class);
    members
        .filter(_ -> mayHaveBridge && follower.isPresent())
        .ifPresent(it -> it.keepAddresses(() -> true));
    Settlement.Builder signing = Settlement.builder();
    members.ifPresent(signing::members);
    Settlement settlement = ensure(node, Settlement.class, signing::build);
    check(
        settlement.members().equals(members),
        "add Members to the node and pass them to Settlement.Builder.members, or settlement would"
            + " stop at the first change of members");
    settings.inbox().ifPresent(address -> parts.add(kind(node, settlement, address)));
    follower.map(NodeExtension::following).ifPresent(node::with);
    if (table.isPresent()) {
      var stakes =
          new StakedMembers.Builder(
              table.get(), _ -> l1, members.orElseThrow(), follower.orElseThrow());
      pollInterval.ifPresent(stakes::pollInterval);
      node.with(stakes.build());
    }
    node.with(
        new Settling(settings, pollInterval.orElse(L1Client.FASTEST_PACE), follower, monitor));
  }

  /**
   * Restricts the providers to the L1 that the genesis names. It runs before the extensions that
   * {@link #prepare} has added, which send the requests.
   *
   * @throws HotShotException if the node is starting, and all providers serve another L1
   */
  @Override
  public void attach(NodeRun run, HotShotNode engine) {
    Genesis genesis = run.genesis();
    AutoCloseable restriction = l1.restrictTo(genesis)::run;
    var _ = run.own(restriction);
    if (!hasStarted.getAndSet(true) && GenesisL1.chainId(genesis).isPresent()) {
      Duration limit = L1StartupTimeBudget.limit(run.find(L1StartupTimeBudget.class), CHECK_LIMIT);
      Optional<String> objection = l1.objectionToChain(limit);
      if (objection.isPresent()) {
        throw new HotShotException(objection.get());
      }
    }
  }

  /** Returns the node's extension of a type, and adds one if it has none. */
  private <T extends NodeExtension> T ensure(Node.Builder node, Class<T> type, Supplier<T> create) {
    if (node.findAll(type).isEmpty()) {
      node.with(create.get());
    }
    T found = node.findAll(type).getFirst();
    parts.add(found);
    return found;
  }

  private ChainKind kind(Node.Builder node, Settlement settlement, EthereumAddress address) {
    List<BridgeAccess> machines = node.findAll(BridgeAccess.class);
    if (isBridge && !machines.isEmpty()) {
      check(
          !settlement.hasRoot(),
          "a state machine's bridge needs the default root; remove Settlement.Builder.root");
      parts.addAll(machines);
      BalanceTable balances =
          node.findAll(BalanceTable.class).stream().findFirst().orElse(BalanceTable.NONE);
      StateKind kind =
          new StateKind(
              l1, address, machines.getFirst(), settlement.members().orElseThrow(), balances);
      ExitWatch exit = kind.exit().orElseThrow();
      parts.add(exit);
      if (balances.prefix().isPresent()) {
        node.engine(it -> it.retainStatesFrom(exit::oldestNeededState));
      }
      return kind;
    }
    check(
        !isBridge || bridgeCheck.isPresent(),
        "this node could not pay out a bridge's deposits. An EVM chain needs allowBridge, and any"
            + " other chain without a StateBuilder can only follow an inbox");
    return new BlockTreeKind(settlement, l1, address);
  }

  private static void check(boolean condition, String message) {
    if (!condition) {
      throw new IllegalStateException(message);
    }
  }

  /** Returns the current status, also before the node has started. Does not block or ask L1. */
  public EthereumStatus status() {
    return monitor.status();
  }

  /**
   * Configures the extension. Addresses are {@code 0x} and 40 hexadecimal digits. A missing or
   * malformed address or secret, or a number out of range, causes an {@link
   * IllegalArgumentException}. Not thread-safe.
   */
  public static final class Builder {
    private final LightClient.Builder posting;
    private Optional<EthereumAddress> table = Optional.empty();
    private Optional<Epoch> trusted = Optional.empty();
    private Optional<Duration> pollInterval = Optional.empty();
    private Optional<Function<L1Bridge, Optional<String>>> bridgeCheck = Optional.empty();
    private boolean isBridge;

    private Builder(LightClient.Builder posting) {
      this.posting = posting;
    }

    /**
     * Sets the bridge contract from which the chain reads deposits and messages. The choice is
     * permanent once a block has included a batch from L1. An EVM chain also needs {@link
     * #allowBridge}. To build withdrawal claims for a state machine, use {@code Rollup}. An inbox
     * contract that is not a bridge is refused.
     */
    public Builder bridge(String address) {
      inbox(EthereumAddress.parse("the bridge", address).toString());
      isBridge = true;
      return this;
    }

    /**
     * Sets an inbox contract, a queue of messages from L1 to the chain, to read instead of a {@link
     * #bridge}. The choice is permanent once a block has included a batch from L1.
     */
    public Builder inbox(String address) {
      posting.inbox(address);
      isBridge = false;
      return this;
    }

    /**
     * Lets an EVM chain use a bridge contract, even one that is set with {@link #inbox}. The node's
     * {@link Settlement} must be built with {@link Settlement.Builder#root} and {@link
     * Settlement.Builder#paths} for the Merkle tree of the chain's blocks.
     *
     * @param objection returns why a genuine bridge must not be followed, or empty. It must ask
     *     {@code EngineClient.objectionToExit}, and should check that a bridge that the chain does
     *     not use yet holds enough ether for the chain's coins
     */
    public Builder allowBridge(Function<L1Bridge, Optional<String>> objection) {
      bridgeCheck = Optional.of(objection);
      return this;
    }

    /**
     * Accepts a bridge whose light client starts with the committee of this earlier epoch, and so
     * trusts its members. It is needed only if the members have changed between the bridge's
     * deployment and the first block with data from L1.
     */
    public Builder trustedEpoch(Epoch first) {
      trusted = Optional.of(first);
      return this;
    }

    /**
     * Sets the light client contract that the node follows, and posts states to, from its start. By
     * default it uses that of the bridge or inbox, once a block has included data from L1.
     */
    public Builder lightClient(String address) {
      posting.address = Optional.of(EthereumAddress.parse("the light client", address));
      return this;
    }

    /**
     * Takes the members and their stakes from the {@link StakeTable} contract at this address, as
     * {@link StakedMembers} describes.
     */
    public Builder stakeTable(String address) {
      table = Optional.of(EthereumAddress.parse("the stake table", address));
      return this;
    }

    /**
     * Sets the L1 account with which this node posts states to the light client, and confirms to
     * the inbox or bridge that its messages were delivered. At least one node needs one, or a
     * bridge never accepts deposits. Each node needs its own account, from which nothing else may
     * send.
     *
     * @param secret a private key in hex, or a mnemonic, whose first account is used
     */
    public Builder payer(String secret) {
      posting.payer(secret);
      return this;
    }

    /**
     * Posts states to L1 at a fixed interval, as {@link LightClient.Builder#interval} does. Set it
     * on nodes without a {@link #payer} too, so that they know when a state is late.
     */
    public Builder interval(Duration period) {
      posting.interval(period);
      return this;
    }

    /**
     * Sets the time between polls of L1, from 100 ms to a minute, which members should share. By
     * default, polls follow the pace at which L1 finalizes blocks.
     */
    public Builder pollInterval(Duration period) {
      pollInterval = Optional.of(MessageQueue.requirePollInterval(period));
      return this;
    }

    /**
     * Sets the most gas that the {@link #payer} spends in 24 hours (default 500,000,000). A node
     * with a data directory keeps the count across restarts; any other counts from its start.
     */
    public Builder gasPerDay(long gas) {
      posting.gasPerDay(gas);
      return this;
    }

    /** Sets the gas price in wei above which the node delays posting to L1 (default 500 gwei). */
    public Builder maxGasPrice(long wei) {
      posting.maxGasPrice(wei);
      return this;
    }

    /**
     * Sets the API URLs of sequencer nodes to ask for state signatures that do not arrive over the
     * node's transport, as {@link LightClient.Builder#changingSequencers} does.
     */
    public Builder sequencers(Supplier<List<URI>> urls) {
      posting.changingSequencers(urls);
      return this;
    }

    /**
     * Sets a callback that receives the light client's height in L1's finalized block: when it is
     * first read after each start of the node, and whenever it rises.
     */
    public Builder onSettled(Consumer<BlockHeight> callback) {
      posting.onSettled(callback);
      return this;
    }

    /**
     * Returns the extension, which sends no request until its node starts, and ends with it.
     *
     * @throws IllegalStateException if it has no contract, or a stake table without a bridge or
     *     inbox
     */
    public Ethereum build() {
      check(
          posting.inbox.isPresent() || table.isEmpty(), "a stake table needs a bridge or an inbox");
      check(
          posting.inbox.isPresent() || posting.address.isPresent(),
          "set a bridge, an inbox or a light client");
      return new Ethereum(this);
    }
  }
}
