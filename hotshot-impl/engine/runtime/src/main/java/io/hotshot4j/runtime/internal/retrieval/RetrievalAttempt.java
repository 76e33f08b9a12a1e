package io.hotshot4j.runtime.internal.retrieval;

import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Payload;
import io.hotshot4j.core.message.VidShare;
import io.hotshot4j.core.verify.PayloadCheck;
import io.hotshot4j.runtime.internal.lane.Turn;
import io.hotshot4j.runtime.internal.payload.PayloadAssignment;
import io.hotshot4j.runtime.internal.payload.ShareCollector;
import io.hotshot4j.runtime.internal.payload.VerifiedPayloadShare;
import io.hotshot4j.runtime.internal.record.BlockRecord;
import io.hotshot4j.runtime.internal.retrieval.RetrievalRequestSender.Sent;
import io.hotshot4j.transport.PeerId;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** One attempt to retrieve the payload of a block. One thread at a time. */
final class RetrievalAttempt {
  /**
   * After this many timeouts, the attempt asks all members for shares without waiting for the rest
   * of the DA committee.
   */
  private static final int MAX_TIMEOUTS = 2;

  /**
   * The most times that one attempt may ask the whole committee. Up to this limit, each attempt may
   * do so twice as often as the previous one.
   */
  private static final long MAX_PASSES = 16;

  /**
   * The number of passes in which every member is asked for the payload before it counts as
   * unavailable. More than one, so that a single lost frame does not matter.
   */
  static final long FULL_PASSES = 2;

  private final Block block;

  private final Map<SentRequest, Sent> unanswered = new HashMap<>();
  private final Set<PeerId> askedForPayload = new HashSet<>();

  /**
   * Whether the last requests of a pass (one round of asking every member) have been sent. The next
   * pass waits until they have expired.
   */
  private boolean isEndingPass;

  /** The keepers (peers that store whole payloads) that have been asked in this round. */
  private final BitSet keepersAsked = new BitSet();

  /**
   * Whether no peer that stores whole payloads has supplied the payload, so that shares are being
   * requested.
   */
  private boolean gathering;

  /** When the last requests were made; negative before the first. */
  private long askedNanos = -1;

  /** The timeout of the last requests. */
  private long timeoutNanos;

  /** The peer that was last asked for the whole payload. */
  private @Nullable PeerId asked;

  private boolean isFinished;

  /** How often all members have been asked for shares. */
  private int passes;

  /** After asking all members this many times, the attempt yields its slot to waiting payloads. */
  private final long passesAllowed;

  private final PayloadAssignment assignment;
  private final ShareCollector shareCollector;

  /** When this attempt began. */
  private final long beganNanos;

  /** Whether this attempt asks for shares before it asks the DA committee. */
  private boolean sharesFirst;

  /** Whether all members have been asked for their shares at once. */
  private boolean askedAll;

  /** How many requests have timed out. */
  private int timeouts;

  /**
   * How many more shares each peer may send in place of the payload, as proof that no payload
   * matches the header. Any thread.
   */
  private final Map<PeerId, AtomicInteger> evidenceDue = new ConcurrentHashMap<>();

  /** How many members the current round of share requests has covered. */
  private int passed;

  private record SentRequest(PeerId peer, boolean forShare) {}

  RetrievalAttempt(
      Block block,
      PayloadAssignment assignment,
      PayloadCheck check,
      long passesAllowed,
      boolean sharesFirst,
      long now) {
    this.block = block;
    this.assignment = assignment;
    this.shareCollector = new ShareCollector(block.header(), assignment.scheme(), check);
    this.passesAllowed = passesAllowed;
    this.sharesFirst = sharesFirst;
    this.beganNanos = now;
  }

  Block block() {
    return block;
  }

  PayloadAssignment assignment() {
    return assignment;
  }

  boolean isFinished() {
    return isFinished;
  }

  boolean isRetry() {
    return passesAllowed > 1;
  }

  boolean asksSharesFirst() {
    return sharesFirst;
  }

  boolean isGathering() {
    return gathering;
  }

  /** Makes the requests for all shares due now, unless they have been sent. */
  void hurry() {
    if (!askedAll && !gathering && !isEndingPass) {
      sharesFirst = true;
      askedNanos = -1;
    }
  }

