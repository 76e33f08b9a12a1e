package io.hotshot4j.runtime.internal.start;

import io.hotshot4j.api.DivergenceException;
import io.hotshot4j.api.ForkException;
import io.hotshot4j.api.HotShotException;
import io.hotshot4j.api.app.DurableState;
import io.hotshot4j.api.storage.Durability;
import io.hotshot4j.api.storage.WriteBatch;
import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.CommitProof;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.EpochEnd;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Leaf;
import io.hotshot4j.core.message.RangeResponse;
import io.hotshot4j.runtime.internal.blocksearch.BlockSearch;
import io.hotshot4j.runtime.internal.context.NodeComponents;
import io.hotshot4j.runtime.internal.context.NodeContext;
import io.hotshot4j.runtime.internal.range.BlockProofDeriver;
import io.hotshot4j.runtime.internal.record.BlockLogReader;
import io.hotshot4j.runtime.internal.record.BlockRecord;
import io.hotshot4j.runtime.internal.record.ProofRecord;
import io.hotshot4j.runtime.internal.start.StartupRangeFetcher.Supplied;
import io.hotshot4j.support.internal.chain.NoSkipAheadStorage;
import io.hotshot4j.support.internal.text.SettingName;
import io.hotshot4j.transport.PeerId;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongPredicate;

/**
 * Fetches the block at the height of the application's database when that database is ahead of the
 * log, verifies the database against the block, and extends the log to it. It deletes nothing. Runs
 * on the thread that starts the node.
 */
final class JoinAtDatabaseHeight extends StartupEpochEndExchange {
  private static final long ASK_NANOS = 1_000_000_000L;
  private static final long TICK_NANOS = 100_000_000L;

  /**
   * How long the node waits, after a block search, for connected peers that have not yet reported
   * their latest epoch.
   */
  private static final long SILENCE_NANOS = 3_000_000_000L;

  private final StartupLoop loop;
  private final DurableState state;
  private final StartupRangeFetcher ranges;
  private volatile long silenceNanos;
  private volatile long limitNanos = Long.MAX_VALUE;

  // Accessed only on the startup loop.
  private final Set<PeerId> answered = new HashSet<>();
  private long askNanos;

  JoinAtDatabaseHeight(NodeContext node, StartupLoop loop, DurableState state) {
    super(node);
    this.loop = loop;
    this.ranges = new StartupRangeFetcher(node, loop);
    this.state = state;
    this.askNanos = node.nanoTime();
  }

  /** Throws if this node cannot continue from its database, whatever its peers have. */
  void requireSupport() {
    NodeComponents own = node.components();
    if (own.assignment().isDispersed()) {
      throw refusal(
          "a network with a DA committee keeps state beside the application's",
          "Restore the storage, or move the database aside and use an empty database");
    }
    if (own.storage() instanceof NoSkipAheadStorage guarded) {
      throw refusal(
          guarded.extension() + " keeps state of its own, which would lack the blocks in between",
          "Restore the storage, or move the database aside and use an empty database");
    }
    if (node.start().forcesRejoin() || node.start().recovery().isPresent()) {
      throw refusal(
          "a forced rejoin or a joint recovery would give up the blocks in between",
          "Restore the storage and the database from the same backup, or withdraw that step with "
              + (node.start().forcesRejoin() ? SettingName.REJOIN : "NextStart.cancelRecovery"));
    }
  }

  /**
   * Fetches the block at the database's height from any peer, and returns it with its proof. The
   * transport must have been started.
   *
   * @throws HotShotException if no peer supplies it, or the database is not the state after it
   */
  BlockLogReader.Decided verifiedBlock() {
    node.announce(
        "asking the members for the block at height %s, where the application's database stands"
            .formatted(state.height()));
    limitNanos = node.nanoTime() + BlockSearch.LIMIT_NANOS;
    Optional<Supplied> found;
    boolean isOutdated;
    // Repeats if a later epoch became known: a commit proof is not enough in an ended epoch.
    do {
      Epoch known = node.epochs().latest();
      found =
          ranges.fetch(
              state.height().value(),
              true,
              it -> it.header().stateCommitment().equals(state.commitment()));
      silenceNanos = node.nanoTime() + SILENCE_NANOS;
      boolean wasOfLatest =
          found.isPresent() && found.get().block(0).leaf().epoch().compareTo(known) >= 0;
      isOutdated = !settle(loop).equals(known) && (wasOfLatest || node.nanoTime() < limitNanos);
    } while (isOutdated);
    if (found.isEmpty()) {
      throw refusal(
          "no member has supplied that block, nor has any other peer (%s)"
              .formatted(ranges.answers()),
          "Start a member or an observer that has it, or use a newer copy of the database if it is"
              + " pruned. If all nodes have lost their logs, continue on a new genesis from a state"
              + " that the members agree on; see \"When your code changes or has a bug\" in"
              + " doc/embedding/bugs.md");
    } else if (found.get().confirmed() == 0) {
      throw refusal(
          "the peer that has supplied that block is not enough: its epoch has ended, and no peer"
              + " has the blocks up to that end (%s)".formatted(ranges.answers()),
          "Start a member or an observer that has them, or use a newer copy of the database");
    }
    verify(found.get().block(0));
    return target(found.get());
  }

  /** Trusts and returns the first block of a confirmed range that has a proof for it. */
  private BlockLogReader.Decided target(Supplied supplied) {
    ranges.trust(supplied.block(0).leaf());
    return decided(supplied.range(), 0, supplied.range().proof().orElseThrow());
  }

