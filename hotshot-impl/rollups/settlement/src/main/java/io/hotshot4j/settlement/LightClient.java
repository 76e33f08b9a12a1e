package io.hotshot4j.settlement;

import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Membership;
import io.hotshot4j.ethereum.internal.l1.BatchWriter;
import io.hotshot4j.ethereum.internal.l1.Destination;
import io.hotshot4j.ethereum.internal.l1.FinalityPoller;
import io.hotshot4j.ethereum.internal.l1.L1Client;
import io.hotshot4j.ethereum.internal.l1.L1Fault;
import io.hotshot4j.ethereum.internal.l1.Payer;
import io.hotshot4j.ethereum.internal.l1.Sender;
import io.hotshot4j.ethereum.internal.l1.WriterSettings;
import io.hotshot4j.ethereum.internal.types.EthereumAddress;
import io.hotshot4j.settlement.internal.l1.ChainGuard;
import io.hotshot4j.settlement.internal.l1.ChainKind;
import io.hotshot4j.settlement.internal.l1.Committees;
import io.hotshot4j.settlement.internal.l1.HttpCertificates;
import io.hotshot4j.settlement.internal.l1.SettledHeights;
import io.hotshot4j.settlement.internal.l1.StateUpdates;
import io.hotshot4j.settlement.internal.signing.Certificates;
import io.hotshot4j.settlement.internal.signing.OwnChain;
import io.hotshot4j.support.internal.thread.RepeatingTaskThread;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Follows the network's light client contract on L1 and, with a {@linkplain Builder#payer paying
 * account}, posts finalized states to it. Failures are logged, shown in {@link #problem} or the
 * {@link #writer}'s status, and retried. Logs and errors contain neither the payer's secret nor
 * more of a URL than its host and port. {@link Ethereum} runs one itself, and also reports when
 * other nodes fail to post. Thread-safe.
 */
public final class LightClient implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(LightClient.class);

  final FinalityPoller follower;
  private final Optional<HttpCertificates> sequencers;
  final Optional<BatchWriter> writer;
  private final Runnable onClose;
  private final ChainGuard guard;

  /**
   * The progress of this node in posting states to the light client contract.
   *
   * @param height the contract's height in the latest L1 block; 0 if unknown
   * @param states the states that it has posted since its start
   * @param gasLastDay the gas of the last 24 hours, which counts against the daily limit
   * @param problem why it cannot post states or confirm delivered messages to the inbox contract,
   *     if it cannot
   */
  public record WriterStatus(long height, long states, long gasLastDay, Optional<String> problem) {}

  /**
   * The values set on a {@link Builder}. The paying account and its gas budget outlast restarts of
   * the consensus engine.
   */
  record Settings(
      L1Client l1,
      Optional<EthereumAddress> address,
      Optional<EthereumAddress> inbox,
      Optional<Sender> payer,
      Optional<Duration> interval,
      Optional<Supplier<List<URI>>> sequencers,
      Consumer<BlockHeight> onSettled) {
    /** Returns the time between checks for a state to post to L1: the interval, or 1 minute. */
    Duration round() {
      return interval.orElse(Duration.ofMinutes(1));
    }
  }

  LightClient(
      Settings settings,
      EthereumAddress address,
      Settlement node,
      Optional<ChainKind> kind,
      Runnable onClose) {
    this.onClose = onClose;
    guard = node.guard;
    L1Client l1 = settings.l1();
    Genesis genesis = node.exchange().chain().epochs().latest().genesis();

    SettledHeights heights =
        new SettledHeights(address, new GuardedChain(node, settings, false), settings.onSettled());
    follower = new FinalityPoller(l1, settings.interval(), heights);
    sequencers = settings.sequencers().map(urls -> new HttpCertificates(genesis, urls));
    Optional<EthereumAddress> onDemand =
        settings.inbox().filter(_ -> settings.interval().isEmpty());
    Supplier<Certificates> certificates =
        () -> {
          Certificates peers = node.exchange().certificates();
          return sequencers.map(http -> http.after(peers)).orElse(peers);
        };
    StateUpdates updates =
        new StateUpdates(
            l1.scheduler(), new GuardedChain(node, settings, true), certificates, onDemand);
    Function<Destination, BatchWriter> create =
        to ->
            new BatchWriter(l1, address, settings.round(), settings.payer().orElseThrow(), to)
                .countingGasIn(node.gasBudget(address));
    writer =
        settings
            .payer()
            .map(_ ->
                kind.isEmpty()
                    ? create.apply(updates)
                    : kind.get().writer(genesis.hash(), updates, create));
    LOG.info("following the light client {} on L1", address);
    follower.start();
    writer.ifPresent(BatchWriter::start);
  }

  /**
   * Deploys a light client contract that starts with the network's first members, and waits until
   * it is mined.
   *
   * @param payer as for {@link Builder#payer}
   * @return the contract's address
   * @throws IllegalArgumentException if too few members have Ethereum addresses in the genesis
   */
  public static String deploy(URI provider, String payer, Genesis genesis)
      throws IOException, InterruptedException {
    Membership first = Membership.of(genesis);
    return deploy(provider, payer, first, Committees.hashOf(first));
  }

  /**
   * Deploys a light client contract that starts in the current epoch of a running node, and so
   * trusts no former member. Otherwise like {@link #deploy(URI, String, Genesis)}.
   */
  public static String deploy(URI provider, String payer, Settlement node)
      throws IOException, InterruptedException {
    OwnChain chain = node.exchange().requireRunning().chain();
    Membership current = chain.epochs().latest();
    Committees.requireStates(current);
    Hash committee = Committees.hashOf(chain.committee(current.epoch()), current.epoch());
    return deploy(provider, payer, current, committee);
  }

  private static String deploy(URI provider, String payer, Membership first, Hash committee)
      throws IOException, InterruptedException {
    try (L1Contracts l1 =
        L1Contracts.connect(Collections.singletonList(provider), payer, LOG::info)) {
      return l1.deployLightClient(first, committee);
    }
  }

  /**
   * Returns a builder for the contract at an address.
   *
   * @param providers JSON-RPC URLs of L1, at least one; the client fails over among them
   */
  public static Builder builder(String address, List<URI> providers) {
    Builder builder = new Builder(providers);
    builder.address = Optional.of(EthereumAddress.parse("the light client", address));
    return builder;
  }

  /** Returns the contract's height in a finalized L1 block; 0 if unknown. It never decreases. */
  public long settledHeight() {
    return follower.finalizedUntil();
  }

  /** Returns why the contract cannot be read or does not match this node's chain, if that is so. */
  public Optional<String> problem() {
    return guard.reason().or(() -> follower.fault().map(L1Fault::getMessage));
  }

  /** Returns this node's progress in posting states, or empty without a {@link Builder#payer}. */
  public Optional<WriterStatus> writer() {
    return writer.map(it ->
        new WriterStatus(
            it.writtenUntil(),
            it.stateUpdates(),
            it.gasUsedToday(),
            it.failure().map(L1Fault::getMessage)));
  }

  /** Stops the threads. A transaction that has been sent may still be mined. */
  @Override
  public void close() {
    writer.ifPresent(BatchWriter::close);
    sequencers.ifPresent(HttpCertificates::close);
    follower.close();
    onClose.run();
  }

  /** Configures a light client. Not thread-safe. */
  public static final class Builder {
    Optional<EthereumAddress> address = Optional.empty();
    private final Supplier<L1Client> clients;
    private Optional<Payer> payer = Optional.empty();
    Optional<EthereumAddress> inbox = Optional.empty();
    private Optional<Supplier<List<URI>>> sequencers = Optional.empty();
    private Optional<Duration> interval = Optional.empty();
    private long gasPerDay = WriterSettings.GAS_PER_DAY;
    private long maxGasPrice = WriterSettings.MAX_GAS_PRICE;
    private Consumer<BlockHeight> onSettled = _ -> {};

    Builder(List<URI> providers) {
      this(L1Client.opener(providers == null ? List.of() : providers));
    }

    Builder(Supplier<L1Client> clients) {
      this.clients = clients;
    }

    /**
     * Sets the L1 account with which this node posts states to the light client. Nothing else may
     * send from the account.
     *
     * @param secret a private key in hex, or a mnemonic, whose first account is used
     */
    public Builder payer(String secret) {
      payer = Optional.of(Payer.of(secret));
      return this;
    }

    /**
     * Makes the {@link #payer} also prove to an inbox or bridge contract which of its messages the
     * chain has delivered: the first at once, and later ones when half of the contract's time limit
     * for that has passed. A bridge accepts deposits only while some node does this. It needs
     * {@link Settlement.Builder#paths}, and does nothing if the inbox has no light client. It does
     * not work for the bridge of a state machine ({@code Rollup}).
     *
     * @param address the contract's address
     */
    public Builder inbox(String address) {
      inbox = Optional.of(EthereumAddress.parse("the inbox", address));
      return this;
    }

    /**
     * Sets how often to post a state, also on an idle chain, and to read L1's finality. By default,
     * a state is posted every minute; with a bridge as the {@link #inbox}, only in a minute in
     * which something needs one, and otherwise every hour or quarter of the bridge's window (its
     * time limit for confirmations), whichever is shorter. With a bridge, a longer interval than a
     * quarter of its window is cut to that.
     */
    public Builder interval(Duration period) {
      require(period.toMillis() > 0, "the interval must be at least 1 ms, not " + period);
      interval = Optional.of(period);
      return this;
    }

    /**
     * Sets the most gas that the {@link #payer} spends in 24 hours (default 500,000,000). A node
     * with a data directory keeps the count across restarts; any other counts from its start.
     */
    public Builder gasPerDay(long gas) {
      require(gas >= 0, "gasPerDay must be 0 or more, not " + gas);
      gasPerDay = gas;
      return this;
    }

    /** Sets the gas price in wei above which the node delays posting to L1 (default 500 gwei). */
    public Builder maxGasPrice(long wei) {
      require(wei >= 0, "maxGasPrice must be 0 or more, not " + wei);
      maxGasPrice = wei;
      return this;
    }

    /**
     * Sets the API URLs of sequencer nodes to ask for state signatures that do not arrive over the
     * node's transport. Nodes of earlier releases serve their signatures only over that API.
     */
    public Builder sequencers(List<URI> urls) {
      List<URI> copy = List.copyOf(urls);
      sequencers = copy.isEmpty() ? Optional.empty() : Optional.of(() -> copy);
      return this;
    }

    /**
     * Like {@link #sequencers}, for a list that changes, such as the URLs registered in a {@link
     * StakeTable}.
     *
     * @param urls returns the current URLs without blocking; each of them may be called
     */
    public Builder changingSequencers(Supplier<List<URI>> urls) {
      sequencers = Optional.of(urls);
      return this;
    }

    /** Sets a callback for each rise of the {@link #settledHeight}, on the thread that polls L1. */
    public Builder onSettled(Consumer<BlockHeight> callback) {
      onSettled = Objects.requireNonNull(callback, "callback");
      return this;
    }

    /**
     * Starts the threads that follow and update the contract, without waiting for L1. They pause
     * while the node is off the network. Close the result before the node. Do not wait for the node
     * to be ready first: after a forced rejoin, it signs nothing until these threads have found the
     * contract's newest state in its chain.
     *
     * @throws IllegalStateException if the node has not started
     */
    public LightClient start(Settlement node) {
      node.exchange(); // Throws if the node has not started, before anything is opened.
      node.guard.connect();
      Settings settings = connect();
      L1Client l1 = settings.l1();
      Optional<ChainKind> kind = inbox.map(at -> new BlockTreeKind(node, l1, at));
      Duration poll = L1Client.FASTEST_PACE;
      RepeatingTaskThread guard =
          new GuardedChain(node, settings, false).guard(kind, Optional.empty(), poll, poll);
      guard.start();
      return new LightClient(
          settings,
          address.orElseThrow(),
          node,
          kind,
          () -> {
            guard.close();
            l1.close();
          });
    }

    Settings connect() {
      L1Client l1 = clients.get();
      Optional<Sender> sender =
          payer.map(
              it -> Sender.writer(l1, it, WriterSettings.FEE_RAISE_DELAY, maxGasPrice, gasPerDay));
      return new Settings(l1, address, inbox, sender, interval, sequencers, onSettled);
    }

    private static void require(boolean condition, String message) {
      if (!condition) {
        throw new IllegalArgumentException(message);
      }
    }
  }
}