  /** Sends the requests that are due, and returns the nanoseconds until the next ones. */
  long sendDue(RetrievalRequestSender requests, long now) {
    if (isFinished) {
      return Turn.IDLE;
    }
    if (!isEndingPass && (askedNanos < 0 || hasTimedOut(now))) {
      timeouts += askedNanos < 0 ? 0 : 1;
      askedNanos = now;
      timeoutNanos = requests.timeoutNanos(now);
      if (isGathering()) {
        askForShares(requests);
      } else if (!askedAll && (sharesFirst || timeouts >= MAX_TIMEOUTS)) {
        askAllForShares(requests);
      } else {
        askKeeper(requests);
      }
    }
    long pause = askedNanos + timeoutNanos - now;
    return Math.max(1, isEndingPass ? Math.max(pause, nanosInTransit(requests, now)) : pause);
  }

  /** Returns for how much longer an answer may be on its way. */
  private long nanosInTransit(RetrievalRequestSender requests, long now) {
    return unanswered.entrySet().stream()
        .filter(each -> requests.isPresent(each.getKey().peer()))
        .mapToLong(each -> each.getValue().expiryNanos() - now)
        .max()
        .orElse(0);
  }

  /** Whether the last requests have timed out, and no answer can be on its way. */
  boolean isIdle(RetrievalRequestSender requests, long now) {
    return hasTimedOut(now) && nanosInTransit(requests, now) <= 0;
  }

  /**
   * Lets the next round of requests to all members begin, and returns whether a finished round was
   * waiting for that. Called once the last requests have timed out.
   */
  boolean endPass() {
    boolean wasEnding = isEndingPass;
    isEndingPass = false;
    return wasEnding;
  }

  /** Returns the total length of the answers that may be on their way. */
  long outstandingBytes(long now) {
    return unanswered.values().stream()
        .filter(sent -> sent.expiryNanos() - now > 0)
        .mapToLong(Sent::bytes)
        .sum();
  }

  private boolean hasTimedOut(long now) {
    return !isFinished && now - askedNanos >= timeoutNanos;
  }

  private void askKeeper(RetrievalRequestSender requests) {
    CandidatePayloadHolders from = requests.holders(block);
    OptionalInt keeper =
        from.choose(
            requests::isPresent,
            keepersAsked::get,
            block.height().value() + assignment.self(),
            timeoutNanos,
            wasFruitless());
    if (keeper.isEmpty()) {
      keepersAsked.clear();
      asked = null;
      askForShares(requests);
      return;
    }
    keepersAsked.set(keeper.getAsInt());
    asked = from.peer(keeper.getAsInt());
    if (assignment.keepsEvidence()) {
      evidenceDue.put(asked, new AtomicInteger(assignment.sharesNeeded()));
    }
    askedForPayload.add(asked);
    if (mayAsk(requests, new SentRequest(asked, false), block.header().payloadLength())) {
      requests.askForPayload(block, asked);
    }
  }

  private void askForShare(RetrievalRequestSender requests, int member) {
    PeerId peer = requests.holders(block).peer(member);
    long length = block.header().payloadLength();
    long bytes = length * assignment.sharesOf(member) / assignment.sharesNeeded();
    if (mayAsk(requests, new SentRequest(peer, true), bytes)) {
      requests.askForShare(block, peer, member);
    }
  }

  /**
   * Records a request and returns true, unless the answer to an identical one may still be on its
   * way.
   */
  private boolean mayAsk(RetrievalRequestSender requests, SentRequest request, long bytes) {
    Sent before = unanswered.get(request);
    if (before != null && before.expiryNanos() - askedNanos > 0) {
      return false;
    }
    long expected = requests.isPresent(request.peer()) ? bytes : 0;
    boolean hasFailed = isRetry() || passes > (isEndingPass ? 1 : 0);
    unanswered.put(request, requests.onSent(expected, hasFailed, askedNanos));
    return true;
  }

  private void askForShares(RetrievalRequestSender requests) {
    nextToAsk(requests.holders(block).memberCount())
        .forEach(member -> askForShare(requests, member));
  }

  /** Asks all members at once, so that silent ones cause no delay. */
  private void askAllForShares(RetrievalRequestSender requests) {
    askedAll = true;
    asked = null;
    IntStream.range(0, requests.holders(block).memberCount())
        .filter(member -> member != assignment.self() && !shareCollector.has(member))
        .forEach(member -> askForShare(requests, member));
  }

