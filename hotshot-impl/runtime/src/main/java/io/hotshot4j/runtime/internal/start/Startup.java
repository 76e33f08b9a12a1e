package io.hotshot4j.runtime.internal.start;

import io.hotshot4j.api.ForkEvidence;
import io.hotshot4j.api.ForkException;
import io.hotshot4j.api.HotShotException;
import io.hotshot4j.api.app.StreamingSnapshotApplication;
import io.hotshot4j.api.storage.SnapshotStore;
import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.core.Recipients;
import io.hotshot4j.core.verify.MessageVerifier;
import io.hotshot4j.core.verify.PayloadCheck;
import io.hotshot4j.runtime.internal.context.NodeComponents;
import io.hotshot4j.runtime.internal.context.NodeContext;
import io.hotshot4j.runtime.internal.lane.Lane;
import io.hotshot4j.runtime.internal.record.BlockLog;
import io.hotshot4j.runtime.internal.record.SnapshotRecord;
import io.hotshot4j.runtime.internal.repair.LastBlockRepair;
import io.hotshot4j.runtime.internal.snapshot.Downloads;
import io.hotshot4j.runtime.internal.snapshot.Restorer;
import io.hotshot4j.runtime.internal.snapshot.SnapshotFetch;
import io.hotshot4j.runtime.internal.snapshot.Snapshots;
import io.hotshot4j.runtime.internal.snapshot.Streams;
import io.hotshot4j.runtime.internal.verify.CommitmentCheck;
import io.hotshot4j.runtime.internal.verify.EpochParts;
import io.hotshot4j.transport.InboundHandler;
import io.hotshot4j.transport.PeerId;
import io.hotshot4j.transport.Topic;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * What a node does once before it runs: it asks the application how far it has come, restores a
 * snapshot where the blocks it needs are gone, and opens the transport. On the thread that starts
 * the node.
 */
public final class Startup {
  private final NodeContext node;
  private final NodeComponents components;

  private final Lane applicationLane;
  private final @Nullable Streams streams;
  private @Nullable SnapshotBootstrap bootstrap;
  private volatile @Nullable SnapshotFetch fetching;
  private volatile @Nullable LastBlockRepair repairing;
  private volatile @Nullable EarlyEnds learning;
  private Set<Topic> topics = Set.of();

  /** What the application has said, unless it was given another state since. */
  private Optional<BlockHeight> kept = Optional.empty();

  public Startup(NodeContext node, Lane applicationLane, Consumer<Throwable> onFailure) {
    this.node = node;
    this.components = node.components;
    this.applicationLane = applicationLane;
    Optional<SnapshotStore> store = components.storage().snapshotStore();
    if (components.application() instanceof StreamingSnapshotApplication able
        && store.isPresent()) {
      streams =
          new Streams(
              able,
              store.get(),
              node.codec.limits().chunkBytes(),
              node.scheduling,
              node.reports::info,
              node.reports::trouble,
              onFailure);
      node.closers.add(streams::close);
    } else {
      streams = null;
    }
  }

  /** Whether the node fetches a snapshot if its own is unusable and the blocks below are pruned. */
  public boolean replacesLostSnapshot() {
    return streams != null && components.objectionToSnapshots().isEmpty();
  }

  /** Snapshots of the application, kept and read on a lane. */
  public Snapshots snapshots(Lane io) {
    Snapshots snapshots =
        new Snapshots(
            components.storage(),
            components.application(),
            components.options(),
            node.codec.limits().chunkBytes(),
            applicationLane,
            io,
            node.scheduling::nanoTime,
            node.reports::trouble);
    if (streams != null) {
      snapshots.streamWith(streams);
    }
    return snapshots;
  }

  /**
   * Begins the chain with a snapshot of another member, if there is one.
   *
   * @param last the last decided block in the storage, or genesis
   * @param optional whether the node can start without a snapshot
   */
  public Optional<BlockHeight> begin(BlockHeight last, boolean optional) {
    Optional<Restorer> restorer = restorer();
    if (restorer.isEmpty()
        || node.sources().members().isEmpty()
        || components.custody().isDispersed()) {
      return Optional.empty();
    }
    EarlyEnds ends = exchangeEnds(null);
    Optional<BlockHeight> begun;
    Epoch known;
    do { // The members of a later epoch may have a snapshot where those asked have none.
      known = node.epochs.latest();
      begun = join(last, optional, restorer.get(), known);
    } while (begun.isEmpty() && !ends.settle().equals(known));
    learning = null;
    ends.close();
    return begun;
  }

