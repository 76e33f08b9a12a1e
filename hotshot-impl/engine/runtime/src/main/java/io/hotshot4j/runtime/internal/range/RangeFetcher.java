package io.hotshot4j.runtime.internal.range;

import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.core.internal.SlowLinkTransitTime;
import io.hotshot4j.core.message.RangeRequest;
import io.hotshot4j.core.message.RangeResponse;
import io.hotshot4j.support.internal.time.Backoff;
import io.hotshot4j.transport.PeerId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.SequencedMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.IntSupplier;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Owns all of this node's open requests for ranges of decided blocks. It gives each answer to one
 * requester: a {@link RangeFetchSession}, or the replica. For the searches it also chooses the
 * supplier, repeats lost requests, times them out and verifies the answers.
 *
 * <p>An answer with blocks is matched by its supplier and first height. An empty answer names no
 * request, so it shows that the supplier lacks a range only if one request to that supplier is left
 * open. Otherwise the requests are sent again, one at a time.
 */
public final class RangeFetcher {
  /** The most bytes of answers that wait for their searches, unless a single answer has more. */
  static final long MAX_HELD_BYTES = 64 << 20;

  /** The number of the replica's unanswered requests that are remembered. */
  static final int MAX_OF_REPLICA = 256;

  /** The usual limit on the bytes of the blocks in one answer. */
  public static final int RANGE_BYTES = 1 << 20;

  private static final long SECOND = 1_000_000_000L;

  /** The longest time that a short answer is expected to take. */
  private static final long LATENCY_NANOS = 10 * SECOND;

  /**
   * The minimum load that an open request adds to its supplier, which spreads requests over
   * suppliers.
   */
  private static final long REQUEST_NANOS = 50_000_000L;

  final LongSupplier nanoTime;
  final Predicate<PeerId> isPresent;
  private final IntSupplier maxBlockBytes;
  private final BiConsumer<PeerId, RangeRequest> outbound;
  private final BiFunction<PeerId, RangeResponse, Optional<RangeResponse>> check;

  /** Calls that are made outside the lock, because a transport may deliver under its own. */
  private final Queue<Runnable> calls = new ConcurrentLinkedQueue<>();

  // Guarded by this.
  private final Map<PeerId, Supplier> suppliers = new HashMap<>();

  /**
   * The replica's open requests, each with the time it was last sent. Their answers are accepted
   * however late they arrive.
   */
  private final SequencedMap<SentRequest, Long> ofReplica = new LinkedHashMap<>();

  private long heldBytes;

  private record SentRequest(PeerId peer, long from) {}

  /** The state of a request. */
  enum Status {
    OPEN,
    SUPPLIED,
    DENIED,
    TIMED_OUT,
    /** The request has ended without a result, and may be made again. */
    LOST
  }

  /** One request of a search to one supplier. Its results are valid once it is not open. */
  final class Request {
    final PeerId peer;
    final long from;
    final long beganNanos = nanoTime.getAsLong();
    long endedNanos;

    /** The length of the answer's frame. */
    int bytes;

    /**
     * The last decided height that the supplier reported when it answered that it lacks the range.
     */
    long decided;

    private final boolean wasPresent;
    private final Backoff repeats = new Backoff(SECOND, 16 * SECOND);
    private long sentNanos;
    private long dueNanos = beganNanos;
    private Status status = Status.OPEN;
    private @Nullable RangeResponse answer;

    /** Wakes the search. Null once the search has cancelled the request. */
    private @Nullable Runnable wake;

    private Request(PeerId peer, long from) {
      this.peer = peer;
      this.from = from;
      this.wasPresent = isPresent.test(peer);
    }
  }

  /** The open requests of searches to one peer, and how it has answered earlier ones. */
  private static final class Supplier {
    final List<Request> open = new ArrayList<>();
    long spentNanos;

    /** The decided height that the peer has reported in its last answer to anyone. */
    long reported;

    /**
     * The number of empty answers not yet matched to a request, and the decided height reported in
     * the last one.
     */
    int emptyAnswers;

    long decided;

    /**
     * Whether this peer gets one request at a time, because its empty answers could not be matched
     * to requests.
     */
    boolean isAskedSingly;

    /**
     * The time until which the supplier gets no new requests, because it may still answer the
     * repetitions of a request that has ended.
     */
    long quietNanos = Long.MIN_VALUE;

    Optional<Request> find(long from) {
      return open.stream().filter(request -> request.from == from).findFirst();
    }

    long loadNanos(long now) {
      return spentNanos + open.stream().mapToLong(it -> now - it.beganNanos + REQUEST_NANOS).sum();
    }
  }

