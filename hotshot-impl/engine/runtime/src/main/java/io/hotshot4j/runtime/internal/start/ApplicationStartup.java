package io.hotshot4j.runtime.internal.start;

import io.hotshot4j.api.HotShotException;
import io.hotshot4j.api.app.Application;
import io.hotshot4j.api.app.DurableApplication;
import io.hotshot4j.api.app.DurableState;
import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.runtime.internal.context.NodeComponents;
import io.hotshot4j.runtime.internal.context.NodeContext;
import io.hotshot4j.runtime.internal.health.WatchedApplication;
import io.hotshot4j.runtime.internal.lane.Lane;
import io.hotshot4j.runtime.internal.record.BlockLogReader;
import io.hotshot4j.runtime.internal.record.SnapshotWithBlockRecord;
import io.hotshot4j.runtime.internal.snapshot.Restorer;
import io.hotshot4j.runtime.internal.snapshot.SnapshotManager;
import io.hotshot4j.runtime.internal.snapshot.StreamedSnapshotManager;
import io.hotshot4j.support.internal.chain.NoSkipAheadStorage;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/**
 * Brings the application and the stored chain to a common height at a start. It asks the
 * application for its height, restores a snapshot if the blocks above that are pruned, and
 * continues the chain at a database or snapshot that is ahead of it. On the thread that starts the
 * node.
 */
public final class ApplicationStartup {
  private final NodeContext node;
  private final NodeComponents components;

  private final Lane applicationLane;
  private final SnapshotManager snapshots;
  private final Restorer restorer;
  private final LogSkipCheck skips;
  private final StartupLoop loop;
  private final StartupListener listener;
  private final PeerSnapshots peerSnapshots;
  private boolean hasChain;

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

  /** Marks the storage for an application at a height above the log, and explains the mark. */
  private Function<BlockHeight, String> marker = _ -> "";

  /**
   * Creates the startup steps of a node. Snapshots that are not streamed are written on the {@code
   * io} lane.
   */
  public ApplicationStartup(NodeContext node, Lane io, Lane applicationLane) {
    this.node = node;
    this.components = node.components();
    this.applicationLane = applicationLane;
    this.snapshots = SnapshotManagers.create(node, io, applicationLane);
    components.oldestRetainedState().ifPresent(snapshots::retainStatesFrom);
    this.skips = new LogSkipCheck(node, snapshots);
    this.loop = new StartupLoop(node);
    this.listener = new StartupListener(node, loop, () -> hasChain);
    this.peerSnapshots = new PeerSnapshots(node, snapshots, skips, loop, listener);
    this.restorer =
        new Restorer(snapshots, peerSnapshots.payloads(), applicationLane, node.reporter()::warn);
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

  public StartupListener listener() {
    return listener;
  }

  public PeerSnapshots peerSnapshots() {
    return peerSnapshots;
  }

  LastBlockRepair lastBlock() {
    return new LastBlockRepair(node, this, loop, skips);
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
  boolean mayBeRestoredUpTo(BlockHeight height, BlockHeight last) {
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
    listener.listenEarly(false);
    BlockLogReader.Decided found = join.verifiedBlock();
    Block block = found.record().block();
    snapshotJoin(last).requireNoFork(block);
    if (objectionToDatabase(last, block, 0).isPresent()) {
      last = join.extendLog(last, skips.readableBlock(last), found);
    }
    if (state.height().isAfter(last)) {
      // Counts the missing blocks as full, or peers with the same retention could strand this node.
      long full = node.epochs().latestLimits().maxBlockBytes();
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
      begun =
          begun.or(
              () -> peerSnapshots.beginFromMembers(last, optional, kept, () -> snapshotJoin(last)));
    }
    if (begun.isPresent()) {
      kept = Optional.empty();
      begunAt = begun.get();
    }
    return begun;
  }

  private SnapshotJoin snapshotJoin(BlockHeight last) {
    return new SnapshotJoin(node, snapshots, this::restore, last, skips.readableBlock(last));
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
      String _ = marker.apply(kept(last));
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

  /** Returns the application's height, after restoring the stored snapshot if it needs that. */
  public BlockHeight startApplication(BlockLogReader log) {
    BlockHeight lastDecided = log.lastDecided();
    hasChain = lastDecided.isAfter(BlockHeight.GENESIS);
    if (snapshots.load().isEmpty()
        && !snapshots.isUnreadable()
        && components.supportsSnapshots()
        && lastDecided.isAfter(BlockHeight.GENESIS)
        && !log.keeps(BlockHeight.GENESIS.next())) {
      snapshots.onLost(); // A pruned chain must once have had a snapshot, so it has been lost.
    }
    BlockHeight kept = kept(lastDecided);
    if (kept.isAfter(lastDecided)) {
      String ignored = peerSnapshots.ignoredOffer();
      throw new HotShotException(
          "The application has applied blocks up to height "
              + kept
              + ", but the storage ends at "
              + lastDecided
              + (!ignored.isEmpty()
                  ? ignored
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
}
