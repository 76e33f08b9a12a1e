package io.hotshot4j.runtime.internal.start;

import io.hotshot4j.api.HotShotException;
import io.hotshot4j.api.NodeOptions;
import io.hotshot4j.api.app.Application;
import io.hotshot4j.api.app.DurableApplication;
import io.hotshot4j.api.app.DurableState;
import io.hotshot4j.api.app.StreamingSnapshotApplication;
import io.hotshot4j.api.storage.ConsensusStorage;
import io.hotshot4j.api.storage.SnapshotStore;
import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.core.message.RangeResponse;
import io.hotshot4j.core.verify.PayloadCheck;
import io.hotshot4j.runtime.internal.blocksearch.BlockSearch;
import io.hotshot4j.runtime.internal.blocksearch.FetchedBlockChainCheck;
import io.hotshot4j.runtime.internal.context.NodeComponents;
import io.hotshot4j.runtime.internal.context.NodeContext;
import io.hotshot4j.runtime.internal.health.WatchedApplication;
import io.hotshot4j.runtime.internal.lane.Lane;
import io.hotshot4j.runtime.internal.record.BlockLogReader;
import io.hotshot4j.runtime.internal.record.SnapshotWithBlockRecord;
import io.hotshot4j.runtime.internal.snapshot.InMemorySnapshotManager;
import io.hotshot4j.runtime.internal.snapshot.Restorer;
import io.hotshot4j.runtime.internal.snapshot.SnapshotDownloadCoordinator;
import io.hotshot4j.runtime.internal.snapshot.SnapshotManager;
import io.hotshot4j.runtime.internal.snapshot.StreamedSnapshotManager;
import io.hotshot4j.runtime.internal.verify.PayloadCommitmentCheck;
import io.hotshot4j.support.internal.chain.NoSkipAheadStorage;
import io.hotshot4j.support.internal.text.FailureText;
import io.hotshot4j.support.internal.text.SettingName;
import io.hotshot4j.transport.InboundHandler;
import io.hotshot4j.transport.Topic;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.LongPredicate;
import java.util.function.Supplier;

/**
 * The steps of a start that need the application or the peers. It asks the application for its
 * height, restores a snapshot if the blocks above that are pruned, and starts the transport. On the
 * thread that starts the node.
 */
public final class ApplicationStartup {
  private final NodeContext node;
  private final NodeComponents components;

  private final Lane applicationLane;
  private final SnapshotManager snapshots;
  private final Restorer restorer;
  private final LogSkipCheck skips;
  private final StartupLoop loop;
  private final TransportStart transport;
  private boolean listening;
  private boolean hasChain;
  private Set<Topic> topics = Set.of();

  /** The height of the snapshot at which this start has begun the chain, or genesis. */
  private BlockHeight begunAt = BlockHeight.GENESIS;

  /** The height that the application has reported, unless it was restored since. */
  private Optional<BlockHeight> kept = Optional.empty();

  /**
   * The cached result of the application's {@code durableState}, which may hash the whole state.
   * Until a snapshot is restored, it is used instead of the default {@code onStart} and {@code
   * stateCommitmentAtStart}, which would repeat that call.
   */
  private Optional<DurableState> database = Optional.empty();

  /** Whether the application's {@code durableState} has reported no state. */
  private boolean isDatabaseEmpty;

  /** The objection to the last offer that the latest search for a snapshot has checked. */
  private volatile Optional<String> ignored = Optional.empty();

  /** Marks the storage for an application at a height above the log, and explains the mark. */
  private Function<BlockHeight, String> marker = height -> "";

  /**
   * Creates the startup steps of a node. Snapshots that are not streamed are written on the {@code
   * io} lane.
   */
  public ApplicationStartup(NodeContext node, Lane io, Lane applicationLane) {
    this.node = node;
    this.components = node.components();
    this.applicationLane = applicationLane;
    this.snapshots = newSnapshots(io);
    this.skips = new LogSkipCheck(node, snapshots);
    this.loop = new StartupLoop(node);
    this.transport = new TransportStart(node);
    this.restorer = new Restorer(snapshots, payloads(), applicationLane, node.reporter()::warn);
  }

