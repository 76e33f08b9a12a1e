package io.hotshot4j.runtime.internal.start;

import io.hotshot4j.api.HotShotException;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.core.message.RangeResponse;
import io.hotshot4j.runtime.internal.context.NodeContext;
import io.hotshot4j.runtime.internal.lane.Turn;
import io.hotshot4j.runtime.internal.range.BlockProofDeriver;
import io.hotshot4j.runtime.internal.range.RangeFetchSession;
import io.hotshot4j.runtime.internal.record.BlockLogReader;
import io.hotshot4j.runtime.internal.record.BlockRecord;
import io.hotshot4j.runtime.internal.repair.BlockSearch;
import io.hotshot4j.runtime.internal.repair.FetchedBlockChainCheck;
import io.hotshot4j.runtime.internal.wire.WireCodec;
import io.hotshot4j.transport.PeerId;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * Fetches from other members, before the replica exists, the block at which the replica resumes.
 * That is either an unreadable last decided block, or the block at the height of the application's
 * database.
 */
final class StartupBlockFetcher implements StartupLoop.Task {
  private static final String FAILED = "Cannot fetch the block to resume from";

  /**
   * The interval at which the unreadable block is read from the local storage again, because the
   * read error may be transient.
   */
  private static final long READ_NANOS = 500_000_000L;

  /** Completes with the block, or empty at the time limit. */
  private final CompletableFuture<Optional<BlockLogReader.Decided>> ended =
      new CompletableFuture<>();

  /** Completes when the members seem to have pruned the block. */
  private final CompletableFuture<Void> pruned = new CompletableFuture<>();

  /** Completes with empty when all other members have reported that they have pruned the block. */
  private final CompletableFuture<Optional<BlockLogReader.Decided>> prunedByAll =
      new CompletableFuture<>();

  private final NodeContext node;
  private final BlockLogReader log;
  private final BlockSearch search;
  private final FetchedBlockChainCheck chainCheck;
  private final boolean needsOwnProof;
  private long readNanos;
  private Epoch epoch;

  StartupBlockFetcher(
      NodeContext node,
      BlockLogReader log,
      BlockHeight height,
      boolean needsOwnProof,
      Runnable wake) {
    this.needsOwnProof = needsOwnProof;
    this.node = node;
    this.epoch = node.epochs().latest();
    this.log = log;
    this.chainCheck = FetchedBlockChainCheck.of(node, log);
    this.readNanos = node.nanoTime();
    this.search = new BlockSearch(node.net().ranges(), node::sources, height, readNanos, wake);
  }

  /**
   * Waits until the members seem to have pruned the block (returns true) or the search has ended
   * (returns false).
   */
  boolean awaitPruned(StartupLoop loop) {
    loop.await(CompletableFuture.anyOf(ended, pruned), FAILED);
    return !ended.isDone();
  }

  Optional<BlockLogReader.Decided> awaitBlock(StartupLoop loop) {
    return loop.await(ended, FAILED);
  }

  /** Like {@link #awaitBlock}, but returns empty as soon as all members have pruned the block. */
  Optional<BlockLogReader.Decided> awaitUnlessPruned(StartupLoop loop) {
    return loop.await(ended.applyToEither(prunedByAll, found -> found), FAILED);
  }

  HotShotException failure(Throwable why) {
    return search.failure(why);
  }

  /**
   * Cancels the outstanding block requests. Called once the startup loop no longer runs this
   * search.
   */
  void close() {
    search.close();
  }

  @Override
  public boolean offer(PeerId from, Bytes frame) {
    if (WireCodec.isRangeResponse(frame)) {
      node.net().takesRange(from, frame);
    }
    return false;
  }

  @Override
  public long turn() {
    long now = node.nanoTime();
    if (!epoch.equals(node.epochs().latest())) {
      epoch = node.epochs().latest();
      // Asks again, because answers from the newly known epoch could not be verified before.
      search.restart();
    }
    if (!ended.isDone()) {
      search.poll(now).forEach(answer -> take(answer.supplier(), answer.range()));
    }
    if (!ended.isDone() && now >= readNanos) {
      readNanos = now + READ_NANOS;
      Optional<BlockLogReader.Decided> own = log.readable(search.height);
      if (own.isPresent() || search.isOverdue(now)) {
        ended.complete(own);
      }
    }
    if (search.isPrunedByAll()) {
      prunedByAll.complete(Optional.empty());
    }
    if (search.isSnapshotDue(now)) {
      pruned.complete(null);
    }
    return ended.isDone() ? Turn.IDLE : RangeFetchSession.TICK_NANOS;
  }

  private void take(PeerId from, RangeResponse range) {
    RangeResponse.Entry first = range.blocks().get(0);
    BlockRecord record = new BlockRecord(first.block(), Optional.empty(), first.payload());
    BlockProofDeriver.of(range, 0)
        .filter(proof -> !needsOwnProof || proof.fits(first.block()))
        .filter(any -> chainCheck.count(from, range) > 0)
        .ifPresent(proof -> ended.complete(Optional.of(new BlockLogReader.Decided(record, proof))));
  }
}
