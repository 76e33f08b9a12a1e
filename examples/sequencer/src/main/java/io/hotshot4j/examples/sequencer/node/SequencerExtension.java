package io.hotshot4j.examples.sequencer.node;

import static java.util.Objects.requireNonNull;

import io.hotshot4j.api.HotShotNode;
import io.hotshot4j.api.NodeOptions;
import io.hotshot4j.api.PoolLimits;
import io.hotshot4j.api.app.Application;
import io.hotshot4j.api.app.SnapshotApplication;
import io.hotshot4j.api.storage.ConsensusStorage;
import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.BlockLimits;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.examples.sequencer.live.WatchedTransport;
import io.hotshot4j.examples.sequencer.members.ExecutingApplication;
import io.hotshot4j.node.Node;
import io.hotshot4j.node.NodeExtension;
import io.hotshot4j.node.NodeHome;
import io.hotshot4j.node.NodeRun;
import io.hotshot4j.node.members.ChainFormat;
import io.hotshot4j.node.members.Members;
import io.hotshot4j.query.ArchiveWriter;
import io.hotshot4j.query.QueryException;
import io.hotshot4j.query.internal.shared.StoredChain;
import io.hotshot4j.query.store.ForgettingSequencer;
import io.hotshot4j.query.store.QueryStore;
import io.hotshot4j.query.store.SequencerApplication;
import io.hotshot4j.settlement.Settlement;
import io.hotshot4j.storage.MemoryStorage;
import io.hotshot4j.support.internal.time.BlockSpacingCodec;
import io.hotshot4j.transport.Transport;
import io.hotshot4j.transport.nats.NatsOptions;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Connects the consensus engine, each time it starts, to the sequencer's transports, query database
 * and HTTP API. The node calls it for one run of the engine at a time.
 */
final class SequencerExtension implements NodeExtension {
  private static final Logger LOG = LoggerFactory.getLogger(SequencerExtension.class);

  /** The number of blocks between two snapshots, from which new nodes start. */
  private static final long SNAPSHOT_EVERY = 500;

  private final SequencerSettings settings;
  private final Identity identity;
  private final Optional<NodeHome> state;
  private final QueryStore database;
  private final Optional<LogPayloads> payloads;
  private final SequencerGateway gateway;
  private final Optional<Execution> execution;
  private final Optional<NatsOptions> nats;
  private final Members members;
  private final Settlement settlement;
  private final SubmitGate gate;

  /** Whether the consensus engine has run in this process. */
  private volatile boolean hasStarted;

  // The parts of the current run, in the order of their creation.
  private @Nullable Retainer retainer;
  private @Nullable ArchiveWriter archive;
  private volatile Optional<TreeCheck> treeCheck = Optional.empty();
  private volatile Optional<SnapshotTrees> snapshotTrees = Optional.empty();
  private volatile Optional<HotShotNode> engine = Optional.empty();

  SequencerExtension(
      SequencerSettings settings,
      Identity identity,
      Optional<NodeHome> state,
      QueryStore database,
      Optional<LogPayloads> payloads,
      SequencerGateway gateway,
      Optional<Execution> execution,
      Optional<NatsOptions> nats) {
    this.settings = settings;
    this.identity = identity;
    this.state = state;
    this.database = database;
    this.payloads = payloads;
    this.gateway = gateway;
    this.execution = execution;
    if (settings.network().denied().contains(identity.key().publicKey())) {
      throw new SequencerException(
          "--deny-keys contains this node's own key: correct the list, or give the node a new key");
    }
    this.nats = nats;
    ChainFormat format = execution.isPresent() ? ChainFormat.EXECUTED : ChainFormat.BLOCK_TREE;
    this.members = Members.create(format, this::copyOfBlock);
    // Any inbox counts, because a node that does not read L1 cannot tell whether it is a bridge.
    members.keepAddresses(() -> execution.flatMap(Execution::l1Position).isPresent());
    this.settlement =
        Settlement.builder().members(members).root(this::rootBelow).paths(this::path).build();
    settings.epochs().uncertifiedEnd().ifPresent(settlement::allowUncertifiedEnd);
    boolean hasRelay = settings.network().cdn().isPresent() || nats.isPresent();
    this.gate = new SubmitGate(identity, state, hasRelay, gateway.activity()::isPresent);
  }

