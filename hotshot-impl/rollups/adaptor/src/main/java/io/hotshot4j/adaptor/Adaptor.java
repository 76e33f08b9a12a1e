package io.hotshot4j.adaptor;

import io.hotshot4j.adaptor.internal.AdaptorClients;
import io.hotshot4j.adaptor.internal.Follower;
import io.hotshot4j.adaptor.internal.Namespace;
import io.hotshot4j.adaptor.internal.SubmitApi;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.client.HotShotClient;
import io.hotshot4j.ethereum.internal.l1.L1Client;
import io.hotshot4j.ethereum.internal.l1.Payer;
import io.hotshot4j.ethereum.internal.l1.WriterSettings;
import io.hotshot4j.ethereum.internal.types.EthereumAddress;
import io.hotshot4j.light.Checkpoint;
import io.hotshot4j.support.internal.file.DirectoryLock;
import io.hotshot4j.support.internal.file.DurableFiles;
import io.hotshot4j.support.internal.file.PrivateFiles;
import io.hotshot4j.support.internal.lifecycle.CloseableStack;
import io.hotshot4j.support.internal.thread.RepeatingTaskThread;
import io.hotshot4j.support.internal.time.Scheduler;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Connects a {@link RollupNode} to a HotShot network, whose nodes it does not trust. It gives the
 * rollup node each verified transaction of its namespace once and in order, submits transactions,
 * and posts batches to L1. It runs on its own threads until it is closed. Thread-safe.
 */