  /**
   * Returns the options, with automatic snapshots if the node could not prune without them.
   *
   * @throws HotShotException if the node is to prune, but could not restart afterwards
   */
  private NodeOptions optionsForPruning() {
    NodeOptions options = components.options();
    if (options.retainedBlocks() == NodeOptions.RETAIN_ALL
        || options.snapshotEvery() > 0
        || hasDurableState()) {
      return options;
    }
    Optional<String> objection = components.objectionToSnapshotFormat();
    if (objection.isPresent()) {
      throw new HotShotException(
          ("%s is set, but the node could not restart after pruning: %s, and the application reports"
                  + " no durable state. Remove the setting, implement snapshots, or implement"
                  + " DurableApplication or durableHeight if a database has the state. Wrappers must"
                  + " forward these, and Members always needs snapshots")
              .formatted(SettingName.RETENTION, objection.get()));
    }
    return options.withSnapshotEvery(NodeOptions.AUTOMATIC);
  }

  private boolean hasDurableState() {
    Application application = components.application();
    // Avoids the default method of a DurableApplication, which may hash the whole state.
    return application instanceof DurableApplication
            && !WatchedApplication.overrides(application, "durableHeight")
        || application.durableHeight().isPresent();
  }

  private SnapshotManager newSnapshots(Lane io) {
    ConsensusStorage storage = components.storage();
    NodeOptions options = optionsForPruning();
    int chunkBytes = node.net().codec().limits().chunkBytes();
    Optional<SnapshotStore> store = storage.snapshotStore();
    if (components.application() instanceof StreamingSnapshotApplication able
        && store.isPresent()) {
      var streamed =
          new StreamedSnapshotManager(
              storage,
              store.get(),
              able,
              options,
              chunkBytes,
              node.scheduling(),
              node.reporter()::info,
              node.reporter()::trouble,
              node::fail);
      node.onClose(streamed::close);
      return streamed;
    }
    return new InMemorySnapshotManager(
        storage,
        components.application(),
        options,
        chunkBytes,
        applicationLane,
        io,
        node::nanoTime,
        node.reporter()::trouble);
  }

  /** Whether the node fetches a snapshot if its own is unusable and the blocks below are pruned. */
  public boolean replacesLostSnapshot() {
    return snapshots instanceof StreamedSnapshotManager
        && components.objectionToSnapshots().isEmpty();
  }

  public SnapshotManager snapshots() {
    return snapshots;
  }

  public Restorer restorer() {
    return restorer;
  }

  void setMarker(Function<BlockHeight, String> marker) {
    this.marker = marker;
  }

  /**
   * Returns the state of the application's database if it is ahead of the stored chain, unless
   * restoring a stored snapshot explains that.
   *
   * @throws DivergenceException if it claims to be the state of the genesis, but is another
   */
  Optional<DurableState> databaseAbove(BlockHeight last) {
    Application application =
        components.storage() instanceof NoSkipAheadStorage it
            ? it.application()
            : components.application();
    if (!(application instanceof DurableApplication durable)) {
      return Optional.empty();
    }
    node.lifecycle().waitFor("waiting for the application to report its state");
    Optional<DurableState> state =
        node.await(
            CompletableFuture.supplyAsync(durable::durableState, applicationLane::execute),
            "The node cannot start");
    isDatabaseEmpty = state.isEmpty();
    state
        .filter(it -> it.height().equals(BlockHeight.GENESIS))
        .ifPresent(it ->
            StartupAppStateChainCheck.requireInitialState(components.genesis(), it.commitment()));
    if (!(components.storage() instanceof NoSkipAheadStorage)
        && !WatchedApplication.overrides(durable, "onStart", "stateCommitmentAtStart")) {
      database = state;
    }
    return state.filter(it -> it.height().isAfter(last) && !mayBeRestoredUpTo(it.height(), last));
  }

  /**
   * Returns whether the application would execute block 1 on a database that has reported no state,
   * now that it resumes at this height.
   */
  public boolean resumesOnEmptyDatabase(BlockHeight applied, BlockLogReader log) {
    boolean awaitsSnapshot = hasChain && !log.keeps(applied.next()) && replacesLostSnapshot();
    return isDatabaseEmpty && applied.equals(BlockHeight.GENESIS) && !awaitsSnapshot;
  }

  /** Returns the application's state commitment, if it need not be asked for again. */
  public Optional<Hash> knownCommitment() {
    return database.map(DurableState::commitment);
  }