  /** Returns a node builder configured with the sequencer's settings and this extension. */
  Node.Builder builder() {
    Node.Builder node =
        state.map(Node::builder).orElseGet(() -> Node.builder().storage(MemoryStorage::create));
    identity.genesis().ifPresent(node::genesis);
    gateway.submissions().guardWith(gate);
    gateway.changesWith(members);

    gateway.settlesWith(settlement, this::trustsTree);
    gateway.ethereum().ifPresent(node::with);
    return node.key(identity.key())
        .transport(this::connect)
        .application(this::application)
        .options(this::configured)
        .engine(settings.epochs()::applyTo)
        .engine(it -> it.stayWhile(gateway::undecidedTransactions))
        .engine(it -> it.spinWait(settings.spinWait()))
        .engine(it -> it.voteBroadcastLimit(settings.voteBroadcastLimit()))
        .engine(it -> it.deny(settings.network().denied()))
        .engine(it -> it.trailingBlock(execution.isEmpty()))
        .engine(it -> Retainer.describe(settings.retention(), it))
        .engine(it -> it.onStartStep(step -> gateway.state().waitingFor("starting: " + step)))
        .with(settlement)
        .with(this)
        .with(members);
  }

  private NodeOptions configured(NodeOptions defaults) {
    // With a CDN server, pass the default timing, so that the server's timing applies.
    NetworkSettings network = settings.network();
    NodeOptions options =
        defaults
            .withTiming(network.cdn().isPresent() ? defaults.timing() : network.timing())
            .withPool(Sequencer.POOL)
            .withRetrieval(settings.retrieval());
    // The engine itself retains no blocks; the log keeps them as long as the database does.
    long every = Math.min(SNAPSHOT_EVERY, settings.retention().blocks());
    return settings.retention().isAll()
        ? options
        : options.withRetainedBlocks(0).withSnapshotEvery(every);
  }

  private Transport connect(NodeRun run) {
    boolean hasRun = state.filter(NodeHome::hasRun).isPresent();
    Links links =
        new Links(settings.network(), run, gateway.state(), nats, it -> join(run, it, hasRun));
    Transport transport = links.connect(server -> identity.clientOptions(server, settings, state));
    gateway.reachesBy(links);
    return transport;
  }

  /** Checks, stores and adopts the network's genesis. Called before peer connections open. */
  private void join(NodeRun run, Genesis genesis, boolean hasRun) {
    run.useGenesis(genesis);
    ExecutedChain.require(
        execution.isPresent(), genesis, "the genesis from " + settings.network().describe());
    state
        .filter(_ -> !hasRun && identity.isSoleFounderOf(genesis))
        .ifPresent(home -> home.nextStart().markNewKey(identity.key().publicKey()));
    // Store the genesis before the query database is bound to it.
    state.filter(_ -> !hasRun).ifPresent(home -> home.store(genesis));
    if (!settings.retention().isAll()
        && !settings.retrieval()
        && genesis.availability().isDispersed()) {
      throw new SequencerException(
          "--retain needs --retrieval true in a network with a DA committee: a node prunes only"
              + " blocks that it has settled, and that takes their payloads. Remove one of the two");
    }
    learn(genesis);
    // The members may have changed since, which only the engine can find out.
    OptionalInt index = genesis.committee().indexOf(identity.key().publicKey());
    LOG.info(
        "network started: {}{} members in the genesis, chain {}, genesis {}",
        index.isPresent() && !hasRun ? "member " + index.getAsInt() + " of " : "",
        genesis.committee().size(),
        genesis.chainId(),
        genesis.hash());
  }

  void learn(Genesis genesis) {
    database.bind(genesis);
    gateway.submissions().learn(limitsForTransactions(genesis));
    gateway.learned(genesis, identity.key().publicKey());
  }

  /** Returns the latest stored limits, unless those of the genesis already fit any transaction. */
  private BlockLimits limitsForTransactions(Genesis genesis) {
    if (genesis.maxBlockBytes() >= 2 * PoolLimits.MAX_TRANSACTION_BYTES) {
      return genesis.limits();
    }
    return database.chain().ends(Epoch.FIRST, Integer.MAX_VALUE).stream()
        .flatMap(end -> end.next().raisedLimits().stream())
        .reduce(genesis.limits(), (_, later) -> later);
  }

  @Override
  public ConsensusStorage wrapStorage(NodeRun run, ConsensusStorage opened) {
    retainer = new Retainer(settings, state, database, payloads, execution.isPresent());
    return payloads.map(log -> log.track(opened)).orElse(opened);
  }

  @Override
  public Transport wrapTransport(NodeRun run, Transport transport) {
    return new WatchedTransport(transport, gateway.activity()::onPeer);
  }

  /**
   * Creates the application for one run of consensus: that of the {@link Execution}, whose life
   * cycle the node manages, or else the sequencer's own.
   */
  private Application application(NodeRun run) {
    engine = Optional.empty();
    StoredChain chain = storedChain(run, run.file("latest-tree"));
    ArchiveWriter writer = run.own(database.writer(chain, settings.retrieval()));
    archive = writer;
    settings.queryServer().ifPresent(_ -> gateway.state().needs(writer::trouble));
    if (execution.isPresent()) {
      return execution.get().begin(run, gateway::roster);
    }
    return new ForgettingSequencer(decideLog()).ignoreHeaderData();
  }