  /**
   * Creates the fetcher of a node.
   *
   * @param check returns the verified form of a range with blocks, or empty if it is invalid
   */
  public RangeFetcher(
      BiConsumer<PeerId, RangeRequest> outbound,
      BiFunction<PeerId, RangeResponse, Optional<RangeResponse>> check,
      Predicate<PeerId> isPresent,
      IntSupplier maxBlockBytes,
      LongSupplier nanoTime) {
    this.outbound = outbound;
    this.check = check;
    this.isPresent = isPresent;
    this.nanoTime = nanoTime;
    this.maxBlockBytes = maxBlockBytes;
  }

  /** Returns how long an answer may take on a slow link. */
  long timeoutNanos() {
    return LATENCY_NANOS
        + Math.max(RANGE_BYTES, maxBlockBytes.getAsInt()) * SlowLinkTransitTime.NANOS_PER_BYTE;
  }

  /** Sends a request whose answer goes to the replica, which has its own timeouts. */
  public void askForReplica(PeerId peer, RangeRequest request) {
    synchronized (this) {
      sendForReplica(new SentRequest(peer, request.from().value()));
    }
    makeCalls();
  }

  private void sendForReplica(SentRequest asked) {
    ofReplica.remove(asked);
    ofReplica.put(asked, nanoTime.getAsLong());
    if (ofReplica.size() > MAX_OF_REPLICA) {
      ofReplica.pollFirstEntry();
    }
    send(asked.peer(), asked.from());
  }

  private void send(PeerId peer, long from) {
    calls.add(() -> outbound.accept(peer, new RangeRequest(new BlockHeight(from))));
  }

  private void makeCalls() {
    for (Runnable call = calls.poll(); call != null; call = calls.poll()) {
      call.run();
    }
  }

  /**
   * Asks the available candidate whose requests have taken the least time so far. A slow supplier
   * thus wastes only its own share of the time.
   *
   * @param wake runs when an answer ends the request
   */
  Optional<Request> ask(Stream<PeerId> candidates, long from, Runnable wake) {
    Optional<Request> asked;
    synchronized (this) {
      long now = nanoTime.getAsLong();
      asked =
          candidates
              .filter(peer -> isAvailable(peer, from, now))
              .min(Comparator.comparingLong(peer -> supplier(peer).loadNanos(now)))
              .map(peer -> begin(peer, from));
      asked.ifPresent(request -> request.wake = wake);
    }
    asked.ifPresent(this::update);
    return asked;
  }

  /** Returns whether a peer can be asked now. A cancelled request for this height is replaced. */
  private boolean isAvailable(PeerId peer, long from, long now) {
    Supplier supplier = supplier(peer);
    expire(supplier, now);
    return supplier
        .find(from)
        .map(same -> same.wake == null)
        .orElseGet(() ->
            now >= supplier.quietNanos
                && supplier.emptyAnswers == 0
                && (!supplier.isAskedSingly
                    || supplier.open.isEmpty() && recentOfReplica(peer, now).isEmpty()));
  }

  private Request begin(PeerId peer, long from) {
    supplier(peer).find(from).ifPresent(cancelled -> end(cancelled, Status.LOST));
    var request = new Request(peer, from);
    supplier(peer).open.add(request);
    return request;
  }

  /** Repeats a request or times it out if that is due, and returns its status. */
  Status update(Request request) {
    Status status;
    synchronized (this) {
      long now = nanoTime.getAsLong();
      expire(supplier(request.peer), now);
      status = request.status;
      if (status == Status.OPEN && now >= request.dueNanos) {
        request.sentNanos = now;
        request.dueNanos = now + request.repeats.next();
        send(request.peer, request.from);
      }
    }
    makeCalls();
    return status;
  }

  private void expire(Supplier supplier, long now) {
    for (Request request : List.copyOf(supplier.open)) {
      if (request.wasPresent != isPresent.test(request.peer)) {
        end(request, Status.LOST);
      } else if (now - request.beganNanos >= timeoutNanos()) {
        end(request, Status.TIMED_OUT);
      }
    }
  }

  /**
   * Cancels a request for its search. The request stays open, so that its answer is not mistaken
   * for that of another request.
   */
  synchronized void cancel(Request request) {
    request.wake = null;
    release(request);
  }

  /** Returns the answer to a supplied request in its verified form, or empty if it is invalid. */
  Optional<RangeResponse> takeAnswer(Request request) {
    return release(request).flatMap(range -> check.apply(request.peer, range));
  }

  private synchronized Optional<RangeResponse> release(Request request) {
    Optional<RangeResponse> answer = Optional.ofNullable(request.answer);
    heldBytes -= answer.isPresent() ? request.bytes : 0;
    request.answer = null;
    return answer;
  }

  /** Makes a peer less preferred for further requests, as if one of its requests had timed out. */
  public synchronized void demote(PeerId peer) {
    supplier(peer).spentNanos += timeoutNanos();
  }

  /** Returns the decided height that a peer has claimed in its last answer, or 0. */
  public synchronized long decidedBy(PeerId peer) {
    return supplier(peer).reported;
  }

