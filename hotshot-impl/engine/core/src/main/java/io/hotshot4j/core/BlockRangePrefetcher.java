package io.hotshot4j.core;

import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.CommitProof;
import io.hotshot4j.core.message.RangeRequest;
import io.hotshot4j.core.message.RangeResponse;
import io.hotshot4j.transport.PeerId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Requests ranges of decided blocks during catch-up, and buffers those that arrive early. The
 * source, the member whose turn it is to supply blocks, always has a request to answer, and never
 * waits for another member. Other members are asked for the following ranges, one each at a time,
 * because latency would otherwise dominate catch-up. No peer can raise the limits of the buffer.
 *
 * <p>A range's end is unknown until it arrives, so requests assume that it is as long as the
 * previous ones. An ordinary request closes any remaining gap.
 */
final class BlockRangePrefetcher {
  /** The maximum number of ranges that are requested or buffered, including the next one. */
  static final int MAX_RANGES = 8;

  /** After this time, a response is no longer expected, unless the link is slow. */
  static final long ANSWER_NANOS = 1_000_000_000L;

  /** A member that is silent or has no blocks gets no prefetch requests for this long. */
  private static final long REST_NANOS = 4_000_000_000L;

  /** The approximate size of a leaf, or of a block without payload and application data. */
  private static final int BLOCK_BYTES = 256;

  private final ReplicaState state;
  private final PeersToAskForBlocks suppliers;
  private final List<Request> open = new ArrayList<>();
  private final TreeMap<Integer, Long> restingSince = new TreeMap<>();
  private final TreeMap<Long, Input.Received> kept = new TreeMap<>();
  private long keptBytes;

  /**
   * The estimated number of blocks and bytes per range, from recent responses, and the highest
   * decided height that a peer has reported.
   */
  private int stride;

  private long strideBytes;
  private long highest;

  /**
   * The first height of the last range that was requested ahead from the main catch-up peer while a
   * lower range was still missing.
   */
  private long sourceAhead;

  /**
   * The first height of the buffered range that was last redelivered to the replica, and the time
   * of that redelivery.
   */
  private long redelivered;

  private long redeliveredNanos;

  /** The index of the last member that was asked for a range besides the main catch-up peer. */
  private int lastOther;

  /**
   * A request without an answer.
   *
   * @param member the index of the supplier
   * @param from the first height
   * @param sinceNanos the time of the request
   * @param present whether the member was known to be reachable then
   */
  record Request(int member, long from, long sinceNanos, boolean present) {}

  BlockRangePrefetcher(ReplicaState state, PeersToAskForBlocks suppliers) {
    this.state = state;
    this.suppliers = suppliers;
  }

  void clear() {
    open.clear();
    restingSince.clear();
    kept.clear();
    keptBytes = 0;
    stride = 0;
    highest = 0;
    sourceAhead = 0;
    redelivered = 0;
  }

  /** Returns how long to wait for the response to a range request. */
  long answerNanos() {
    return Math.max(ANSWER_NANOS, suppliers.answers().waitNanos(state.now));
  }

  /** Whether a request is so old that its response would not be buffered any more. */
  private boolean isAbandoned(Request request) {
    return state.now - request.sinceNanos() >= REST_NANOS - ANSWER_NANOS + answerNanos();
  }

  /** Measures the time of any response, even one that comes after catch-up has ended. */
  void measure(PeerId from, RangeResponse range) {
    if (range.blocks().isEmpty()) {
      suppliers.answers().onEmptyRange(from);
    } else {
      var request = new RangeRequest(new BlockHeight(first(range)));
      suppliers.answers().onAnswer(from, request, bytes(range), state.now);
    }
  }

  private void ask(int member, long from) {
    open.removeIf(this::isAbandoned);
    open.add(new Request(member, from, state.now, suppliers.isPresent(member)));
    suppliers.ask(suppliers.peer(member), new RangeRequest(new BlockHeight(from)));
  }

  /** Records a response, and returns the matching request, if any. */
  Optional<Request> onAnswer(PeerId from, RangeResponse range) {
    int member = suppliers.indexOf(from);
    Optional<Request> answered = Optional.empty();
    for (Request request : open) {
      if (answered.isEmpty()
          && request.member() == member
          && (range.blocks().isEmpty() || request.from() == first(range))) {
        answered = Optional.of(request);
      }
    }
    answered.ifPresent(open::remove);
    if (range.blocks().isEmpty()) {
      if (member >= 0) {
        restingSince.put(member, state.now);
      }
    } else if (answered.isPresent()) {
      // The estimated blocks and bytes per range at most halve with each response, so a peer with
      // short ranges cannot make the others send the same blocks many times, or more than the
      // buffer holds.
      stride = Math.max(range.blocks().size(), stride / 2);
      strideBytes = Math.max(bytes(range), strideBytes / 2);
      highest = Math.max(highest, range.decided().value());
    }
    return answered;
  }

  /** Buffers a requested range until the blocks below it are decided, if there is space. */
  void keep(Input.Received input, RangeResponse range) {
    long bytes = bytes(range);
    if (kept.size() < MAX_RANGES
        && keptBytes + bytes <= Limits.EARLY_BYTES
        && !kept.containsKey(first(range))) {
      kept.put(first(range), input);
      keptBytes += bytes;
    }
  }

