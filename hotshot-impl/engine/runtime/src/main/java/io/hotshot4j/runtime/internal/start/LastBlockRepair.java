package io.hotshot4j.runtime.internal.start;

import io.hotshot4j.api.HotShotException;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.core.message.RangeResponse;
import io.hotshot4j.core.verify.MessageVerifier;
import io.hotshot4j.core.verify.PayloadCheck;
import io.hotshot4j.core.verify.Verification;
import io.hotshot4j.runtime.internal.context.NodeComponents;
import io.hotshot4j.runtime.internal.context.NodeContext;
import io.hotshot4j.runtime.internal.lane.Turn;
import io.hotshot4j.runtime.internal.record.BlockLog;
import io.hotshot4j.runtime.internal.record.BlockRecord;
import io.hotshot4j.runtime.internal.repair.BlockSearches;
import io.hotshot4j.runtime.internal.repair.Confirmation;
import io.hotshot4j.runtime.internal.repair.RangeProofs;
import io.hotshot4j.runtime.internal.verify.CommitmentCheck;
import io.hotshot4j.runtime.internal.verify.EpochParts;
import io.hotshot4j.runtime.internal.wire.WireCodec;
import io.hotshot4j.transport.PeerId;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Gets the last decided block from other members if the storage cannot read it. The replica resumes
 * from that block, so this runs before it exists.
 */
final class LastBlockRepair implements StartupLoop.Task {
  private static final String FAILED = "Cannot fetch the last decided block";

  /** Completes with the block, or empty at the time limit. */
  private final CompletableFuture<Optional<BlockLog.Decided>> ended = new CompletableFuture<>();

  /** Completes when the members seem to have pruned the block. */
  private final CompletableFuture<Void> pruned = new CompletableFuture<>();

  private final BlockSearches.Search search;

  private final NodeContext node;
  private final BlockLog log;
  private final MessageVerifier verifier;
  private final Set<PeerId> members;
  private final Confirmation confirmation;

  /** The latest range of each member. Any thread. */
  private final Map<PeerId, Bytes> frames = new ConcurrentHashMap<>();

  private long roundNanos;

  LastBlockRepair(NodeContext node, BlockLog log, BlockHeight height) {
    this.node = node;
    this.log = log;
    NodeComponents own = node.components();
    EpochParts epoch = node.epochs().parts(node.epochs().history().at(height).epoch());
    PayloadCheck payloads = CommitmentCheck.of(own.application(), own.genesis(), epoch.custody());
    this.verifier = epoch.verifier(own.crypto().verifier(), payloads);
    this.confirmation = Confirmation.of(node, log);
    this.members = node.sources().members();
    this.search = BlockSearches.of(node).begin(height, node.nanoTime());
  }

  /** Waits until the search has ended (false), or the members seem to have pruned the block. */
  boolean awaitPruned(StartupLoop loop) {
    loop.await(CompletableFuture.anyOf(ended, pruned), FAILED);
    return !ended.isDone();
  }

  Optional<BlockLog.Decided> awaitBlock(StartupLoop loop) {
    return loop.await(ended, FAILED);
  }

  HotShotException failure(Throwable why) {
    return search.failure(why);
  }

  @Override
  public boolean offer(PeerId from, Bytes frame) {
    boolean wanted = !ended.isDone() && members.contains(from) && WireCodec.isRangeResponse(frame);
    if (wanted) {
      frames.put(from, frame);
    }
    return wanted;
  }

  @Override
  public long turn() {
    for (PeerId member : members) {
      Bytes frame = frames.remove(member);
      if (frame != null && !ended.isDone()) {
        take(member, frame);
      }
    }
    long now = node.nanoTime();
    if (!ended.isDone() && now >= roundNanos) {
      Optional<BlockLog.Decided> own = log.readable(search.height);
      if (own.isPresent() || search.isOverdue(now)) {
        ended.complete(own);
      } else {
        roundNanos = search.round(now);
      }
    }
    if (search.isSnapshotDue(now)) {
      pruned.complete(null);
    }
    return ended.isDone() ? Turn.IDLE : roundNanos - now;
  }

  private void take(PeerId from, Bytes frame) {
    Verification verification;
    try {
      verification = verifier.check(from, node.net().codec().decode(frame));
    } catch (DecodeException e) {
      node.net().rejections().add(from, String.valueOf(e.getMessage()));
      return;
    }
    if (verification instanceof Verification.Failed failed) {
      node.net().rejections().add(from, failed.rejection().reason());
    } else if (verification instanceof Verification.Passed passed
        && passed.message().message() instanceof RangeResponse range) {
      take(from, range);
    }
  }

  private void take(PeerId from, RangeResponse range) {
    if (range.blocks().isEmpty()) {
      search.onEmpty(from, range.decided());
      return;
    }
    RangeResponse.Entry first = range.blocks().get(0);
    if (first.block().height().equals(search.height) && confirmation.count(from, range) > 0) {
      BlockRecord record = new BlockRecord(first.block(), Optional.empty(), first.payload());
      ended.complete(Optional.of(new BlockLog.Decided(record, RangeProofs.of(range, 0))));
    }
  }
}