  /** Returns whether a peer has an open request. Otherwise its answers need not be decoded. */
  public synchronized boolean awaits(PeerId peer) {
    Supplier supplier = suppliers.get(peer);
    return supplier != null && !supplier.open.isEmpty() || allOfReplica(peer).findAny().isPresent();
  }

  /**
   * Matches an answer with its request, and returns whether it is for the replica.
   *
   * @param bytes the length of its frame
   */
  public boolean onAnswer(PeerId peer, RangeResponse range, int bytes) {
    boolean isForReplica;
    synchronized (this) {
      long now = nanoTime.getAsLong();
      Supplier supplier = supplier(peer);
      supplier.reported = range.decided().value();
      expire(supplier, now);
      isForReplica =
          range.blocks().isEmpty()
              ? onEmpty(peer, supplier, range.decided().value())
              : onBlocks(peer, supplier, range, bytes);
      matchEmptyAnswers(peer, supplier, now);
    }
    makeCalls();
    return isForReplica;
  }

  private boolean onBlocks(PeerId peer, Supplier supplier, RangeResponse range, int bytes) {
    Request request = supplier.find(BlockProofDeriver.first(range)).orElse(null);
    boolean isAskedByReplica =
        (request == null || request.wake == null)
            && ofReplica.remove(new SentRequest(peer, BlockProofDeriver.first(range))) != null;
    if (request != null) {
      boolean isKept =
          request.wake != null && (heldBytes == 0 || heldBytes + bytes <= MAX_HELD_BYTES);
      request.answer = isKept ? range : null;
      request.bytes = bytes;
      heldBytes += isKept ? bytes : 0;
      supplier.isAskedSingly = false;
      end(request, isKept ? Status.SUPPLIED : Status.LOST);
    } else if (!isAskedByReplica) {
      // Expires the replica's old requests to this peer. Otherwise a single one would let a faulty
      // peer have all its frames decoded forever.
      long now = nanoTime.getAsLong();
      ofReplica
          .entrySet()
          .removeIf(it -> it.getKey().peer().equals(peer) && now - it.getValue() >= timeoutNanos());
    }
    return isAskedByReplica;
  }

  /**
   * Handles an empty answer, and returns whether it is for the replica: it is if the replica has a
   * request to this peer, and either no search has one or the replica asked above the peer's
   * decided height. Otherwise the answer is counted for the searches' open requests.
   */
  private boolean onEmpty(PeerId peer, Supplier supplier, long decided) {
    Optional<SentRequest> answered =
        allOfReplica(peer).filter(it -> supplier.open.isEmpty() || it.from() > decided).findFirst();
    answered.ifPresent(ofReplica::remove);
    if (answered.isEmpty() && !supplier.open.isEmpty()) {
      supplier.emptyAnswers++;
      supplier.decided = decided;
    }
    return answered.isPresent();
  }

  /** Ends a supplier's open requests once there is an empty answer for each. */
  private void matchEmptyAnswers(PeerId peer, Supplier supplier, long now) {
    if (supplier.emptyAnswers == 0) {
      return;
    }
    List<SentRequest> others = recentOfReplica(peer, now);
    int open = supplier.open.size() + others.size();
    if (open <= supplier.emptyAnswers) {
      supplier.isAskedSingly |= open > 1;
      for (Request request : List.copyOf(supplier.open)) {
        request.decided = supplier.decided;
        end(request, open == 1 ? Status.DENIED : Status.LOST);
        if (request.sentNanos - request.beganNanos >= SECOND) {
          long quiet = now + request.sentNanos - request.beganNanos + SECOND;
          supplier.quietNanos = Math.max(supplier.quietNanos, quiet);
        }
      }
      others.forEach(this::sendForReplica);
    }
  }

  private void end(Request request, Status status) {
    Supplier supplier = supplier(request.peer);
    request.status = status;
    request.endedNanos = nanoTime.getAsLong();
    supplier.open.remove(request);
    supplier.spentNanos += request.endedNanos - request.beganNanos;
    supplier.emptyAnswers = supplier.open.isEmpty() ? 0 : supplier.emptyAnswers;
    if (request.wake != null) {
      calls.add(request.wake);
    }
  }

  private Stream<SentRequest> allOfReplica(PeerId peer) {
    return ofReplica.keySet().stream().filter(asked -> asked.peer().equals(peer));
  }

  /** Returns the replica's requests to a peer that may still get an empty answer. */
  private List<SentRequest> recentOfReplica(PeerId peer, long now) {
    return allOfReplica(peer)
        .filter(it -> now - ofReplica.getOrDefault(it, now) < LATENCY_NANOS)
        .toList();
  }

  private Supplier supplier(PeerId peer) {
    return suppliers.computeIfAbsent(peer, _ -> new Supplier());
  }
}