  /**
   * Returns whether an interrupted snapshot restore may have brought the application to this
   * height: the stored snapshot is at or above it, and the log may skip to it. An unreadable one
   * shows nothing.
   */
  private boolean mayBeRestoredUpTo(BlockHeight height, BlockHeight last) {
    return snapshots.load().map(SnapshotWithBlockRecord::block).stream()
        .anyMatch(own -> !height.isAfter(own.height()) && skips.allowsStored(last, own));
  }

  /**
   * Verifies a database that is ahead of the chain, and brings the stored chain to its height. It
   * fetches the blocks in between if the log must be kept, and otherwise restarts the chain there.
   *
   * @return the height at which the chain then ends, which may be above the database's
   */
  BlockHeight beginAtDatabase(DurableState state, BlockHeight last) {
    var join = new JoinAtDatabaseHeight(node, loop, state);
    join.requireSupport();
    loop.add(join);
    listenEarly(false);
    BlockLogReader.Decided found = join.verifiedBlock();
    Block block = found.record().block();
    snapshotJoin(last).requireNoFork(block);
    if (objectionToDatabase(last, block, 0).isPresent()) {
      last = join.extendLog(last, skips.readableBlock(last), found);
    }
    if (state.height().isAfter(last)) {
      // Counts the missing blocks as full, or peers with the same retention could strand this node.
      long full = components.genesis().maxBlockBytes();
      join.requireSkip(last, found.proof(), objectionToDatabase(last, block, full));
      snapshotJoin(last).install(found.beginning());
      begunAt = state.height();
    }
    node.reporter().info("continuing from the application's database at height " + state.height());
    last = join.reachMembers(block);
    loop.remove(join);
    return last;
  }

  /** Returns why the log must not skip from {@code last} to the database's block, if so. */
  private Optional<String> objectionToDatabase(BlockHeight last, Block block, long payloadBytes) {
    Optional<BlockHeight> needed =
        last.equals(BlockHeight.GENESIS)
            ? Optional.empty()
            : node.await(
                CompletableFuture.supplyAsync(
                    components.application()::oldestNeededBlock, applicationLane::execute),
                "The node cannot start");
    // Pruning also keeps the parent of the oldest needed block.
    if (needed.isPresent() && !needed.get().isAfter(last.next())) {
      return Optional.of(
          LogSkipCheck.refusal(
              "the application's oldestNeededBlock is " + needed.get(),
              "let that method return a height above " + last.next()));
    }
    return skips.objection(
        last, block, block.height().value(), block.header().timestampMillis(), payloadBytes);
  }

  /**
   * Returns whether this startup has skipped blocks, by restarting the stored chain at the height
   * of a snapshot or of the application's database.
   */
  public boolean hasSkippedBlocks() {
    return begunAt.isAfter(BlockHeight.GENESIS);
  }

  /**
   * Begins the chain with the stored snapshot or with another member's, if there is one.
   *
   * @param last the last decided block in the storage, or genesis
   * @param optional whether the node can start without a snapshot
   */
  public Optional<BlockHeight> begin(BlockHeight last, boolean optional) {
    if (!components.supportsSnapshots()
        || node.sources().members().isEmpty()
        || (components.assignment().isDispersed()
            && snapshots instanceof StreamedSnapshotManager)) {
      return Optional.empty();
    }
    Optional<BlockHeight> begun = snapshotJoin(last).beginWithStored();
    // A new archive asks for the blocks first, and for a snapshot once all members lack them.
    if (!components.isArchive() || last.isAfter(BlockHeight.GENESIS) || snapshots.isUnreadable()) {
      begun = begun.or(() -> beginFromMembers(last, optional));
    }
    if (begun.isPresent()) {
      kept = Optional.empty();
      begunAt = begun.get();
    }
    return begun;
  }

  private Optional<BlockHeight> beginFromMembers(BlockHeight last, boolean optional) {
    StartupEpochEndExchange ends = new StartupEpochEndExchange(node);
    loop.add(ends);
    listenEarly(optional && last.isAfter(BlockHeight.GENESIS));
    Optional<BlockHeight> begun;
    Epoch known;
    // Repeats if a later epoch became known: its members may have a snapshot although those asked
    // had none.
    do {
      known = node.epochs().latest();
      begun = join(last, optional, known);
    } while (begun.isEmpty() && !ends.settle(loop).equals(known));
    loop.remove(ends);
    return begun;
  }