  private StoredChain storedChain(NodeRun run, Optional<Path> treeFile) {
    LongConsumer repair = height -> LogPayloads.requestRepair(engine, height);
    return new StoredChain(run.storage(), treeFile, repair, settings.retention());
  }

  private DecideLog decideLog() {
    return new DecideLog(
        requireNonNull(archive),
        requireNonNull(retainer)::floor,
        gateway.activity(),
        gateway.state()::waitingFor,
        execution);
  }

  @Override
  public Application wrapApplication(NodeRun run, Application application) {
    if (execution.isEmpty()) {
      return application;
    }
    if (Retainer.needsSnapshots(settings, state)
        && application instanceof SnapshotApplication able) {
      TreeCheck check =
          new TreeCheck(
              run.file(TreeCheck.FILE),
              run.storage(),
              database.chain(),
              settlement::rootsAfterHold);
      treeCheck = Optional.of(check);
      SnapshotTrees trees = new SnapshotTrees(run.storage(), database.chain());
      snapshotTrees = Optional.of(trees);
      return new PruningExecution(able, decideLog(), check, trees, settlement);
    }
    return new ExecutingApplication(application, new SequencerApplication(decideLog()));
  }

  @Override
  public void attach(NodeRun run, HotShotNode node) {
    hasStarted = true;
    engine = Optional.of(node);
    payloads.ifPresent(log -> log.repairWith(node));
    ArchiveWriter writer = requireNonNull(archive);

    // Register the writer again, so that it is closed before the engine closes the log.
    run.own(writer);
    if (execution.isEmpty() || Retainer.needsSnapshots(settings, state)) {
      run.own(requireNonNull(retainer).begin(node, storedChain(run, Optional.empty())));
    }
    treeCheck.ifPresent(check -> run.own(check.begin(this::confirmTree)));
    LOG.info("node is running in view {}", node.status().view());
    gate.follow(node.epochs());
    gateway.started(node, BlockSpacingCodec.withoutSpacing(run.options().timing()));
    run.own(
        new Watch(gateway.state(), gateway.submissions())
            .sampling(writer::flush)
            .sampling(this::observeQueries)
            .begin());
  }

  @Override
  public void onLeave(String reason) {
    gateway.state().suspend(reason);
  }

  @Override
  public void onReturn() {
    gateway.state().resume();
  }

  /**
   * Returns the Merkle root of all blocks before {@code block}, if it is known. Without an {@link
   * Execution}, the last block of an epoch has it in its header; for other blocks it is known once
   * they are in the query database.
   */
  private Optional<Hash> rootBelow(Block block) {
    if (execution.isEmpty() && block.header().end().isPresent()) {
      return Optional.of(block.header().stateCommitment());
    }
    // Checked last, because a snapshot withdraws the confirmation before it replaces the tree.
    return archivedRoot(block)
        .or(() -> snapshotTrees.flatMap(it -> it.rootBelow(block.height().value())))
        .filter(_ -> trustsTree());
  }

  private Optional<Hash> archivedRoot(Block block) {
    long height = block.height().value();
    try {
      Optional<Hash> root =
          block.header().end().flatMap(_ -> database.chain().rootBelowPrunedEnd(height));
      if (root.isEmpty()
          && height <= database.height()
          && height >= database.chain().provableFrom()) {
        root = Optional.of(database.chain().treeBelow(height).root());
      }
      return root;
    } catch (QueryException _) {
      return Optional.empty(); // It is pruned, or the database reports its trouble itself.
    }
  }

  private Optional<List<Hash>> path(BlockHeight height, BlockHeight until) {
    try {
      return until.value() <= database.height() && height.value() >= database.chain().provableFrom()
          ? Optional.of(database.chain().proofOf(height.value(), until.value()).path())
          : Optional.empty();
    } catch (QueryException _) {
      return Optional.empty();
    }
  }

  /**
   * Returns whether the node may sign the root of its Merkle tree of blocks for contracts. The API
   * may ask before a {@link TreeCheck} exists; the tree is then trusted unless the node executes
   * blocks and uses snapshots.
   */
  private boolean trustsTree() {
    return treeCheck
        .map(TreeCheck::isConfirmed)
        .orElseGet(() -> execution.isEmpty() || !Retainer.needsSnapshots(settings, state));
  }

  private boolean confirmTree(Block block) throws IOException, InterruptedException {
    return settlement.confirm(block, database.chain().treeBelow(block.height().value()).root());
  }

  private void observeQueries() {
    Duration limit =
        settings.queryServer().isPresent() ? QueryLag.SERVER_LIMIT : QueryLag.EMBEDDED_LIMIT;
    gateway.state().observeQueries(database.height(), database.trouble().isEmpty(), limit);
  }

  private Optional<Block> copyOfBlock(long height) {
    try {
      return database.chain().headerAt(height);
    } catch (QueryException _) {
      return Optional.empty();
    }
  }
}
