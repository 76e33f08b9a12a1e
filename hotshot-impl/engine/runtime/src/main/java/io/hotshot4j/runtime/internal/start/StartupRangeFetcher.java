package io.hotshot4j.runtime.internal.start;

import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Leaf;
import io.hotshot4j.core.message.RangeResponse;
import io.hotshot4j.runtime.internal.blocksearch.BlockSearch;
import io.hotshot4j.runtime.internal.blocksearch.FetchedBlockChainCheck;
import io.hotshot4j.runtime.internal.context.NodeContext;
import io.hotshot4j.runtime.internal.range.BlockProofDeriver;
import io.hotshot4j.runtime.internal.range.RangeFetchSession.Answer;
import io.hotshot4j.runtime.internal.range.RangeFetcher;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.LongPredicate;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;

/**
 * Fetches blocks of this node's chain from any peer, on the thread that starts the node. A commit
 * proof is not enough if a former committee may have forged it, or if it comes from an observer,
 * which may be on a branch that a recovery has abandoned. Such blocks are checked by following the
 * parent hashes down from a trusted block.
 */
final class StartupRangeFetcher {
  /** The most hashes that one descent keeps. The blocks between two are checked by another one. */
  private static final int MAX_HASHES = 1 << 14;

  /** The most bytes of a descent's lowest ranges that are kept, so as not to fetch them again. */
  private static final int MAX_KEPT_BYTES = 32 << 20;

  /** Blocks this close to a trusted one are checked against it, even if members supply them. */
  private static final int SHORT_DESCENT = 1 << 10;

  /** How long a search waits for a better answer than one that will do. */
  private static final long BETTER_NANOS = 3_000_000_000L;

  /** How long a search waits for further peers to connect, if all others have pruned the block. */
  private static final long CONNECT_NANOS = 10_000_000_000L;

  private static final long PROGRESS_NANOS = 5_000_000_000L;

  /** The rank of an answer that ends a search. One of rank 0 is useless. */
  private static final int GOOD = 5;

  /** A verified range, and how many of its first blocks are known to be on this node's chain. */
  record Supplied(RangeResponse range, int confirmed, int bytes, boolean isOfMember) {
    Block block(int index) {
      return range.blocks().get(index).block();
    }

    boolean hasOwnProof() {
      return BlockProofDeriver.of(range, 0).filter(proof -> proof.fits(block(0))).isPresent();
    }
  }

  private final NodeContext node;
  private final StartupLoop loop;
  private final TreeMap<Long, Hash> trusted = new TreeMap<>();
  private final TreeMap<Long, Supplied> kept = new TreeMap<>();
  private long keptBytes;
  private long progressNanos;
  private String answers = "";

  StartupRangeFetcher(NodeContext node, StartupLoop loop) {
    this.node = node;
    this.loop = loop;
    this.progressNanos = node.nanoTime() + PROGRESS_NANOS;
  }

  /** Describes what the peers have answered in the last search. */
  String answers() {
    return answers;
  }

  /** Records that a block is on this node's chain. */
  void trust(Leaf leaf) {
    trusted.put(leaf.height().value(), leaf.commitment());
  }

  /**
   * Returns the range that begins at a height, or empty if no peer supplies it. No block of it is
   * confirmed if no peer supplies the blocks that lead from it to a trusted one.
   *
   * @param isExpected tests the first block. Another one is returned only if it leads to a trusted
   *     block, or there is none and no peer has a better answer
   */
  Optional<Supplied> fetch(long from, boolean needsOwnProof, Predicate<Block> isExpected) {
    trusted.headMap(from).clear();
    Optional<Supplied> own = take(from).filter(it -> !needsOwnProof || it.hasOwnProof());
    if (own.isPresent()) {
      return own;
    }
    var first = ask(from, isExpected, it -> rank(it, from, needsOwnProof, isExpected));
    if (first.isEmpty() || first.get().confirmed() > 0) {
      return first;
    } else if (anchor(from).isEmpty()) {
      return first.map(it -> new Supplied(it.range(), 1, it.bytes(), it.isOfMember()));
    }
    return descend(from, first.get()) ? fetch(from, needsOwnProof, isExpected) : first;
  }

  private int rank(Supplied it, long from, boolean needsOwnProof, Predicate<Block> isExpected) {
    if (!it.hasOwnProof()) {
      return needsOwnProof ? 0 : 1 + Math.min(1, it.confirmed());
    } else if (it.confirmed() > 0) {
      return GOOD;
    }
    // Far from a trusted block, a member's answer may still make a descent needless.
    return anchor(from)
        .map(above -> above.getKey() == from ? 0 : isNearAnchor(from) ? GOOD : 1)
        .orElse(it.isOfMember() ? 3 : isExpected.test(it.block(0)) ? 2 : 1);
  }

  private boolean isNearAnchor(long height) {
    return anchor(height).filter(above -> above.getKey() - height < SHORT_DESCENT).isPresent();
  }

  private Optional<Supplied> take(long from) {
    Optional<Supplied> range = Optional.ofNullable(kept.remove(from));
    keptBytes -= range.map(Supplied::bytes).orElse(0);
    return range;
  }