  /**
   * Asks the peers whether the current epoch has ended, and stores the proofs of ended epochs that
   * they send.
   *
   * @return whether a peer has shown a valid quorum certificate, which proves that the network is
   *     not new
   */
  boolean inquire() {
    listenEarly(false); // Silence counts as an answer only once the transport has started.
    EpochEndPoll epochEndPoll = new EpochEndPoll(node);
    loop.add(epochEndPoll);
    epochEndPoll.settle(loop);
    loop.remove(epochEndPoll);
    return epochEndPoll.sawCertificate();
  }

  private Optional<BlockHeight> join(BlockHeight last, boolean optional, Epoch known) {
    // Accepts no snapshot below a stored streamed one: that one is verified, so the application may
    // have restored it, and cannot go back. If members still offer the same one, its stored chunks
    // are used.
    long stored =
        snapshots instanceof StreamedSnapshotManager
            ? snapshots.load().map(record -> record.block().height().value()).orElse(0L) - 1
            : 0;
    long reached = kept.map(BlockHeight::value).orElse(0L) - 1;
    SnapshotDownloadCoordinator fetch =
        fetch(
            new BlockHeight(Math.max(Math.max(stored, reached), last.value())),
            optional,
            () -> last);
    node.onClose(fetch::close);
    // Abandons the search when a later epoch becomes known: the members being asked may be about to
    // stop, and each would cost a minute's timeout.
    fetch.abandonIf(() -> !node.epochs().latest().equals(known));
    if (optional && node.start().hasNewKey()) {
      // In a new network, the members that the transport knows not to run are yet to be started.
      fetch.skipIf(member ->
          components.transport().discoveryTime().isZero() && !node.net().peers().isPresent(member));
    }
    StartupLoop.Task replies =
        (from, frame) -> {
          fetch.onFrame(from, frame);
          // Returns false so that the startup loop is not woken. The snapshot search handles the
          // frame on its own loop, which it has because it also runs after startup.
          return false;
        };
    loop.add(replies);
    node.announce("asking the members for a snapshot");
    fetch.start();
    Optional<BlockHeight> begun = snapshotJoin(last).begin(fetch);
    loop.remove(replies);
    fetch.close();
    return begun;
  }

  private SnapshotJoin snapshotJoin(BlockHeight last) {
    return new SnapshotJoin(node, snapshots, this::restore, last, skips.readableBlock(last));
  }

  /**
   * Gets the last decided block, which the storage cannot read, from other members. If they have
   * pruned it, restarts the chain at a snapshot and returns the block of that.
   *
   * @throws HotShotException if neither is available
   */
  BlockLogReader.Decided repairLast(BlockLogReader log, BlockHeight last, Throwable why) {
    node.reporter()
        .trouble(
            "cannot read the block at height "
                + last
                + "; requesting it from peers: "
                + FailureText.describe(why)
                + ". Check the disk, and verify the stored chain with "
                + SettingName.CHECK);
    listenEarly(false);
    node.lifecycle().waitFor("asking the members for the unreadable block at height " + last);
    try (var fetcher = new StartupBlockFetcher(node, loop, node::sources, last, true)) {
      var check = FetchedBlockChainCheck.of(node, log);
      BlockSearch search = fetcher.search;
      LongPredicate isPruned = now -> search.isSnapshotDue(now) || search.isOverdue(now);
      return repaired(fetcher, log, check, isPruned)
          .or(() -> snapshotAbove(log, last))
          .or(() -> repaired(fetcher, log, check, search::isOverdue))
          .or(() -> snapshotAbove(log, last))
          .orElseThrow(() -> {
            HotShotException failure = search.failure(why);
            return ignored.isEmpty()
                ? failure
                : new HotShotException(failure.getMessage() + ignoredOffer(), why);
          });
    }
  }