  /** Returns the size of the buffered ranges. */
  long keptBytes() {
    return keptBytes;
  }

  /**
   * Drops the pending requests that were sent to offline members, because they are probably lost.
   * Called when catch-up selects its next main peer.
   */
  void onNewTurn() {
    open.removeIf(request -> !request.present());
  }

  /**
   * Passes the buffered range that contains height {@code next}, if any, to the replica again.
   * Sends the range requests that are due, first to {@code source}, the main catch-up peer.
   */
  void fetch(int source, long next) {
    redeliver(next);
    long missing = firstMissing(next);
    if (timely().noneMatch(request -> request.member() == source)) {
      askSource(source, next, missing);
    }
    for (OptionalLong from = unrequested(missing); from.isPresent(); from = unrequested(missing)) {
      if (!askAnother(source, from.getAsLong())) {
        return;
      }
    }
    // If only one request is outstanding and later ranges are buffered, asks a second member for
    // the next range too.
    if (!kept.isEmpty() && missing == next && timely().count() == 1) {
      askAnother(source, next);
    }
  }

  private void redeliver(long next) {
    while (!kept.isEmpty() && last(range(kept.firstEntry().getValue())) < next) {
      keptBytes -= bytes(range(kept.pollFirstEntry().getValue()));
    }
    if (!kept.isEmpty()
        && kept.firstKey() <= next
        && (kept.firstKey() != redelivered || state.now - redeliveredNanos >= REST_NANOS)) {
      redelivered = kept.firstKey();
      redeliveredNanos = state.now;
      state.emit(new Effect.Redeliver(kept.firstEntry().getValue()));
    }
  }

  /**
   * Asks {@code source}, the main catch-up peer, for the first missing range, even if another
   * member has been asked for it. The source is asked for a later range only if nothing is missing
   * below the last such range, so other members cannot keep it busy with ranges that the node
   * cannot use.
   */
  private void askSource(int source, long next, long missing) {
    OptionalLong free = isResting(source) ? OptionalLong.empty() : unrequested(missing);
    if (free.isPresent() && free.getAsLong() > missing && missing > sourceAhead) {
      sourceAhead = free.getAsLong();
      ask(source, sourceAhead);
    } else if (missing == next || free.equals(OptionalLong.of(missing))) {
      ask(source, missing);
    }
  }

  /** Returns the lowest height, starting at {@code from}, that no buffered range contains. */
  private long firstMissing(long from) {
    long missing = from;
    for (Input.Received each : kept.values()) {
      if (first(range(each)) <= missing) {
        missing = Math.max(missing, last(range(each)) + 1);
      }
    }
    return missing;
  }

  /**
   * Returns the first height that is neither buffered nor covered by a pending request, or empty if
   * no further range may be prefetched.
   */
  private OptionalLong unrequested(long missing) {
    if (suppliers.indexOf(state.config.self().toPeerId()) < 0 // Non-members are rate-limited.
        || stride == 0
        || kept.size() + timely().count() >= MAX_RANGES
        || keptBytes + (open.size() + 1) * strideBytes > Limits.EARLY_BYTES) {
      return OptionalLong.empty();
    }
    long from = missing;
    for (Request request : timely().sorted(Comparator.comparingLong(Request::from)).toList()) {
      if (request.from() <= from) {
        from = firstMissing(Math.max(from, request.from() + stride));
      }
    }
    long last = state.ending.end().map(end -> end.block().height().value()).orElse(highest);
    return from <= Math.min(highest, last) ? OptionalLong.of(from) : OptionalLong.empty();
  }

  /** The requests that may still be answered in time. */
  private Stream<Request> timely() {
    long wait = answerNanos();
    return open.stream().filter(request -> state.now - request.sinceNanos() < wait);
  }

  /**
   * Requests a range from the next reachable member, other than the main catch-up peer {@code
   * source}, that has no pending request. Returns false if there is no such member.
   */
  private boolean askAnother(int source, long from) {
    int size = suppliers.size();
    for (int i = 1; i <= size; i++) {
      int member = (lastOther + i) % size;
      if (member != source && isIdle(member)) {
        lastOther = member;
        ask(member, from);
        return true;
      }
    }
    return false;
  }

  private boolean isIdle(int member) {
    return suppliers.isPresent(member)
        && !state.isSelf(suppliers.peer(member))
        && !isResting(member)
        && open.stream().noneMatch(each -> each.member() == member && !isAbandoned(each));
  }

  private boolean isResting(int member) {
    Long since = restingSince.get(member);
    return since != null && state.now - since < REST_NANOS;
  }

  private static RangeResponse range(Input.Received input) {
    return (RangeResponse) input.message().message();
  }

  private static long first(RangeResponse range) {
    return range.blocks().getFirst().block().height().value();
  }

  private static long last(RangeResponse range) {
    return first(range) + range.blocks().size() - 1;
  }

  private static long bytes(RangeResponse range) {
    long bytes = 0;
    if (range.proof().isPresent()) {
      CommitProof proof = range.proof().get();
      bytes = BLOCK_BYTES * proof.path().size() + proof.childQc().proof().length();
    }
    for (RangeResponse.Entry each : range.blocks()) {
      bytes += BLOCK_BYTES + each.block().header().application().length() + each.payload().length();
    }
    return bytes;
  }
}