  /**
   * Returns a block with its own proof, or else with {@code later}. The range's proof may be about
   * an unconfirmed block on another branch.
   */
  static BlockLogReader.Decided decided(RangeResponse range, int index, CommitProof later) {
    RangeResponse.Entry entry = range.blocks().get(index);
    return new BlockLogReader.Decided(
        new BlockRecord(entry.block(), Optional.empty(), entry.payload()),
        BlockProofDeriver.of(range, index).filter(it -> it.fits(entry.block())).orElse(later));
  }

  /**
   * Appends the blocks up to a trusted one to the log, one range at a time, and returns the height
   * at which the log then ends. That is lower if no peer supplies the next block.
   *
   * @param own the block at the height {@code last}, or an earlier one if that is unreadable
   * @throws ForkException if the trusted block does not descend from the log
   */
  BlockHeight extendLog(BlockHeight last, Block own, BlockLogReader.Decided target) {
    BlockHeight goal = target.record().block().height();
    node.announce("fetching the blocks from %s to %s".formatted(last.next(), goal));
    while (goal.isAfter(last)) {
      ranges.progress("fetching the blocks from %s to %s".formatted(last.next(), goal));
      Leaf parent = own.leaf();
      Supplied supplied =
          ranges.fetch(last.value() + 1, false, it -> it.leaf().isChildOf(parent)).orElse(null);
      if (supplied == null || supplied.confirmed() == 0) {
        break;
      }
      SnapshotJoin.requireChild(supplied.block(0), own);
      Optional<EpochEnd> end = node.epochs().history().end(supplied.block(0).leaf().epoch());
      CommitProof later = end.map(EpochEnd::proof).orElse(target.proof());
      List<WriteBatch.BlockRecord> blocks = new ArrayList<>();
      List<WriteBatch.DecidedRecord> decided = new ArrayList<>();
      for (int i = 0; i < supplied.confirmed() && goal.isAfter(last); i++) {
        var next = last.next().equals(goal) ? target : decided(supplied.range(), i, later);
        Block block = next.record().block();
        node.components().epochSettings().checkpoint().ifPresent(it -> it.require(block));
        own = block;
        last = block.height();
        // Supersedes an undecided copy of the block, which may lack the payload.
        blocks.add(
            new WriteBatch.BlockRecord(own.commitment(), own.view(), next.record().parts(), true));
        decided.add(
            new WriteBatch.DecidedRecord(last, own.commitment(), ProofRecord.encode(next.proof())));
      }
      var batch = new WriteBatch(Optional.empty(), blocks, decided);
      node.await(
          node.components().storage().append(batch, Durability.SYNCED),
          "Cannot write to the storage");
    }
    return last;
  }

  /**
   * Extends the log from its last block for as long as the members have pruned the next one and an
   * observer supplies it, and returns the height at which it ends. The replica asks only members.
   */
  BlockHeight reachMembers(Block last) {
    while (!node.sources().members().containsAll(node.net().peers().present())) {
      long since = node.nanoTime();
      try (var next =
          new StartupBlockFetcher(node, loop, node::sources, last.height().next(), false)) {
        LongPredicate isOver = now -> next.search.isDeniedByAll() || now - since >= SILENCE_NANOS;
        if (next.next(isOver).isPresent() || !next.search.seemsPruned(node.nanoTime())) {
          break;
        }
      }
      long height = node.sources().honestHeight(node.net().ranges()::decidedBy);
      Optional<Supplied> latest =
          height > last.height().value() ? ranges.fetch(height, true, _ -> true) : Optional.empty();
      if (latest.isEmpty() || latest.get().confirmed() == 0 || !latest.get().isOfMember()) {
        break;
      }
      BlockHeight reached = extendLog(last.height(), last, target(latest.get()));
      if (reached.value() < height) {
        return reached;
      }
      last = latest.get().block(0);
    }
    return last.height();
  }

  /** Throws unless the log may skip from {@code last} to the block that this proof decides. */
  void requireSkip(BlockHeight last, CommitProof proof, Optional<String> objection) {
    Epoch epoch = proof.subject().epoch();
    if (objection.isPresent()) {
      throw refusal(
          "no peer has supplied the blocks above height %s (%s)".formatted(last, ranges.answers()),
          "The log cannot skip them, because " + objection.get());
    } else if (!node.components().storage().keepsEnds() && !epoch.equals(Epoch.FIRST)) {
      throw refusal(
          "the storage does not keep the ends of epochs, so its log cannot begin in epoch " + epoch,
          "Use a storage that supports keepsEnds, or move the database aside");
    } else if (!node.epochs().mayBeginAt(proof)) {
      throw refusal(
          "the node's checkpoint cannot be confirmed without the blocks below",
          "Use a checkpoint that is the end of an epoch, or is not below that height");
    }
  }

  private void verify(Block block) {
    Hash expected = block.header().stateCommitment();
    if (!expected.equals(state.commitment())) {
      throw new DivergenceException(
          ("The application's database does not belong to this chain: at height %s it has the"
                  + " state commitment %s, but the members have decided %s. No block was deleted."
                  + " Move the database aside, and use an intact copy of a member's")
              .formatted(state.height(), state.commitment(), expected),
          state.height(),
          expected,
          Optional.of(state.commitment()));
    }
  }

  private HotShotException refusal(String reason, String advice) {
    return new HotShotException(
        "The application's database is at height %s, ahead of the storage, but %s. No block was deleted. %s"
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
