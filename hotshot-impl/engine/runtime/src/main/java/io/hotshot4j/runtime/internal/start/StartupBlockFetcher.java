package io.hotshot4j.runtime.internal.start;

import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.runtime.internal.blocksearch.BlockSearch;
import io.hotshot4j.runtime.internal.context.NodeContext;
import io.hotshot4j.runtime.internal.lane.Turn;
import io.hotshot4j.runtime.internal.range.RangeFetchSession;
import io.hotshot4j.runtime.internal.range.RangeFetchSession.Answer;
import io.hotshot4j.runtime.internal.snapshot.SourcePeers;
import io.hotshot4j.runtime.internal.wire.WireCodec;
import io.hotshot4j.transport.PeerId;
import java.util.ArrayDeque;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongPredicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Runs one {@link BlockSearch} before the replica exists, and hands its answers to the thread that
 * starts the node.
 */
final class StartupBlockFetcher implements StartupLoop.Task, AutoCloseable {
  final BlockSearch search;
  private final NodeContext node;
  private final StartupLoop loop;
  private volatile @Nullable Wait waiting;

  // On the startup loop.
  private final Queue<Answer> answers = new ArrayDeque<>();
  private Epoch epoch;

  private record Wait(LongPredicate isOver, CompletableFuture<Optional<Answer>> result) {}

  StartupBlockFetcher(
      NodeContext node,
      StartupLoop loop,
      Supplier<SourcePeers> sources,
      BlockHeight height,
      boolean isUrgent) {
    this.node = node;
    this.loop = loop;
    this.epoch = node.epochs().latest();
    this.search =
        new BlockSearch(
            node.net().ranges(), sources, height, isUrgent, node.nanoTime(), loop::wake);
    loop.add(this);
  }

  /**
   * Returns the next verified range, or empty once a condition holds.
   *
   * @param isOver is given the time, on the startup loop
   */
  Optional<Answer> next(LongPredicate isOver) {
    var next = new Wait(isOver, new CompletableFuture<>());
    waiting = next;
    return loop.await(next.result(), "Cannot fetch the block at height " + search.height);
  }

  @Override
  public void close() {
    loop.remove(this);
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
    Wait next = waiting;
    if (next == null || next.result().isDone()) {
      return Turn.IDLE;
    }
    if (!epoch.equals(node.epochs().latest())) {
      epoch = node.epochs().latest();
      // Asks again, because answers from the newly known epoch could not be verified before.
      search.restart();
    }
    long now = node.nanoTime();
    answers.addAll(search.poll(now));
    if (!answers.isEmpty() || next.isOver().test(now)) {
      next.result().complete(Optional.ofNullable(answers.poll()));
    }
    return RangeFetchSession.TICK_NANOS;
  }
}