public final class Adaptor implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(Adaptor.class);
  private static final Duration TICK = Duration.ofMillis(250);
  private static final Duration AFTER_DEFECT = Duration.ofSeconds(5);

  /**
   * How long the start waits, if the rollup node has no stored {@link Position}, to learn whether
   * the HotShot nodes belong to another network.
   */
  private static final Duration FIRST_START_WAIT = Duration.ofSeconds(10);

  private static final Duration RESTART_WAIT = Duration.ofSeconds(2);

  private final CloseableStack parts;
  private final NetworkLink network;
  private final OpaqueOutbox outbox;
  private final NodeFeed feed;
  private final Optional<ContractLink> contract;

  private Adaptor(Builder settings, CloseableStack parts) throws IOException {
    this.parts = parts;
    Hash genesis = settings.genesis;
    long namespace = settings.namespace;
    if (settings.storage.isPresent()) {
      parts.add(lock(settings.storage.get()));
    }
    Optional<Position> position = settings.node.position();
    position.ifPresent(it -> NodeFeed.requireOwn(it, genesis, namespace));
    CloseableStack clients = parts.add(resources());
    network = new NetworkLink(settings.connector(clients, position.flatMap(Position::checkpoint)));
    Namespace source = Namespace.of(() -> network.client().orElseThrow(), namespace);
    contract =
        settings
            .writer()
            .map(it ->
                new ContractLink(
                    parts.add(L1Client.open(settings.providers)),
                    it,
                    genesis,
                    source,
                    namespace,
                    settings.firstHeight));
    long given = settings.firstHeight.orElse(1L);
    Follower.NodeCall<Long> firstHeight =
        contract.isPresent() ? contract.get()::firstHeight : () -> given;
    if (position.isEmpty()) {
      firstHeight.call();
    }

    ExecutorService sender =
        Executors.newSingleThreadExecutor(Thread.ofPlatform().name("rollup-submit").factory());
    outbox =
        parts.add(
            new OpaqueOutbox(
                SubmitApi.of(network::client, namespace),
                genesis,
                namespace,
                settings.storage,
                sender,
                System::nanoTime));
    parts.add(() -> {
      sender.shutdownNow();
      sender.awaitTermination(10, TimeUnit.SECONDS);
    });
    feed =
        new NodeFeed(
            source,
            settings.node,
            firstHeight,
            height ->
                new Position(
                    genesis,
                    namespace,
                    height,
                    network.client().flatMap(HotShotClient::checkpoint)),
            outbox::decided,
            Scheduler.SYSTEM);
    parts.add(new RepeatingTaskThread("rollup-outbox", this::tick, Adaptor::tickFailed)).start();
    Supplier<List<URI>> nodes = AdaptorClients.allNodes(settings.nodes, settings.further);
    Optional<Payer> payer = settings.payer;
    Optional<Path> storage = settings.storage;
    CloseableStack readers = parts.add(resources());
    parts
        .add(network)
        .start(hotshot -> {
          contract.ifPresent(link -> link.start(readers, hotshot, payer, nodes, storage));
          readers.add(feed).follower().start();
        });
    network.requireRightSettings(position.isEmpty() ? FIRST_START_WAIT : RESTART_WAIT);
  }

  private static CloseableStack resources() {
    return new CloseableStack(e ->
        LOG.warn(
            "closing failed; the shutdown continues. Please report this bug with the stack"
                + " trace",
            e));
  }

  /**
   * Returns a builder.
   *
   * @param genesis the network's genesis hash, from a source that you trust
   * @param nodes API URLs of HotShot nodes, in the order in which to try them
   * @param namespace the rollup's namespace, an unsigned number
   */
  public static Builder builder(Hash genesis, List<URI> nodes, long namespace, RollupNode node) {
    return new Builder(genesis, nodes, namespace, node);
  }

  private static DirectoryLock lock(Path directory) throws IOException {
    DurableFiles.createDirectories(directory);
    PrivateFiles.restrictDirectory(directory, "outbox.");
    return DirectoryLock.tryLock(directory, "outbox.lock")
        .orElseThrow(() -> new IOException("another adaptor is using " + directory));
  }

  private Duration tick() {
    outbox.tick(feed.hasCaughtUp());
    return TICK;
  }

  private static Duration tickFailed(RuntimeException defect) {
    LOG.error(
        "checking pending transactions failed; the adaptor continues. Please report this"
            + " bug with the stack trace",
        defect);
    return AFTER_DEFECT;
  }

  /**
   * Accepts a transaction, and submits it until it is decided. With {@link Builder#storage} it is
   * on disk when this method returns; concurrent calls share a sync.
   *
   * <p>Transactions may be decided in another order, and after a failover more than once. Equal
   * bytes count as one transaction while HotShot's duplicate detection remembers them. So give each
   * one a nonce.
   *
   * <p>The network's block size is unknown until a node has responded. A transaction that is
   * accepted before then and exceeds it is dropped, with an error in the log.
   *
   * @return the hash with which the rollup node will get it
   * @throws IOException if the queue of pending transactions is full, or cannot be written; in the
   *     second case the transaction may still be decided
   * @throws IllegalArgumentException if it exceeds 512 KiB, or the network's block size
   * @throws IllegalStateException if the adaptor is closed
   */
  public Hash submit(Bytes transaction) throws IOException {
    return outbox.add(transaction);
  }

  /** Returns the current status. It sends no request. */
  public AdaptorStatus status() {
    Optional<String> problem =
        reason(parts.isClosed() ? "the adaptor is closed" : network.problem())
            .or(() -> reason(feed.problem()));
    return new AdaptorStatus(
        feed.follower().reached(),
        feed.follower().networkHeight(),
        contract.map(ContractLink::finalizedUntil).orElse(0L),
        outbox.size(),
        problem,
        reason(outbox.problem()),
        contract.map(ContractLink::problem).flatMap(Adaptor::reason));
  }

  private static Optional<String> reason(String text) {
    return Optional.of(text).filter(it -> !it.isEmpty());
  }

  /**
   * Stops the adaptor and waits for its threads. A running call to the rollup node is interrupted
   * only after 10 seconds. Pending transactions stay in the storage directory.
   */
  @Override
  public void close() {
    parts.close();
  }

  /** The settings of an adaptor. Not thread-safe. */
  public static final class Builder {
    private final Hash genesis;
    private final List<URI> nodes;
    private final long namespace;
    private final RollupNode node;
    private Supplier<List<URI>> further = List::of;
    private UnaryOperator<HotShotClient> client = UnaryOperator.identity();
    private Optional<Path> storage = Optional.empty();
    private Optional<Long> firstHeight = Optional.empty();
    private Optional<EthereumAddress> contract = Optional.empty();
    private List<URI> providers = List.of();
    private Optional<Payer> payer = Optional.empty();
    private Optional<EthereumAddress> inbox = Optional.empty();
    private Duration interval = Duration.ofMinutes(1);
    private Optional<Duration> maxStateAge = Optional.empty();
    private long gasPerDay = WriterSettings.GAS_PER_DAY;
    private long maxGasPrice = WriterSettings.MAX_GAS_PRICE;

    private Builder(Hash genesis, List<URI> nodes, long namespace, RollupNode node) {
      this.genesis = Objects.requireNonNull(genesis);
      this.nodes = List.copyOf(nodes);
      this.namespace = namespace;
      this.node = Objects.requireNonNull(node);
      require(!nodes.isEmpty(), "an adaptor needs the URL of at least one HotShot node");
    }

    /**
     * Stores the pending transactions, and the gas used towards the {@link #gasPerDay} limit, in
     * this directory. By default they are only in memory.
     */
    public Builder storage(Path directory) {
      storage = Optional.of(directory);
      return this;
    }

    /**
     * Sets the height of the rollup's first HotShot block. The default is the height recorded in
     * the rollup's L1 contract, or 1 without a contract.
     */
    public Builder firstHeight(long height) {
      Position.requireHeight(height);
      firstHeight = Optional.of(height);
      return this;
    }

    /**
     * Configures the HotShot client, for example with an access token or a trusted {@link
     * Checkpoint}. If the rollup node's {@link Position} has a later checkpoint, that one is used.
     */
    public Builder client(UnaryOperator<HotShotClient> settings) {
      client = Objects.requireNonNull(settings);
      return this;
    }

    /**
     * Adds a changing list of HotShot nodes to fall back on, as for {@link
     * HotShotClient#withFurtherNodes}. When posting to L1, the adaptor also asks them for members'
     * signatures.
     */
    public Builder furtherNodes(Supplier<List<URI>> nodes) {
      further = Objects.requireNonNull(nodes);
      return this;
    }

    /**
     * Makes the adaptor read the rollup's {@linkplain RollupContract contract} at this address,
     * through these JSON-RPC URLs of L1.
     */
    public Builder contract(String address, List<URI> providers) {
      require(!providers.isEmpty(), "a contract needs the URL of at least one L1 provider");
      this.contract = Optional.of(EthereumAddress.parse(address));
      this.providers = List.copyOf(providers);
      return this;
    }

    /**
     * Makes the adaptor post batches to the rollup contract, paid for by this L1 account. If the
     * contract takes the transactions themselves (phase 1), the account must be its operator. If it
     * takes signed commitments (phase 2), the adaptor's HotShot nodes must include members with
     * more than two thirds of the stake.
     *
     * @param secret a private key in hex, or a mnemonic, whose first account is used
     */
    public Builder payer(String secret) {
      payer = Optional.of(Payer.of(secret));
      return this;
    }

    /**
     * Makes the {@link #payer} also prove to the inbox contract at this address which of its
     * messages from L1 the HotShot chain has delivered.
     */
    public Builder inbox(String address) {
      inbox = Optional.of(EthereumAddress.parse(address));
      return this;
    }

    /**
     * Sets the time between batches posted to L1, and between reads of the rollup contract (default
     * 1 minute).
     */
    public Builder interval(Duration time) {
      require(time.toMillis() > 0, "the interval must be at least 1 ms, not " + time);
      interval = time;
      return this;
    }

    /**
     * Sets how old the newest HotShot state in the L1 light client contract may get before the
     * adaptor posts a new one although the rollup has no transactions; zero for never. The default
     * is five times the {@link #interval}.
     */
    public Builder maxStateAge(Duration age) {
      require(!age.isNegative(), "the age must be zero or more, not " + age);
      maxStateAge = Optional.of(age);
      return this;
    }

    /** Limits the gas that the adaptor's L1 transactions use in 24 hours (default 500,000,000). */
    public Builder gasPerDay(long gas) {
      require(gas > 0, "the gas per day must be at least 1, not " + gas);
      gasPerDay = gas;
      return this;
    }

    /**
     * Limits the gas price of the adaptor's L1 transactions, in wei (default 500 gwei). While the
     * price is higher, no batch is posted.
     */
    public Builder maxGasPrice(long wei) {
      require(wei > 0, "the gas price must be at least 1 wei, not " + wei);
      maxGasPrice = wei;
      return this;
    }

    /**
     * Starts an adaptor, also while the HotShot nodes are down. It waits for them for at most 10
     * seconds, or 2 if the rollup node has a stored {@link Position}. Later failures are retried,
     * and shown by {@link Adaptor#status}.
     *
     * @throws IOException if all nodes report another genesis in that time, if the directory or the
     *     position cannot be used, or if the rollup node is new and the contract is unreadable or
     *     another rollup's
     * @throws IllegalArgumentException if the position or the directory belongs to another rollup,
     *     or {@link #payer} is set without {@link #contract}, or {@link #inbox} without a payer
     */
    public Adaptor start() throws IOException {
      require(payer.isEmpty() || contract.isPresent(), "a payer needs a contract to write to");
      require(inbox.isEmpty() || payer.isPresent(), "confirming an inbox needs a payer");
      CloseableStack parts = resources();
      try {
        return new Adaptor(this, parts);
      } catch (IOException | RuntimeException e) {
        // Failure policy: a failed start leaves no thread or lock behind.
        parts.close();
        throw e;
      }
    }

    /**
     * Returns a function that connects the HotShot client. Later changes of this builder do not
     * affect it.
     */
    private Supplier<HotShotClient> connector(CloseableStack parts, Optional<Checkpoint> stored) {
      Supplier<List<URI>> more = further;
      UnaryOperator<HotShotClient> configure = client;
      return () -> {
        HotShotClient plain = AdaptorClients.connect(genesis, nodes, more);
        try {
          HotShotClient own = configure.apply(plain);
          long given = own.checkpoint().map(it -> it.height().value()).orElse(-1L);
          parts.add(plain);
          return stored
              .filter(it -> it.height().value() > given)
              .map(own::withCheckpoint)
              .orElse(own);
        } catch (RuntimeException e) {
          // Failure policy: a failed attempt leaves no thread behind.
          plain.close();
          throw e;
        }
      };
    }

    private Optional<WriterSettings> writer() {
      Duration age = maxStateAge.orElse(interval.multipliedBy(5));
      return contract.map(at ->
          new WriterSettings(
              at, interval, WriterSettings.FEE_RAISE_DELAY, gasPerDay, maxGasPrice, age, inbox));
    }

    private static void require(boolean condition, String message) {
      if (!condition) {
        throw new IllegalArgumentException(message);
      }
    }
  }
}