  /**
   * Asks the peers whether the current epoch has ended, and stores the ends that they prove.
   *
   * @return whether a peer has shown a certificate instead
   */
  boolean inquire() {
    listenEarly();
    Inquiry inquiry = new Inquiry(node);
    EarlyEnds ends = exchangeEnds(inquiry);
    ends.settle();
    learning = null;
    ends.close();
    return inquiry.sawCertificate();
  }

  private EarlyEnds exchangeEnds(@Nullable Inquiry inquiry) {
    EarlyEnds ends = new EarlyEnds(node, inquiry);
    node.closers.add(ends::close);
    learning = ends;
    listenEarly();
    ends.start();
    return ends;
  }

  private Optional<BlockHeight> join(
      BlockHeight last, boolean optional, Restorer restorer, Epoch known) {
    Snapshots snapshots = snapshots(applicationLane);
    // One that is stored may be in the application already, which then does not go back.
    long stored = snapshots.load().map(record -> record.block().height().value()).orElse(0L);
    if (streams != null) {
      stored--; // If members still offer the same one, its stored chunks are used.
    }
    long reached = kept.map(BlockHeight::value).orElse(0L) - 1;
    SnapshotFetch fetch =
        fetch(new BlockHeight(Math.max(Math.max(stored, reached), last.value())), optional);
    node.closers.add(fetch::close);
    // The members that it asks may be about to stop, and each would cost a minute.
    fetch.abandonIf(() -> !node.epochs.latest().equals(known));
    fetching = fetch;
    fetch.start();
    Optional<BlockHeight> begun =
        new Joining(node, last, readableBlock(last))
            .begin(fetch, restorer, snapshots, node.epochs::mayBeginAt);
    fetching = null;
    fetch.close();
    if (begun.isPresent()) {
      kept = Optional.empty();
    }
    return begun;
  }

  /** The last decided block; if that is unreadable, its parent, or else genesis. */
  private Block readableBlock(BlockHeight last) {
    Block genesis = components.genesis().block();
    BlockLog log = new BlockLog(components.storage(), genesis);
    return log.readable(last)
        .or(() -> log.readable(new BlockHeight(Math.max(0, last.value() - 1))))
        .map(stored -> stored.record().block())
        .orElse(genesis);
  }

  /**
   * Gets the last decided block, which the storage cannot read, from other members. If they have
   * pruned it, restarts the chain at a snapshot and returns the block of that.
   *
   * @throws HotShotException if neither is available
   */
  BlockLog.Decided repairLast(BlockLog log, BlockHeight last, Throwable why) {
    node.reports.trouble(
        "cannot read the block at height " + last + "; requesting it from peers: " + why);
    EpochParts epoch = node.epochs.parts(node.epochs.history().at(last).epoch());
    MessageVerifier verifier =
        epoch.verifier(
            components.crypto().verifier(),
            CommitmentCheck.of(components.application(), components.genesis(), epoch.custody()));
    LastBlockRepair repair = new LastBlockRepair(node, log, last, verifier);
    node.closers.add(repair::close);
    repairing = repair;
    listenEarly();
    repair.start();
    try {
      node.scheduling.await(CompletableFuture.anyOf(repair.ended, repair.pruned));
      Optional<BlockLog.Decided> found = Optional.empty();
      if (!repair.ended.isDone()) {
        found = snapshotAbove(log, last);
      }
      return found
          .or(() -> node.scheduling.await(repair.ended).map(this::requireNoFork))
          .or(() -> snapshotAbove(log, last))
          .orElseThrow(() -> repair.search.failure(why));
    } finally {
      repairing = null;
      repair.close();
    }
  }

  private Optional<BlockLog.Decided> snapshotAbove(BlockLog log, BlockHeight last) {
    return components.objectionToSnapshots().isPresent()
        ? Optional.empty()
        : begin(last, false).flatMap(log::decided);
  }

  private BlockLog.Decided requireNoFork(BlockLog.Decided supplied) {
    Block block = supplied.record().block();
    Block own = readableBlock(block.height());
    if (own.height().next().equals(block.height()) && !block.leaf().isChildOf(own.leaf())) {
      throw new ForkException(
          new ForkEvidence(block + " has a commit proof but does not extend " + own, List.of()));
    }
    return supplied;
  }

  /** Starts the transport before the node exists, unless that has been done. */
  private void listenEarly() {
    if (bootstrap == null) {
      SnapshotBootstrap early = new SnapshotBootstrap(node, this::onEarlyFrame, this::onEarlyPeer);
      startTransport(early);
      bootstrap = early;
    }
  }

  private void onEarlyPeer() {
    EarlyEnds ends = learning;
    if (ends != null) {
      ends.onPeer();
    }
  }

