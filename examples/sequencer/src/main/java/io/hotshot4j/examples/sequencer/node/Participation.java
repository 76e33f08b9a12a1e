package io.hotshot4j.examples.sequencer.node;

import io.hotshot4j.api.HotShotNode;
import io.hotshot4j.api.NodeOptions;
import io.hotshot4j.api.NodeState;
import io.hotshot4j.api.Termination;
import io.hotshot4j.api.Timing;
import io.hotshot4j.api.app.Application;
import io.hotshot4j.api.storage.ConsensusStorage;
import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.crypto.Ed25519;
import io.hotshot4j.examples.sequencer.handover.Handovers;
import io.hotshot4j.examples.sequencer.live.WatchedTransport;
import io.hotshot4j.examples.sequencer.members.ExecutingMembersApplication;
import io.hotshot4j.examples.sequencer.members.Members;
import io.hotshot4j.examples.sequencer.members.MembersApplication;
import io.hotshot4j.examples.sequencer.members.Roster;
import io.hotshot4j.examples.sequencer.members.SnapshotMembersApplication;
import io.hotshot4j.examples.sequencer.members.StoredMembers;
import io.hotshot4j.query.ArchiveWriter;
import io.hotshot4j.query.BlockArchive;
import io.hotshot4j.query.QueryException;
import io.hotshot4j.query.store.ForgettingSequencer;
import io.hotshot4j.query.store.QueryStore;
import io.hotshot4j.query.store.SequencerApplication;
import io.hotshot4j.runtime.HotShot;
import io.hotshot4j.storage.FileStorage;
import io.hotshot4j.storage.MemoryStorage;
import io.hotshot4j.transport.Transport;
import io.hotshot4j.transport.cdn.NetworkConfig;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One period of participation in the network: the connections and, once the node may start, the
 * engine. A sequencer may go through several in sequence. Thread-safe.
 */
