package io.hotshot4j.runtime.internal.start;

import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.core.verify.PayloadCheck;
import io.hotshot4j.runtime.internal.context.NodeComponents;
import io.hotshot4j.runtime.internal.context.NodeContext;
import io.hotshot4j.runtime.internal.snapshot.SnapshotDownloadCoordinator;
import io.hotshot4j.runtime.internal.snapshot.SnapshotManager;
import io.hotshot4j.runtime.internal.snapshot.StreamedSnapshotManager;
import io.hotshot4j.runtime.internal.verify.PayloadCommitmentCheck;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Searches for the members' snapshots, at the start and when a running node has fallen behind, and
 * ignores the offers that would make the node drop a log that it must keep.
 */
public final class PeerSnapshots {
  private final NodeContext node;
  private final NodeComponents components;
  private final SnapshotManager snapshots;
  private final LogSkipCheck skips;
  private final StartupLoop loop;
  private final StartupListener listener;

  /** The objection to the last offer that the latest search for a snapshot has checked. */
  private volatile Optional<String> ignored = Optional.empty();

  PeerSnapshots(
      NodeContext node,
      SnapshotManager snapshots,
      LogSkipCheck skips,
      StartupLoop loop,
      StartupListener listener) {
    this.node = node;
    this.components = node.components();
    this.snapshots = snapshots;
    this.skips = skips;
    this.loop = loop;
    this.listener = listener;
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
            snapshots.downloads(above, payloads(), node.epochs().latestLimits().maxBlockBytes()),
            node.scheduling(),
            node::announce);
    search.ignoreIf(block -> objectionToSize(block).or(() -> objectionToOffer(last.get(), block)));
    return search;
  }

  private Optional<String> objectionToSize(Block block) {
    return node.epochs().history().at(block.height()).limits().objectionTo(block.header());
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
  PayloadCheck payloads() {
    return components.assignment().isDispersed()
        ? (_, payload) -> payload.isEmpty()
        : PayloadCommitmentCheck.of(components.application(), components.assignment());
  }

  /**
   * Begins the chain with a member's snapshot, if one offers any, and returns its height.
   *
   * @param kept the application's height, if it is known
   * @param joins returns the step that installs a snapshot
   */
  Optional<BlockHeight> beginFromMembers(
      BlockHeight last,
      boolean optional,
      Optional<BlockHeight> kept,
      Supplier<SnapshotJoin> joins) {
    StartupEpochEndExchange ends = new StartupEpochEndExchange(node);
    loop.add(ends);
    listener.listenEarly(optional && last.isAfter(BlockHeight.GENESIS));
    Optional<BlockHeight> begun;
    Epoch known;
    // Repeats if a later epoch became known: its members may have a snapshot although those asked
    // had none.
    do {
      known = node.epochs().latest();
      begun = join(last, optional, known, kept, joins);
    } while (begun.isEmpty() && !ends.settle(loop).equals(known));
    loop.remove(ends);
    return begun;
  }

  private Optional<BlockHeight> join(
      BlockHeight last,
      boolean optional,
      Epoch known,
      Optional<BlockHeight> kept,
      Supplier<SnapshotJoin> joins) {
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
    Optional<BlockHeight> begun = joins.get().begin(fetch);
    loop.remove(replies);
    fetch.close();
    return begun;
  }
}