  private void onEarlyFrame(PeerId from, Bytes frame) {
    EarlyEnds ends = learning;
    if (ends != null) {
      ends.onFrame(from, frame);
    }
    SnapshotFetch fetch = fetching;
    if (fetch != null) {
      fetch.onFrame(from, frame);
    }
    LastBlockRepair repair = repairing;
    if (repair != null) {
      repair.onFrame(from, frame);
    }
  }

  /**
   * Whether this node has ended on the way from its chain to a snapshot above it. If that cannot be
   * read any more, the application may have taken it over before.
   */
  boolean isOnTheWay(BlockHeight last) {
    if (!components.supportsSnapshots() || !components.storage().canBeginAnew()) {
      return false;
    }
    Snapshots snapshots = snapshots(applicationLane);
    Optional<SnapshotRecord> stored = snapshots.load();
    return stored.isPresent()
        ? stored.get().block().height().isAfter(last)
        : snapshots.isUnreadable() && kept(last).isAfter(last);
  }

  /** How far the application has come, asked once. */
  private BlockHeight kept(BlockHeight lastDecided) {
    if (kept.isEmpty()) {
      CompletableFuture<BlockHeight> height =
          CompletableFuture.supplyAsync(
              () -> components.application().onStart(lastDecided), applicationLane::execute);
      kept = Optional.of(node.await(height, "The application failed in onStart"));
    }
    return kept.get();
  }

  /**
   * Looks for snapshots of blocks above a height, once it is started.
   *
   * @param optional whether the node can continue without one
   */
  public SnapshotFetch fetch(BlockHeight above, boolean optional) {
    return new SnapshotFetch(
        node.sources(),
        optional,
        above,
        node.codec,
        (peer, request) -> node.outbound.send(Recipients.only(peer), request),
        node.epochs::mayBeginAt,
        streams != null
            ? streams.downloads(above, payloads())
            : Downloads.whole(
                node.codec.limits().chunkBytes(),
                SnapshotRecord.maxContentBytes(
                    components.genesis().maxBlockBytes(), components.options().maxSnapshotBytes())),
        node.scheduling,
        node.reports::info);
  }

  private PayloadCheck payloads() {
    return CommitmentCheck.of(components.application(), components.genesis(), components.custody());
  }

  /** Hands snapshots to the application, if it takes any. */
  public Optional<Restorer> restorer() {
    return components.supportsSnapshots()
        ? Optional.of(
            new Restorer(
                components.application(),
                streams,
                payloads(),
                applicationLane,
                node.scheduling,
                node.reports::warn))
        : Optional.empty();
  }

  /** How far the application has come, which is restored if it needs blocks that are gone. */
  public BlockHeight startApplication(BlockLog log, Snapshots snapshots) {
    BlockHeight lastDecided = log.lastDecided();
    BlockHeight kept = kept(lastDecided);
    if (kept.isAfter(lastDecided)) {
      throw new HotShotException(
          "The application has applied blocks up to height "
              + kept
              + ", but the storage ends at "
              + lastDecided
              + (snapshots.isUnreadable()
                  ? ". The snapshot that bridges the gap is damaged, and no other member offered"
                      + " one. Restart the node once other members are reachable"
                  : ": they do not match. Restore the storage or reset the application"));
    }
    boolean isMissing = lastDecided.isAfter(kept) && !log.keeps(kept.next());
    BlockHeight applied = isMissing ? restored(snapshots, kept, lastDecided) : kept;
    if (streams != null) {
      streams.start(applied);
    }
    return applied;
  }

  /**
   * What an application has forgotten, and the log does not hold any more, may be in a snapshot.
   */
  private BlockHeight restored(Snapshots snapshots, BlockHeight kept, BlockHeight lastDecided) {
    return snapshots
        .load()
        .filter(record -> record.block().height().isAfter(kept))
        .filter(record -> !record.block().height().isAfter(lastDecided))
        .filter(record -> restorer().map(each -> each.restore(record)).orElse(false))
        .map(record -> record.block().height())
        .orElse(kept);
  }

  /** From here on frames go to the node. */
  public void listen(InboundHandler network) {
    SnapshotBootstrap early = bootstrap;
    if (early != null) {
      early.open(network);
      subscribe();
    } else {
      startTransport(network);
    }
  }

  /** Changes the subscriptions if the replica's epoch needs others. */
  public void subscribe() {
    if (!topics.equals(node.topics())) {
      topics = node.topics();
      components.transport().subscribe(topics);
    }
  }

  private void startTransport(InboundHandler handler) {
    topics = node.topics();
    node.await(components.transport().start(topics, handler), "The transport did not start");
  }
}
