package io.hotshot4j.engine;

import io.hotshot4j.api.DivergenceException;
import io.hotshot4j.api.HotShotNode;
import io.hotshot4j.api.ManagedApplication;
import io.hotshot4j.api.Timing;
import io.hotshot4j.api.app.BlockDraft;
import io.hotshot4j.api.app.BlockStamp;
import io.hotshot4j.api.app.BuildContext;
import io.hotshot4j.api.app.DecidedBlock;
import io.hotshot4j.api.app.ProposedBlock;
import io.hotshot4j.api.app.SnapshotApplication;
import io.hotshot4j.api.app.StateRef;
import io.hotshot4j.api.app.Verdict;
import io.hotshot4j.api.app.VoteContext;
import io.hotshot4j.api.crypto.Verifier;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Membership;
import io.hotshot4j.api.types.Payload;
import io.hotshot4j.api.types.ProposerSchedule;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.engine.internal.relay.Relay;
import io.hotshot4j.ethereum.internal.types.EthereumAddress;
import io.hotshot4j.l1.L1Source;
import io.hotshot4j.light.NamespaceTree;
import io.hotshot4j.support.internal.thread.DaemonThreads;
import io.hotshot4j.transport.PeerId;
import io.hotshot4j.transport.Transport;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;
import org.jspecify.annotations.Nullable;

/**
 * An application whose state is that of an Ethereum execution client. The state commitment is the
 * hash of the latest execution block.
 *
 * <p>A {@code Node} of hotshot-node manages it. Start a bare engine with the {@link #timing} and
 * the {@linkplain #wrapTransport wrapped transport}, and then {@link #attach} it. To stop, close
 * the node, this application and the client, in that order.
 *
 * <p>While the client is unavailable the member does not vote, and it resumes by itself. The node
 * stops if the client belongs to another chain or rejects a decided block. It must keep all blocks,
 * unless {@linkplain Builder#snapshots snapshots} are enabled. The application data in block
 * headers is neither used nor checked, apart from the {@linkplain Builder#followL1 L1 position}, so
 * an application that wraps this one may use it.
 *
 * <p>Pruning and the features that use L1 need more setup:
 *
 * <ul>
 *   <li>To prune blocks, set {@link Builder#snapshots}, enable snapshots in the node's options, and
 *       give a client that must sync a peer (doc/rollups/evm-operations.md#prune-old-blocks).
 *   <li>To let {@code finalized} follow settlement, set {@link Builder#finalizeOnSettlement}, and
 *       pass {@link #onSettled} to the light client's {@code onSettled}.
 *   <li>To follow L1, call {@code followL1(source, Ed25519.verifier())} on all nodes, from the
 *       genesis or all at once. A member's source is an {@code L1Follower}, which you also add with
 *       {@code NodeExtension.following}. Changes of members then need {@code Members} with {@code
 *       ChainFormat.EXECUTED}. A chain that has begun with {@code Members.create()} cannot follow
 *       L1, and such a node refuses to start.
 *   <li>For a bridge, create the genesis with {@code Settlement.genesis(members, l1ChainId)}. Build
 *       the follower with {@code allowBridge}, whose function <b>must make both checks that its
 *       Javadoc names</b>. The {@code Settlement} needs the root and the paths of the block tree,
 *       and {@code Members} with {@code keepAddresses}. Give the writer that posts states to L1 the
 *       bridge's address as {@code inbox}, which keeps the bridge open.
 * </ul>
 */
