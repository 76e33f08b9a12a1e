package io.hotshot4j.runtime.internal.start;

import io.hotshot4j.api.DivergenceException;
import io.hotshot4j.api.HotShotException;
import io.hotshot4j.api.app.DurableState;
import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.runtime.internal.context.NodeComponents;
import io.hotshot4j.runtime.internal.context.NodeContext;
import io.hotshot4j.runtime.internal.record.BlockLogReader;
import io.hotshot4j.support.internal.chain.NoSkipAheadStorage;
import io.hotshot4j.transport.PeerId;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;

/**
 * Fetches the block at the height of the application's database when that database is ahead of the
 * log, and verifies the database against the block. It writes nothing to the storage except the
 * epoch ends that it learns. Runs on the thread that starts the node.
 */
final class JoinAtDatabaseHeight extends StartupEpochEndExchange {
  private static final long ASK_NANOS = 1_000_000_000L;
  private static final long TICK_NANOS = 100_000_000L;

  /**
   * How long the node waits, after a block search, for connected peers that have not yet reported
   * their latest epoch.
   */
  private static final long SILENCE_NANOS = 3_000_000_000L;

  private static final long LIMIT_NANOS = 60_000_000_000L;

  private final StartupLoop loop;
  private final DurableState state;
  private volatile long silenceNanos;
  private volatile long limitNanos = Long.MAX_VALUE;

  // Accessed only on the startup loop.
  private final Set<PeerId> answered = new HashSet<>();
  private long askNanos;

  JoinAtDatabaseHeight(NodeContext node, StartupLoop loop, DurableState state) {
    super(node);
    this.loop = loop;
    this.state = state;
    this.askNanos = node.nanoTime();
  }

  /** Throws if this node cannot continue from its database, whatever its peers have. */
  void requireSupport(boolean hasBlocks) {
    NodeComponents own = node.components();
    if (own.assignment().isDispersed()) {
      throw refusal(
          "a network with a DA committee keeps state beside the application's",
          "Restore the storage, or start the node with an empty database");
    }
    if (own.storage() instanceof NoSkipAheadStorage guarded) {
      throw refusal(
          guarded.extension() + " keeps state of its own, which would lack the blocks in between",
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
   * Fetches the block at the database's height from the members, and returns it with its proof. The
   * transport must have been started.
   *
   * @throws HotShotException if no member supplies it, or the database is not the state after it
   */
  BlockLogReader.Decided verifiedBlock(BlockLogReader log) {
    node.announce(
        "asking the members for the block at height %s, where the application's database stands"
            .formatted(state.height()));
    limitNanos = node.nanoTime() + LIMIT_NANOS;
    Optional<BlockLogReader.Decided> found;
    boolean isOutdated;
    // Repeats if a later epoch became known: a block of an ended epoch needs confirmation from the
    // members of the latest one.
    do {
      Epoch known = node.epochs().latest();
      var search = new StartupBlockFetcher(node, log, state.height(), true, loop::wake);
      loop.add(search);
      found = search.awaitUnlessPruned(loop);
      loop.remove(search);
      search.close();
      silenceNanos = node.nanoTime() + SILENCE_NANOS;
      boolean isOfKnown =
          found.filter(it -> it.proof().subject().epoch().equals(known)).isPresent();
      isOutdated =
          !loop.await(settle(), "Cannot fetch the ends of past epochs").equals(known)
              && (isOfKnown || node.nanoTime() < limitNanos);
    } while (isOutdated);
    BlockLogReader.Decided decided =
        found.orElseThrow(
            () ->
                refusal(
                    "no member has supplied that block",
                    "Check that the members are reachable, and that they have reached that height"
                        + " and have not pruned it. Otherwise use a newer copy of the database"));
    verify(decided);
    return decided;
  }

  private void verify(BlockLogReader.Decided decided) {
    Block block = decided.record().block();
    if (!node.epochs().mayBeginAt(decided.proof())) {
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
  void onAnswer(PeerId peer, Epoch latest) {
    if (node.net().peers().isPresent(peer)) {
      answered.add(peer);
    }
  }

  /**
   * Asks all peers for the proofs of ended epochs, because the block at the database's height may
   * be of any epoch, and returns the nanoseconds until the next check. A node that knows no other
   * member can only wait for a peer that proves a later committee.
   */
  @Override
  long awaitClaimedEnds(boolean progressed) {
    long now = node.nanoTime();
    Set<PeerId> present = node.net().peers().present();
    answered.retainAll(present);
    if (now >= askNanos) {
      askNanos = now + ASK_NANOS;
      present.forEach(node.net().ends()::ask);
    }
    boolean isWaiting =
        answered.size() < present.size() && now < silenceNanos
            || node.sources().members().isEmpty() && now < limitNanos;
    return isWaiting ? TICK_NANOS : Math.min(TICK_NANOS, super.awaitClaimedEnds(progressed));
  }
}