  /** Waits until a member supplies a block, the storage can read it, or a condition holds. */
  private Optional<BlockLogReader.Decided> repaired(
      StartupBlockFetcher fetcher,
      BlockLogReader log,
      FetchedBlockChainCheck check,
      LongPredicate isOver) {
    BlockHeight height = fetcher.search.height;
    while (true) {
      var answer = fetcher.next(now -> isOver.test(now) || log.readable(height).isPresent());
      if (answer.isEmpty()) {
        return log.readable(height);
      }
      RangeResponse range = answer.get().range();
      if (range.proof().isPresent() && check.count(answer.get().supplier(), range) > 0) {
        SnapshotJoin.requireChild(range.blocks().get(0).block(), skips.readableBlock(height));
        return Optional.of(JoinAtDatabaseHeight.decided(range, 0, range.proof().get()));
      }
    }
  }

  private Optional<BlockLogReader.Decided> snapshotAbove(BlockLogReader log, BlockHeight last) {
    return components.objectionToSnapshots().isPresent()
        ? Optional.empty()
        : begin(last, false).flatMap(log::decided);
  }

  /**
   * Starts the transport with the startup loop as its handler, before the replica exists, unless
   * that has been done.
   *
   * @param mayGoOn whether startup may continue before the transport has connected
   */
  private void listenEarly(boolean mayGoOn) {
    if (!listening) {
      startTransport(loop, mayGoOn);
      loop.start();
      listening = true;
    } else if (!mayGoOn) {
      transport.await();
    }
  }

  /**
   * Returns whether this node stopped while it was switching to a snapshot above its chain. If that
   * snapshot is unreadable, an application that is ahead of the chain suggests it. A rollback looks
   * the same, so the storage is then marked.
   */
  boolean wasSwitchingToSnapshot(BlockHeight last) {
    if (!components.supportsSnapshots() || !components.storage().canBeginAnew()) {
      return false;
    }
    Optional<SnapshotWithBlockRecord> stored = snapshots.load();
    if (snapshots.isUnreadable() && kept(last).isAfter(last)) {
      String unused = marker.apply(kept(last));
      return true;
    }
    return stored.filter(it -> it.block().height().isAfter(last)).isPresent();
  }

  /** Returns the application's height. It is asked only once. */
  private BlockHeight kept(BlockHeight lastDecided) {
    kept = kept.or(() -> database.map(DurableState::height));
    if (kept.isEmpty()) {
      node.lifecycle().waitFor("waiting for the application to report its height");
      CompletableFuture<BlockHeight> height =
          CompletableFuture.supplyAsync(
              () -> components.application().onStart(lastDecided), applicationLane::execute);
      kept = Optional.of(node.await(height, "The node cannot start"));
    }
    return kept.get();
  }

  /**
   * Creates a search for snapshots of blocks above a height. The caller must start it.
   *
   * @param optional whether the node can continue without one
   * @param last gives the height at which the log ends
   */
  public SnapshotDownloadCoordinator fetch(
      BlockHeight above, boolean optional, Supplier<BlockHeight> last) {
    ignored = Optional.empty();
    var search =
        new SnapshotDownloadCoordinator(
            node.sources(),
            optional,
            above,
            node.net().codec(),
            node.net().outbound()::send,
            node.epochs()::mayBeginAt,
            snapshots.downloads(above, payloads(), components.genesis().maxBlockBytes()),
            node.scheduling(),
            node::announce);
    search.ignoreIf(block -> objectionToOffer(last.get(), block));
    return search;
  }

  /** Returns why the log must not skip from {@code last} to a peer's snapshot. Any thread. */
  public Optional<String> objectionToOffer(BlockHeight last, Block snapshot) {
    long claimed =
        node.sources().members().stream().mapToLong(node.net().ranges()::decidedBy).max().orElse(0);
    Optional<String> objection = skips.objectionToSnapshot(last, snapshot, claimed);
    ignored = objection;
    return objection;
  }

  /** Returns the sentences to append to a failure if an offer was ignored to keep the log. */
  public String ignoredOffer() {
    return ignored.map(why -> ". An offered snapshot was ignored, because " + why).orElse("");
  }

  /**
   * Returns the check for the payload in a snapshot. With dispersed payloads, a snapshot must
   * contain none.
   */
  private PayloadCheck payloads() {
    return components.assignment().isDispersed()
        ? (header, payload) -> payload.isEmpty()
        : PayloadCommitmentCheck.of(
            components.application(), components.genesis(), components.assignment());
  }

