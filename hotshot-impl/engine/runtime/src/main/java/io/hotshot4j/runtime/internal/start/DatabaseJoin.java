package io.hotshot4j.runtime.internal.start;

import io.hotshot4j.api.DivergenceException;
import io.hotshot4j.api.HotShotException;
import io.hotshot4j.api.app.DurableState;
import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.runtime.internal.context.NodeComponents;
import io.hotshot4j.runtime.internal.context.NodeContext;
import io.hotshot4j.runtime.internal.record.BlockLog;
import io.hotshot4j.transport.PeerId;
import java.util.Optional;

/**
 * Finds the block at which the application's database stands, if that is ahead of the log, and
 * verifies the database against it. It writes only the ends of epochs that it learns. On the thread
 * that starts the node.
 */
final class DatabaseJoin implements StartupLoop.Task {
  private static final long ASK_NANOS = 1_000_000_000L;

  private final NodeContext node;
  private final StartupLoop loop;
  private final DurableState state;
  private long askNanos;

  DatabaseJoin(NodeContext node, StartupLoop loop, DurableState state) {
    this.node = node;
    this.loop = loop;
    this.state = state;
    this.askNanos = node.nanoTime();
  }

  /** Throws if this node cannot continue from its database, whatever its peers have. */
  void requireSupport(boolean hasBlocks) {
    NodeComponents own = node.components();
    if (own.custody().isDispersed()) {
      throw refusal(
          "a network with a DA committee keeps state beside the application's",
          "Restore the storage, or start the node with an empty database");
    }
    if (own.forcesRejoin() || own.recovery().isPresent()) {
      throw refusal(
          "a forced rejoin or a joint recovery would give up the blocks in between",
          "Restore the storage and the database from the same backup, or start without that option");
    }
    if (hasBlocks && !own.storage().canBeginAnew()) {
      throw refusal(
          "the storage does not support beginAnew", "Start the node with an empty storage");
    }
  }

  /**
   * Returns the block with its proof. Needs the transport.
   *
   * @throws HotShotException if no member supplies it, or the database is not the state after it
   */
  BlockLog.Decided verifiedBlock(BlockLog log) {
    node.announce(
        "asking the members for the block at height %s, where the application's database stands"
            .formatted(state.height()));
    EarlyEnds ends = new EarlyEnds(node);
    loop.add(ends);
    loop.add(this);
    Optional<BlockLog.Decided> found;
    Epoch known;
    do { // The search must be repeated with the members of a later epoch.
      known = node.epochs().latest();
      var search = new StartupBlockSearch(node, log, state.height(), loop::wake);
      loop.add(search);
      found = search.awaitUnlessPruned(loop);
      loop.remove(search);
      search.close();
    } while (!loop.await(ends.settle(), "Cannot fetch the ends of past epochs").equals(known));
    loop.remove(this);
    loop.remove(ends);
    BlockLog.Decided decided =
        found.orElseThrow(
            () ->
                refusal(
                    "no member has supplied that block",
                    "Check that the members are reachable, and that they have reached that height"
                        + " and have not pruned it. Otherwise use a newer copy of the database"));
    verify(decided);
    return decided;
  }

  private void verify(BlockLog.Decided decided) {
    Block block = decided.record().block();
    if (!decided.proof().fits(block) || !node.epochs().mayBeginAt(decided.proof())) {
      throw refusal(
          "the chain cannot begin at the block that the members have supplied",
          "Check this node's checkpoint, and that its storage keeps the ends of epochs");
    }
    Hash expected = block.header().stateCommitment();
    if (!expected.equals(state.commitment())) {
      throw new DivergenceException(
          ("The application's database does not belong to this chain: at height %s it has the"
                  + " state commitment %s, but the members have decided %s. Nothing was changed."
                  + " Use an intact copy of a member's database, or an empty one")
              .formatted(state.height(), state.commitment(), expected),
          state.height(),
          expected,
          Optional.of(state.commitment()));
    }
  }

  private HotShotException refusal(String reason, String advice) {
    return new HotShotException(
        "The application's database is at height %s, ahead of the storage, but %s. Nothing was changed. %s"
            .formatted(state.height(), reason, advice));
  }

  @Override
  public boolean offer(PeerId from, Bytes frame) {
    return false;
  }

  /** Asks all peers for the ends of epochs, because the block may be of any epoch. */
  @Override
  public long turn() {
    if (node.nanoTime() >= askNanos) {
      askNanos = node.nanoTime() + ASK_NANOS;
      node.net().peers().present().forEach(node.net().ends()::ask);
    }
    return Math.max(0, askNanos - node.nanoTime());
  }
}