final class Participation implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(Participation.class);

  /** What comes of it; on any thread. */
  interface Outcome {
    /** The network is known. */
    void learned(Genesis genesis);

    /** The engine runs: if it was to discard its record of votes, it has. */
    void started();

    /** Another process has the key: this stay must end, and the next must wait to be admitted. */
    void displaced(Participation stay, String why);

    /** It has ended, and not because it was closed; absent if the node ended in good order. */
    void ended(Optional<Throwable> failure);
  }

  /** Blocks from one snapshot to the next, which others begin with. */
  private static final long SNAPSHOT_EVERY = 500;

  private final SequencerSettings settings;
  private final Identity identity;
  private final Optional<StateDirectory> state;
  private final QueryStore database;
  private final Optional<LogPayloads> payloads;
  private final SequencerGateway gateway;
  private final Optional<Execution> execution;
  private final Outcome outcome;
  private final Links links;
  private final Retainer retainer;

  /** The connections and the engine. */
  private final OpenParts parts = new OpenParts();

  /**
   * Connects.
   *
   * @param keyInUse whether the CDN server has said that another process has this node's key
   */
  Participation(
      SequencerSettings settings,
      Identity identity,
      Optional<StateDirectory> state,
      QueryStore database,
      Optional<LogPayloads> payloads,
      SequencerGateway gateway,
      Optional<Execution> execution,
      Outcome outcome,
      boolean keyInUse) {
    this.settings = settings;
    this.identity = identity;
    this.state = state;
    this.database = database;
    this.payloads = payloads;
    this.gateway = gateway;
    this.execution = execution;
    this.outcome = outcome;
    this.retainer = new Retainer(settings, state, database, payloads);
    try {
      links =
          parts.add(
              new Links(settings, identity, state, gateway.state(), keyInUse, consequences()));
    } catch (RuntimeException e) {
      // Whatever it was, what is open already must not stay so.
      parts.close();
      throw e;
    }
  }

  /** Takes part as soon as the network has started. */
  Participation begin() {
    // Not on the client's thread: starting a node waits for storage and transport.
    links
        .start()
        .thenAcceptAsync(this::join, task -> new Thread(task, "sequencer-start").start())
        .whenComplete((nothing, failure) -> failed(failure));
    return this;
  }

  /**
   * One at a time: the stay before may have been closed while its engine was starting, and has the
   * storage until that start is over.
   */
  private void join(NetworkConfig network) {
    synchronized (outcome) {
      if (!parts.isClosed()) {
        start(network);
      }
    }
  }

  private void start(NetworkConfig network) {
    Genesis genesis = network.genesis();
    identity.genesis().ifPresent(known -> requireSame(known, genesis));
    ExecutedChain.require(
        execution.isPresent(), genesis, "the genesis from " + settings.network().describe());
    // Before there is consensus state, so that none is ever without it. What is there already shows
    // only at the node's start whether it is of this network.
    state.filter(directory -> !identity.hasRun()).ifPresent(directory -> directory.store(genesis));
    requireRetention(genesis);
    outcome.learned(genesis);
    LOG.info(
        "network started: {} of {} in epoch 1, chain {}, genesis {}",
        network.index().isPresent() ? "member " + network.index().getAsInt() : "observer",
        genesis.committee().size(),
        genesis.chainId(),
        genesis.hash());
    Optional<Transport> transport = links.open(genesis);
    if (transport.isEmpty()) {
      return;
    }
    gateway.reachesBy(links);
    Handovers handovers = parts.add(handovers(transport.get()));
    ConsensusStorage storage = storage();
    ArchiveWriter archive =
        parts.add(database.writer(new StoredChain(storage, state), settings.retrieval()));
    settings.queryServer().ifPresent(server -> gateway.state().needs(archive::trouble));
    Optional<Execution.Run> run =
        execution.map(it -> parts.add(it.begin(genesis, gateway::roster)));
    Timing timing = run.map(it -> it.timing(network.timing())).orElseGet(network::timing);
    if (settings.forceRejoin() || !identity.hasRun()) {
      gateway.state().waitingFor("starting: asking the peers for the network's state; see the log");
    }
    HotShotNode node =
        parts.add(
            settings
                .epochs()
                .applyTo(HotShot.node(genesis))
                .crypto(Ed25519.suite(identity.key()))
                .transport(new WatchedTransport(handovers.transport(), gateway.activity()::onPeer))
                .storage(storage)
                .application(application(genesis, storage, archive, run))
                .options(options(genesis, timing))
                .spinWait(settings.spinWait())
                .voteBroadcastLimit(settings.voteBroadcastLimit())
                .forceRejoin(settings.forceRejoin())
                .start());
    run.ifPresent(it -> attach(it, node));
    // Added again, so that it stops reading the log before the engine closes that.
    settings.queryServer().ifPresent(server -> parts.add(archive));
    if (Retainer.needsSnapshots(settings, state)) {
      parts.add(retainer.begin(node));
    }
    outcome.started();
    state.ifPresent(directory -> directory.store(genesis));
    LOG.info("node is running as {} in view {}", node.status().role(), node.status().view());
    handovers.begin(
        node.epochs(),
        epoch -> gateway.roster(epoch).map(Roster::ethereum),
        this::rootBelow,
        gateway.ethereumKey());
    gateway.collectsWith(handovers);
    gateway.started(node, timing);
    Members members = gateway.members().orElseThrow();
    parts.add(
        new Watch(gateway.state(), gateway.submissions(), System::nanoTime)
            .sampling(archive::flush)
            .sampling(this::observeQueries)
            .begin(members::advance));
    node.termination().thenAccept(this::terminated);
  }

  private void attach(Execution.Run run, HotShotNode node) {
    parts.add(run.attach(node, database.chain()));
    run.failure().whenComplete((nothing, failure) -> failed(failure));
  }

  /** A sequencer's ending header has the root. Otherwise it is known once the block is archived. */
  private Optional<Hash> rootBelow(Block ending) {
    if (execution.isEmpty()) {
      return Optional.of(ending.header().stateCommitment());
    }
    long height = ending.height().value();
    return database.height() < height
        ? Optional.empty()
        : Optional.of(database.chain().treeBelow(height).root());
  }

  private void observeQueries() {
    Duration limit =
        settings.queryServer().isPresent() ? QueryLag.SERVER_LIMIT : QueryLag.EMBEDDED_LIMIT;
    gateway.state().observeQueries(database.height(), database.trouble().isEmpty(), limit);
  }

  private Handovers handovers(Transport transport) {
    Optional<Path> file = state.map(StateDirectory::endSignatures);
    try {
      return new Handovers(transport, file);
    } catch (IOException e) {
      throw new SequencerException("cannot read " + file.orElseThrow() + ": " + e, e);
    }
  }

  private Application application(
      Genesis genesis, ConsensusStorage storage, BlockArchive blocks, Optional<Execution.Run> run) {
    DecideLog archive = new DecideLog(blocks, gateway.activity(), gateway.state()::waitingFor, run);
    StoredMembers stored = new StoredMembers(storage, this::copyOfBlock);
    Members members = gateway.members().orElseThrow();
    if (run.isPresent()) {
      return new ExecutingMembersApplication(
          genesis, run.get().application(), new SequencerApplication(archive), stored, members);
    }
    return Retainer.needsSnapshots(settings, state)
        ? new SnapshotMembersApplication(genesis, new ForgettingSequencer(archive), stored, members)
        : new MembersApplication(genesis, new SequencerApplication(archive), stored, members);
  }

  private Optional<Block> copyOfBlock(long height) {
    try {
      return database.chain().headerAt(height);
    } catch (QueryException e) {
      return Optional.empty();
    }
  }

  private NodeOptions options(Genesis genesis, Timing timing) {
    NodeOptions options =
        NodeOptions.defaults()
            .withTiming(timing)
            .withStartMode(identity.startMode(settings.startMode(), genesis))
            .withRetrieval(settings.retrieval());
    // What the engine needs no more is kept as long as the database has it.
    return settings.retention().isAll()
        ? options
        : options.withRetainedBlocks(0).withSnapshotEvery(SNAPSHOT_EVERY);
  }

  private ConsensusStorage storage() {
    try {
      ConsensusStorage opened =
          state.isPresent() ? FileStorage.open(state.get().consensus()) : MemoryStorage.create();
      ConsensusStorage storage = payloads.map(log -> log.track(opened)).orElse(opened);
      return settings.retention().isAll()
          ? storage
          : new RetainingStorage(storage, retainer::floor);
    } catch (IOException e) {
      throw new SequencerException(String.valueOf(e.getMessage()), e);
    }
  }

  private void requireSame(Genesis known, Genesis offered) {
    if (!known.equals(offered)) {
      throw new SequencerException(
          ("%s started the network with genesis %s, but this node"
                  + " belongs to the network with genesis %s")
              .formatted(settings.network().describe(), offered.hash(), known.hash()));
    }
  }

  private void requireRetention(Genesis genesis) {
    if (!settings.retention().isAll() && genesis.availability().isDispersed()) {
      throw new SequencerException(
          "--retain is not supported in a network with a DA committee, because a member that lost"
              + " its disk could not rejoin. Start this node without --retain");
    }
  }

  private void terminated(Termination termination) {
    if (termination.state() == NodeState.FAILED) {
      failed(
          termination
              .cause()
              .orElseGet(() -> new SequencerException("the node stopped unexpectedly")));
    } else if (!parts.isClosed()) {
      outcome.ended(Optional.empty());
    }
  }

  private CdnConnection.Consequences consequences() {
    return new CdnConnection.Consequences() {
      @Override
      public void refused(String reason) {
        failed(
            new SequencerException(
                settings.network().describe() + " refused this node: " + reason));
      }

      @Override
      public void displaced(String reason) {
        outcome.displaced(Participation.this, reason);
      }
    };
  }

  private void failed(@Nullable Throwable failure) {
    if (failure != null && !parts.isClosed()) {
      outcome.ended(
          Optional.of(
              failure instanceof CompletionException && failure.getCause() != null
                  ? failure.getCause()
                  : failure));
    }
  }

  @Override
  public void close() {
    parts.close();
  }
}