  /** Announces a step, unless one was announced in the last seconds. */
  void progress(String step) {
    if (node.nanoTime() >= progressNanos) {
      progressNanos = node.nanoTime() + PROGRESS_NANOS;
      node.announce(step);
    }
  }

  /** Returns the nearest trusted hash at or above a height, which is in the same epoch. */
  private Optional<Map.Entry<Long, Hash>> anchor(long height) {
    Epoch epoch = node.epochs().history().at(new BlockHeight(height)).epoch();
    node.epochs().history().end(epoch).ifPresent(end -> trust(end.block().leaf()));
    return Optional.ofNullable(trusted.ceilingEntry(height));
  }

  /**
   * Verifies the blocks from the nearest trusted one down to a height, and returns whether the
   * peers had them.
   *
   * @param lowest an unconfirmed range that begins at that height
   */
  private boolean descend(long to, Supplied lowest) {
    Map.Entry<Long, Hash> known = anchor(to).orElseThrow();
    long stride = 1 + (known.getKey() - to) / MAX_HASHES;
    int count = RangeResponse.MAX_BLOCKS;
    while (known.getKey() >= to) {
      progress("verifying the blocks down to height %d: at %d".formatted(to, known.getKey()));
      long from = Math.max(to, known.getKey() - count + 1);
      int top = (int) (known.getKey() - from);
      Hash hash = known.getValue();
      Predicate<Supplied> isShort = it -> it.range().blocks().size() <= top;
      Predicate<Supplied> fits = it -> isShort.test(it) || it.block(top).commitment().equals(hash);
      Supplied answer =
          from == to && fits.test(lowest) && !isShort.test(lowest)
              ? lowest
              : ask(from, _ -> false, it -> !fits.test(it) ? 0 : it.hasOwnProof() ? GOOD : 1)
                  .orElse(null);
      if (answer == null) {
        return false;
      } else if (isShort.test(answer)) {
        count = answer.range().blocks().size(); // Begins the next range higher.
        continue;
      }
      for (int i = top; i >= 0; i--) {
        if ((from + i - to) % stride == 0) {
          trust(answer.block(i).leaf());
        }
      }
      known = Map.entry(from - 1, answer.block(0).leaf().parent());
      var unused = take(from);
      kept.put(from, new Supplied(answer.range(), top + 1, answer.bytes(), answer.isOfMember()));
      keptBytes += answer.bytes();
      while (keptBytes > MAX_KEPT_BYTES && kept.size() > 1) {
        unused = take(kept.lastKey());
      }
      if (answer.bytes() < RangeFetcher.RANGE_BYTES / 2) {
        count = Math.min(2 * count, RangeResponse.MAX_BLOCKS);
      }
    }
    return true;
  }

  /** Returns the first good answer, or after a few seconds the one of the highest rank. */
  private Optional<Supplied> ask(
      long from, Predicate<Block> isExpected, ToIntFunction<Supplied> ranks) {
    var check =
        new FetchedBlockChainCheck(node.epochs().history(), _ -> Optional.empty(), node::sources);
    long since = node.nanoTime();
    Optional<Supplied> best = Optional.empty();
    try (var fetcher =
        new StartupBlockFetcher(node, loop, node::allSources, new BlockHeight(from), false)) {
      BlockSearch search = fetcher.search;
      for (int rank = 0; rank < GOOD; ) {
        long limit = rank > 0 ? BETTER_NANOS : BlockSearch.LIMIT_NANOS;
        LongPredicate isOver =
            now -> now - since >= limit || now - since >= CONNECT_NANOS && isPruned(search);
        Answer answer = fetcher.next(isOver).orElse(null);
        if (answer == null) {
          break;
        }
        Supplied supplied = confirm(answer, check, isExpected);
        int next = ranks.applyAsInt(supplied);
        if (next < GOOD
            || answer.range().blocks().size() < RangeResponse.MAX_BLOCKS / 2
                && answer.bytes() < RangeFetcher.RANGE_BYTES / 2) {
          node.net().ranges().demote(answer.supplier()); // It must not slow down every range.
        }
        best = next > rank ? Optional.of(supplied) : best;
        rank = Math.max(rank, next);
      }
      answers = search.answers(node.net().peers().present());
    }
    return best;
  }

  private boolean isPruned(BlockSearch search) {
    return !node.allSources().members().isEmpty() && search.isPrunedByAll();
  }

  private Supplied confirm(Answer answer, FetchedBlockChainCheck check, Predicate<Block> expected) {
    RangeResponse range = answer.range();
    boolean isMember = node.sources().members().contains(answer.supplier());
    boolean isNear = isNearAnchor(BlockProofDeriver.first(range));
    int count =
        !isNear && isMember && expected.test(range.blocks().getFirst().block())
            ? check.count(answer.supplier(), range)
            : 0;
    for (int i = 0; i < range.blocks().size(); i++) {
      Block block = range.blocks().get(i).block();
      Hash hash = trusted.get(block.height().value());
      if (hash != null && !hash.equals(block.commitment())) {
        count = 0;
        break;
      }
      count = hash != null ? Math.max(count, i + 1) : count;
    }
    return new Supplied(range, count, answer.bytes(), isMember);
  }
}