  /**
   * Returns the next members to ask, for 1.5 times the missing shares, because some have none or
   * are silent. The first index depends on the block and on this node, so that adjacent silent
   * members do not delay every payload, and all members share the load.
   */
  List<Integer> nextToAsk(int members) {
    gathering = true;
    long first = block.height().value() + assignment.self();
    int wanted = shareCollector.missing() + shareCollector.missing() / 2 + 1;
    List<Integer> next = new ArrayList<>();
    for (int i = 0; i < members && wanted > 0; i++) {
      int member = Math.floorMod(first + passed, members);
      passed = (passed + 1) % members;
      if (passed == 0) {
        passes++;
        isEndingPass = true;
        gathering = false; // The keepers may be reachable again.
      }
      if (member != assignment.self() && !shareCollector.has(member)) {
        next.add(member);
        wanted -= assignment.sharesOf(member);
      }
    }
    return next;
  }

  /**
   * Records a peer's answer to a request for the whole payload. An answer without the payload makes
   * the next request due at once, but only if it comes from the peer that was asked last.
   */
  void onAnswer(RetrievalRequestSender requests, PeerId from, boolean hasPayload, long now) {
    boolean isLate = !Objects.equals(from, asked);
    requests.onAnswer(isLate);
    Sent request = unanswered.remove(new SentRequest(from, false));
    if (request != null && hasPayload && !isFinished) {
      requests.onTransferred(request, now);
    }
    if (!isLate && askedNanos >= 0 && !isFinished) {
      if (hasPayload) {
        requests.holders(block).onDelivered(from, askedNanos + timeoutNanos - now);
      } else {
        askedNanos = -1;
      }
    }
  }

  void onSupplied(RetrievalRequestSender requests, long now) {
    requests.onSupplied(sharesFirst, now - beganNanos);
    requests.onNeedless(outstandingBytes(now), now);
  }

  /**
   * Marks the request for a member's share as answered, and records the transfer time if that share
   * completes the set.
   */
  void onShare(RetrievalRequestSender requests, int member, long now) {
    Sent request = unanswered.remove(new SentRequest(requests.holders(block).peer(member), true));
    if (request != null && shareCollector.missing() <= assignment.sharesOf(member)) {
      requests.onTransferred(request, now);
    }
  }

  /** Adds a share, and returns the payload once the shares determine it. */
  Optional<Payload> add(VerifiedPayloadShare share) {
    shareCollector.add(share);
    return shareCollector.payload();
  }

  /**
   * Returns whether a share belongs to this block and verifies in the block's epoch. A matching
   * commitment is not enough, because a block of another epoch may claim the same one.
   */
  boolean isOf(VidShare message) {
    return block.header().vidCommitment().equals(message.vid())
        && assignment.proven(message).isPresent();
  }

  /**
   * Whether the DA committee has been asked for the payload, and all members for shares, at least
   * once without success.
   */
  boolean wasFruitless() {
    return passes > 0 || isRetry();
  }

  /**
   * Whether every connected member has been asked for the payload often enough for it to count as
   * unavailable.
   */
  boolean hasAskedAll() {
    return (isRetry() ? passes : passes - 1) >= FULL_PASSES;
  }

  /** Returns the possible holders that could not be asked, or have disconnected since. */
  List<PeerId> absent(RetrievalRequestSender requests) {
    return requests.holders(block).candidates().stream()
        .filter(peer -> !askedForPayload.contains(peer) || !requests.isPresent(peer))
        .toList();
  }

  boolean hasUsedItsPasses() {
    return passes >= passesAllowed;
  }

  long passesOfNextAttempt() {
    return Math.min(2 * passesAllowed, MAX_PASSES);
  }

  /**
   * Returns whether a peer may send one more share as proof that no payload matches the header, and
   * counts that share. Any thread.
   */
  boolean admitsEvidence(PeerId from) {
    AtomicInteger due = evidenceDue.get(from);
    return due != null && due.getAndUpdate(left -> Math.max(0, left - 1)) > 0;
  }

  /** Ends the attempt with a payload that is not empty, of which the log keeps only a share. */
  BlockRecord finishWithShare(Payload payload) {
    isFinished = true;
    VidShare own = assignment.share(block.view(), payload, assignment.self());
    assignment.sent(payload);
    var share = new BlockRecord.StoredShare(own.common(), own.share());
    return new BlockRecord(block, Optional.empty(), Bytes.EMPTY, Optional.of(share));
  }

  /** Ends the attempt with its payload, and returns the record for the log. */
  BlockRecord finish(Payload payload) {
    isFinished = true;
    boolean isEvidence = payload.encoded().isEmpty() && assignment.keepsEvidence();
    return new BlockRecord(
        block,
        Optional.empty(),
        payload.encoded(),
        Optional.empty(),
        isEvidence ? shareCollector.stored() : List.of());
  }
}