public abstract sealed class EngineApplication implements ManagedApplication
    permits BasicApplication {
  private final DaemonThreads threads = new DaemonThreads();
  private final List<ScheduledExecutorService> executors = new ArrayList<>();
  private final InstantSource clock;
  private final SlotSchedule pace;
  private final ClientState client;
  final Follower follower;
  private final Worker worker;
  private final Pacer pacer;
  private final BlockProducer producer;
  private final BlockChecker checker;
  private final RelayedPool pool;
  private final StallWatch stalls;
  private final ForkCheck forkCheck;
  private final Fees fees;
  private final Peers peers;
  final Decisions decisions;
  final Positions positions;

  private volatile ProposerSchedule proposers;
  private volatile @Nullable HotShotNode node;

  EngineApplication(Builder builder) {
    EngineApi api = builder.client.api();
    Duration period = builder.blockPeriod;
    pace = new SlotSchedule(period.toMillis(), builder.idlePeriod.orElse(period).toMillis());
    fees =
        new Fees(
            builder.genesis,
            builder.recipients.orElse(FeeRecipients.BURN),
            builder.feeAddress,
            builder.clock);
    peers =
        new Peers(builder.forks, builder.approvesFeeAddresses, fees, builder.clock, newThread());
    BlockRules rules = new BlockRules(builder.forks, fees, pace.isSubsecond() ? 0 : 1);
    DecidedChain chain = new DecidedChain(height -> Objects.requireNonNull(node).decided(height));
    clock = builder.clock;
    Duration buildTime =
        builder.buildTime.orElse(Duration.ofMillis(Math.min(100, period.toMillis() / 4)));
    proposers = ProposerSchedule.of(builder.genesis);
    client = new ClientState(api, builder.forks, builder.genesis.initialState(), clock);
    PeerSync peerSync =
        new PeerSync(
            api,
            builder.client.eth(),
            builder.forks,
            builder.finalizesOnSettlement,
            builder.hasSnapshots);
    follower =
        new Follower(
            client, chain, peerSync, builder.finalizesOnSettlement, clock, this::onProgress);
    worker = new Worker(newThread(), follower::synchronize);
    pacer = new Pacer(pace, clock, newThread(), this::usableTip);
    pool =
        new RelayedPool(
            builder.client.eth().map(eth -> new Relay(eth, newThread(), System::nanoTime, period)));
    stalls = new StallWatch(pace, clock);
    forkCheck = new ForkCheck(api, builder.forks, clock);
    positions = new Positions(builder.l1, chain, epoch -> membership(epoch).committee());
    Parts parts = new Parts(api, client, follower, chain, worker, rules, positions, pace);
    producer = new BlockProducer(parts, buildTime, clock, pool::fill);
    decisions = new Decisions(parts, stalls, producer.headStart, pool);
    GasLimitWarning gasLimit = new GasLimitWarning(builder.forks);
    checker =
        new BlockChecker(
            parts,
            accepted -> {
              pacer.onProposed(accepted.tip());
              gasLimit.check(
                  accepted.block(),
                  membership(accepted.carrier().leaf().epoch()).limits(),
                  positions.reservedBytes(accepted.carrier()));
            });
  }

  /**
   * Returns a builder.
   *
   * @param genesis the network's genesis, whose initial state is the {@linkplain
   *     EngineClient#genesisHash hash of the client's block 0}, or of a {@linkplain
   *     EngineClient#blockHash later block}
   * @throws IllegalArgumentException if the genesis has no initial state, or has a DA committee
   */
  public static Builder builder(EngineClient client, Genesis genesis, ForkSchedule forks) {
    return new Builder(client, genesis, forks);
  }

  /** The settings of an application. */
  public static final class Builder {
    private static final Duration LONGEST = Duration.ofHours(1);

    private final EngineClient client;
    private final Genesis genesis;
    private final ForkSchedule forks;
    private Duration blockPeriod = Duration.ofSeconds(1);
    private Optional<Duration> buildTime = Optional.empty();
    private Optional<Duration> idlePeriod = Optional.empty();
    private Optional<FeeRecipients> recipients = Optional.empty();
    private Optional<Bytes> feeAddress = Optional.empty();
    private boolean approvesFeeAddresses;
    private boolean finalizesOnSettlement;
    private boolean hasSnapshots;
    private Optional<Positions.Following> l1 = Optional.empty();
    private InstantSource clock = InstantSource.system();

    private Builder(EngineClient client, Genesis genesis, ForkSchedule forks) {
      if (genesis.initialState().equals(Hash.ZERO)) {
        throw new IllegalArgumentException(
            "the genesis has no initial state; set it to the hash of execution block 0");
      }
      if (genesis.availability().isDispersed()) {
        throw new IllegalArgumentException(
            "an EVM chain cannot have a DA committee, because every member executes every block");
      }
      this.client = Objects.requireNonNull(client);
      this.genesis = genesis;
      this.forks = Objects.requireNonNull(forks);
    }

    /**
     * Sets the time between execution blocks: whole seconds up to 10 minutes, or 10 to 999 ms. The
     * default is 1 s. Use the same value on all members. Below a second, consecutive blocks may
     * have the same timestamp, which unmodified clients reject.
     */
    public Builder blockPeriod(Duration period) {
      if (period.toMillis() < 10 || period.compareTo(Duration.ofMinutes(10)) > 0) {
        throw new IllegalArgumentException(
            "the block period must be from 10 ms to 10 minutes, not " + period.toMillis() + " ms");
      }
      if (period.toSeconds() > 0 && period.getNano() != 0) {
        throw new IllegalArgumentException(
            "a block period above 1 s must be whole seconds, not " + period.toMillis() + " ms");
      }
      blockPeriod = period;
      return this;
    }

    /**
     * Sets how long the client may fill a block with transactions. It adds to the latency, and must
     * be shorter than the period. The default is 100 ms, or a quarter of the period if that is
     * less.
     */
    public Builder buildTime(Duration time) {
      buildTime = Optional.of(requireRange("build time", time));
      return this;
    }

    /**
     * Sets the time between execution blocks while there are no transactions, up to an hour. The
     * default is the block period.
     */
    public Builder idlePeriod(Duration period) {
      idlePeriod = Optional.of(requireRange("idle period", period));
      return this;
    }

    /**
     * Sets the function that names the fee recipient of each proposer's blocks, which must be the
     * same on all members. Without a {@link #feeAddress} it is required, and with one it defaults
     * to {@link FeeRecipients#BURN}.
     */
    public Builder feeRecipients(FeeRecipients function) {
      recipients = Optional.of(function);
      return this;
    }

    /**
     * Sets the address that receives the fees of this member's blocks, once the {@linkplain
     * FeeRecipients#allowFeeAddresses genesis} or a {@linkplain #approveFeeAddresses switch} allows
     * it. It is {@code 0x} and 40 hex digits; mixed case must be an EIP-55 checksum.
     */
    public Builder feeAddress(String address) {
      feeAddress = Optional.of(EthereumAddress.parse(address).bytes());
      return this;
    }

    /**
     * Sets whether this member approves switching a running network to {@linkplain #feeAddress fee
     * addresses} that each leader chooses. The switch is permanent, and takes place once all
     * members approve.
     */
    public Builder approveFeeAddresses(boolean approves) {
      approvesFeeAddresses = approves;
      return this;
    }

    /**
     * Sets whether the execution client's {@code finalized} block follows the height settled on L1,
     * as reported to {@link #onSettled}. By default it is the latest decided block, as the {@code
     * safe} block always is.
     */
    public Builder finalizeOnSettlement(boolean enabled) {
      finalizesOnSettlement = enabled;
      return this;
    }

    /**
     * Makes the application a {@link SnapshotApplication}, so that the node may prune its blocks. A
     * node with empty storage then starts from a peer's snapshot. A client that needs blocks that
     * its node lacks is told to sync, so it must have peers of its own. Off by default.
     */
    public Builder snapshots(boolean enabled) {
      hasSnapshots = enabled;
      return this;
    }

    /**
     * Makes the chain accept batches of messages from L1, and mint their deposits. All nodes need
     * this before the first batch. A header's application data then starts with how far the chain
     * has followed L1, so an application that wraps this one must put this one's data first, as
     * {@code ChainFormat.EXECUTED} does, and must not start its own with the byte 3.
     *
     * @param source an {@code L1Follower}, or {@link L1Source#NONE} if this node does not read L1
     */
    public Builder followL1(L1Source source, Verifier verifier) {
      l1 = Optional.of(Positions.Following.of(genesis, source, verifier));
      return this;
    }

    Builder clock(InstantSource source) {
      clock = source;
      return this;
    }

    /**
     * Creates the application.
     *
     * @throws IllegalArgumentException if the build time or idle period does not fit the period
     * @throws IllegalStateException if neither {@link #feeAddress} nor {@link #feeRecipients} is
     *     set
     */
    public EngineApplication build() {
      if (buildTime.filter(time -> time.compareTo(blockPeriod) >= 0).isPresent()) {
        throw new IllegalArgumentException(
            "the build time must be shorter than the block period of %d ms"
                .formatted(blockPeriod.toMillis()));
      }
      if (idlePeriod.filter(idle -> idle.compareTo(blockPeriod) < 0).isPresent()) {
        throw new IllegalArgumentException(
            "the idle period must be at least the block period of %d ms"
                .formatted(blockPeriod.toMillis()));
      }
      if (feeAddress.isEmpty() && recipients.isEmpty()) {
        throw new IllegalStateException(
            "choose who receives the priority fees of this member's blocks: set feeAddress, or"
                + " feeRecipients(FeeRecipients.BURN) to destroy them");
      }
      return hasSnapshots ? new PrunableApplication(this) : new BasicApplication(this);
    }

    private static Duration requireRange(String what, Duration value) {
      if (value.isNegative() || value.compareTo(LONGEST) > 0) {
        throw new IllegalArgumentException(
            "the %s must be from 0 to 1 h, not %s".formatted(what, value));
      }
      return value;
    }
  }

  private ScheduledExecutorService newThread() {
    var executor =
        new ScheduledThreadPoolExecutor(
            1, threads.platform("hotshot-engine"), new ThreadPoolExecutor.DiscardPolicy());
    executors.add(executor);
    return executor;
  }

  /**
   * Returns the timing that the node needs: only the block period triggers a block, and the upper
   * limit of the view timeout is at least five times the period plus 65 s. The adaptive timeout
   * still ends the view of a failed leader after about a second.
   *
   * @param base provides the view timeout, if that is longer, and its backoff
   */
  @Override
  public Timing timing(Timing base) {
    return pace.timing(base);
  }

  /**
   * Objects to a genesis that does not {@linkplain FeeRecipients#allowFeeAddresses allow fee
   * addresses}.
   */
  @Override
  public Optional<String> objectionToBootstrap() {
    return fees.allowsAddressesAfter(Optional.empty())
        ? Optional.empty()
        : Optional.of(
            "the genesis has state rules version 1: put \"stateRules\": %d into its file"
                .formatted(Fees.SECOND_RULES.rules()));
  }

  /**
   * Wraps the node's transport so that it also carries the messages in which members announce their
   * fork schedules and whether they approve {@linkplain Builder#feeAddress fee addresses}.
   */
  @Override
  public Transport wrapTransport(PeerId self, Transport transport) {
    return peers.wrap(self, transport);
  }

  /**
   * Connects the started node that runs this application. No block is built, accepted or applied
   * before that. Does not block.
   *
   * @throws IllegalStateException if a node is attached already
   * @throws EngineException if the node has pruned the block that records how far the chain has
   *     followed L1, or if it reads L1 and a batch may not fit in a block
   */
  @Override
  public synchronized void attach(HotShotNode running) {
    if (node != null) {
      throw new IllegalStateException("a node is attached already");
    }
    positions.requireCapacity(running.epochs());
    node = running;
    running.termination().thenAccept(ended -> ended.cause().ifPresent(this::onNodeFailed));
    decisions.start();
    pacer.start(running);
    pool.start(running);
    stalls.onProgress();
    forkCheck.start(worker);
    peers.start(running, follower::tip);
  }

  /**
   * Marks the execution client as permanently unusable if the node has failed with a {@link
   * DivergenceException}. A client usually diverges by rejecting a certified block, and only the
   * node knows that the block is certified.
   */
  private void onNodeFailed(Throwable cause) {
    if (cause instanceof DivergenceException divergence) {
      worker.stop(divergence);
    }
  }

  /**
   * Reports that L1 has settled the chain up to a HotShot height. If the application {@linkplain
   * Builder#finalizeOnSettlement finalizes on settlement}, the client's {@code finalized} block
   * follows once the node has reached that height. Does not block.
   */
  public void onSettled(BlockHeight height) {
    decisions.onSettled(height);
  }

  /** Returns the current status. */
  public EngineStatus status() {
    EngineApi.ForkChoice confirmed = client.confirmed();
    return new CurrentStatus(
        worker.trouble(),
        follower.tip().map(tip -> tip.id().number()).orElse(0L),
        client.anchor().number(),
        confirmed.safe().number(),
        confirmed.finalized().number(),
        producer.built(),
        pool.relayed(),
        worker.failures(),
        worker.hasDiverged(),
        stalls.stall(),
        forkCheck.mismatch().or(peers.forks::mismatch),
        fees.allowsAddressesAfter(follower.tip()));
  }

  /**
   * Returns a stage that fails as soon as the member must stop: with an {@link EngineException} if
   * the client belongs to another chain, or a {@link DivergenceException}. The node itself stops at
   * its next decided block. The stage completes normally on {@link #close}.
   */
  @Override
  public CompletionStage<@Nullable Void> failure() {
    return worker.ended();
  }

  private Membership membership(Epoch epoch) {
    return Objects.requireNonNull(node).epochs().membership(epoch).orElseThrow();
  }

  private Optional<Tip> usableTip() {
    return follower.tip().filter(_ -> worker.trouble().isEmpty());
  }

  private void onProgress(String progress) {
    worker.report(progress);
  }

  // ---------------------------------------------------------------- called by the node

  @Override
  public Optional<String> unreadyReason() {
    return worker.trouble().or(stalls::stall);
  }

  @Override
  public void setProposerSchedule(ProposerSchedule schedule) {
    proposers = schedule;
  }

  /**
   * Returns {@code lastDecided} as the height to resume at, or throws if the execution client
   * belongs to another chain. The client gets the blocks that it lacks once the node is attached,
   * as it does whenever it falls behind.
   */
  @Override
  public BlockHeight onStart(BlockHeight lastDecided) {
    follower.checkClient(lastDecided);
    decisions.resume(lastDecided);
    return lastDecided;
  }

  @Override
  public Hash commit(Payload payload) {
    return NamespaceTree.of(payload).commitment();
  }

  @Override
  public CompletionStage<BlockDraft> build(BuildContext context, BlockStamp stamp) {
    return producer
        .build(context, stamp)
        .whenComplete(
            (_, failure) -> Optional.ofNullable(failure).ifPresent(stalls::onBuildFailed));
  }

  @Override
  public CompletionStage<Verdict> validate(ProposedBlock block) {
    return validate(block, false);
  }

  /**
   * Validates a block, and also withholds the vote from an execution block that is dated over 12 s
   * before its HotShot header, or that has its parent's timestamp although this member's block
   * period is 1 s or more.
   */
  @Override
  public CompletionStage<Verdict> validateForVote(ProposedBlock block, VoteContext vote) {
    return validate(block, true);
  }

  private CompletionStage<Verdict> validate(ProposedBlock block, boolean isForVote) {
    if (decisions.isReplayed(block.block().height())) {
      StateRef decided = StateRef.of(block.block().header().stateCommitment());
      return CompletableFuture.completedStage(Verdict.accept(decided));
    }
    return worker.call(() -> {
      Verdict verdict = checker.validate(block, proposers.proposer(block.block()), isForVote);
      if (verdict instanceof Verdict.Accepted) {
        producer.headStart.onAccepted(block.block(), proposers);
      }
      return verdict;
    });
  }

  /**
   * Passes a decided block to the execution client. The stage completes once the client has
   * answered VALID, or without that if the client is syncing from its peers.
   */
  @Override
  public CompletionStage<@Nullable Void> onDecide(DecidedBlock block) {
    if (decisions.isReplayed(block.height())) {
      return CompletableFuture.completedStage(null);
    }
    return decisions.onDecide(block).thenRun(pacer::consider);
  }

  /**
   * Returns why the node's pool must reject a transaction, or empty for an Ethereum transaction
   * that can be relayed, which it also sends to the execution client's pool.
   */
  @Override
  public Optional<String> objectionTo(Transaction transaction) {
    return pool.objectionTo(transaction);
  }

  /**
   * Returns a reason to evict a transaction from the node's pool once it has been pending for a
   * minute, or ten block periods if that is longer. It stays in the execution clients' pools.
   */
  @Override
  public Optional<String> objectionToPending(Transaction transaction) {
    return pool.objectionToPending(transaction);
  }

  /** Stops the application's threads. It does not close the node or the client. */
  @Override
  public void close() {
    executors.forEach(ScheduledExecutorService::shutdownNow);
    threads.end(executors);
    worker.onClosed();
  }
}