  /** Returns the application's height, after restoring the stored snapshot if it needs that. */
  public BlockHeight startApplication(BlockLogReader log) {
    BlockHeight lastDecided = log.lastDecided();
    hasChain = lastDecided.isAfter(BlockHeight.GENESIS);
    if (snapshots.load().isEmpty()
        && components.supportsSnapshots()
        && lastDecided.isAfter(BlockHeight.GENESIS)
        && !log.keeps(BlockHeight.GENESIS.next())) {
      snapshots.onLost(); // A pruned chain must once have had a snapshot, so it has been lost.
    }
    BlockHeight kept = kept(lastDecided);
    if (kept.isAfter(lastDecided)) {
      throw new HotShotException(
          "The application has applied blocks up to height "
              + kept
              + ", but the storage ends at "
              + lastDecided
              + (ignored.isPresent()
                  ? ignoredOffer()
                  : snapshots.isUnreadable()
                      ? ". The snapshot that bridges the gap is damaged, and no other member offered"
                          + " one. Restart the node once other members are reachable"
                      : ", and no member has offered a snapshot above that. Check that both belong to"
                          + " this node, that the storage is mounted, and that the members are"
                          + " reachable. To continue from the application's database, implement"
                          + " DurableApplication")
              + (mayBeRestoredUpTo(kept, lastDecided) ? "" : ". " + marker.apply(kept)));
    }
    // Checks whether the log lacks blocks that the application needs. Also compares with the height
    // at which this startup restarted the chain, because an application that was just restored may
    // still report its earlier height.
    boolean isMissing =
        begunAt.isAfter(kept) || lastDecided.isAfter(kept) && !log.keeps(kept.next());
    boolean skipsReplay = kept.equals(BlockHeight.GENESIS) && skipsReplay();
    BlockHeight applied = isMissing || skipsReplay ? restored(kept, lastDecided) : kept;
    snapshots.resumeRetention(applied, log);
    snapshots.start(applied);
    if (lastDecided.isAfter(applied)) {
      node.announce("replaying the blocks from %s to %s".formatted(applied.next(), lastDecided));
    }
    return applied;
  }

  /**
   * Returns whether an application without state gets the stored snapshot, even if the log has all
   * blocks. A replay takes longer, and fails if an old block has depended on a value from outside.
   */
  private boolean skipsReplay() {
    return snapshots.keptHeight() > 0
        && components.application().oldestNeededBlock().stream()
            .allMatch(needed -> needed.value() > snapshots.keptHeight());
  }

  /** Restores the stored snapshot if it is ahead of the application, and returns the height. */
  private BlockHeight restored(BlockHeight kept, BlockHeight lastDecided) {
    return snapshots
        .load()
        .filter(record -> record.block().height().isAfter(kept))
        .filter(record -> !record.block().height().isAfter(lastDecided))
        .filter(record -> components.supportsSnapshots() && restore(record).isRestored())
        .map(record -> record.block().height())
        .orElse(kept);
  }

  private Restorer.Outcome restore(SnapshotWithBlockRecord record) {
    database = Optional.empty();
    node.parents().add(record.block().leaf());
    node.announce("restoring the snapshot at height " + record.block().height());
    return node.scheduling().await(restorer.restore(record));
  }

  /**
   * Directs all further frames to the running node's handler, starting the transport if necessary.
   * A node that has a chain does not wait for the transport to reach its server, unless the node is
   * a quorum by itself: only the server can detect that another process uses the same key.
   */
  public void listen(InboundHandler frames) {
    boolean isAlone =
        decidesAlone(node.epochs().current().epoch()) || decidesAlone(node.epochs().latest());
    if (listening) {
      listenEarly(!isAlone);
      loop.open(frames);
      subscribe();
    } else {
      startTransport(frames, hasChain && !isAlone);
    }
  }

  private boolean decidesAlone(Epoch epoch) {
    return SecondBootstrapDetector.decidesAlone(
        components, node.epochs().parts(epoch).membership());
  }

  /**
   * Updates the transport's topic subscriptions if the replica's current epoch needs different
   * topics.
   */
  public void subscribe() {
    if (!topics.equals(node.topics())) {
      topics = node.topics();
      components.transport().subscribe(topics);
    }
  }

  private void startTransport(InboundHandler handler, boolean mayGoOn) {
    topics = node.topics();
    transport.begin(topics, handler);
    if (mayGoOn) {
      transport.awaitBriefly();
    } else {
      transport.await();
    }
  }
}
