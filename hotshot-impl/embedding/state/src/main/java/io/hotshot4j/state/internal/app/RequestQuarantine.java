package io.hotshot4j.state.internal.app;

import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Member;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.state.internal.app.RequestAdmission.Candidate;
import io.hotshot4j.state.internal.exec.BlockContext;
import io.hotshot4j.state.internal.store.LruCache;
import io.hotshot4j.state.internal.wire.SignedRequest;
import io.hotshot4j.support.internal.warmup.WarmUpAwareLog;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Isolates the requests whose blocks fail to be decided, and eventually stops proposing them. One
 * such request could otherwise halt the network: without decisions, block time stands still and
 * nothing expires. This affects no block's validity.
 *
 * <p>Any leader's failed block limits its requests to blocks with half as many requests. Only this
 * node's own failed block excludes a call, so a faulty leader cannot censor one.
 */
final class RequestQuarantine {
  private static final WarmUpAwareLog LOG = new WarmUpAwareLog(RequestQuarantine.class);
  private static final int CAPACITY = 32_768;

  /**
   * The maximum number of requests with calls in a proposed block. Voters, unlike the leader, must
   * verify the requests' signatures within their time budget.
   */
  static final int MAX_REQUESTS = 1024;

  /**
   * After this many failed blocks, this node proposes neither calls (client transactions) nor L1
   * messages until a block is decided.
   */
  private static final int MAX_FAILED_BLOCKS = 2;

  /**
   * The number of failed trials (this node's blocks with only one suspect call) after which the
   * call is no longer proposed. One is enough if the cause of the failure is known.
   */
  private static final int TRIALS = 3;

  private static final long TRIAL_PAUSE_NANOS = 1_000_000_000L;
  private static final long HEAVY_NANOS = 30_000_000_000L;

  /**
   * The step between the indexes of a failing request's calls that are proposed alone, one per
   * block, to find the faulty one. It is a prime above any request's number of calls, so that the
   * picks reach all calls and are spread out.
   */
  private static final long STRIDE = 7919;

  /** The classes of pending requests, which take turns at filling this node's blocks. */
  private enum Lane {
    FRESH,
    SUSPECT,
    /** The requests of clients that have recently slowed down or failed a block of this node. */
    HEAVY
  }

  /**
   * The key by which pending requests are grouped. Requests with the same key may share a block.
   *
   * @param limit the maximum number of these requests in one block
   * @param isTrial whether a call of each request has already failed as the only call of a block
   */
  record Group(Lane lane, int limit, boolean isTrial) {}

  /** The history of a request that has failed. */
  private static final class FailureHistory {
    int limit = MAX_REQUESTS;
    int failuresAlone;
    int ownTrials;

    /**
     * A counter that selects which of the request's calls is next proposed alone, to find the one
     * that makes blocks fail.
     */
    long turn;

    /**
     * The index of the call that last failed as the only call of a block. {@code leaders} holds the
     * leaders that proposed such a block.
     */
    int loneCall;

    final Set<PublicKey> leaders = new HashSet<>();

    /**
     * Whether the leaders that have proposed {@code loneCall} as a block's only call have too
     * little stake to include an honest one. Voters allow a slow call extra time only once an
     * honest leader must have finished it.
     */
    boolean isUnproven;

    final BitSet excluded = new BitSet();
  }

  private final L1EntrySelector l1;
  private final LongSupplier nanoTime;
  private final LruCache<Hash, FailureHistory> histories = new LruCache<>(CAPACITY, _ -> 1);
  private final LruCache<Hash, String> causes = new LruCache<>(CAPACITY, _ -> 1);
  private final LruCache<PublicKey, Long> heavySince = new LruCache<>(MAX_REQUESTS, _ -> 1);
  private final long[] lastTurnOfLane = new long[Lane.values().length];
  private @Nullable ProposedBlockSummary latest;
  private long turns;
  private int failedBlocks;
  private long nextTrialNanos;

  /** From this time on no client is heavy. */
  private long heavyUntilNanos;

  RequestQuarantine(L1EntrySelector l1, LongSupplier nanoTime) {
    this.l1 = l1;
    this.nanoTime = nanoTime;
    this.nextTrialNanos = nanoTime.getAsLong();
    this.heavyUntilNanos = nextTrialNanos;
  }

  /** Returns why blocks with a request have failed, if they have. Any thread. */
  Optional<String> cause(Hash request) {
    return Optional.ofNullable(causes.get(request));
  }

  // ---------------------------------------------------------------- what to propose

  /**
   * Returns whether so many blocks have failed that this node proposes neither client calls nor L1
   * messages until a block is decided.
   */
  boolean awaitsDecision() {
    return failedBlocks >= MAX_FAILED_BLOCKS;
  }

  /**
   * Splits the pending requests that may be proposed now into groups that may share a block. The
   * class of requests (fresh, from failed blocks, or from slow clients) that was tried least
   * recently comes first.
   */
  List<Map.Entry<Group, List<Candidate>>> groups(List<Candidate> pending) throws DecodeException {
    if (awaitsDecision()) {
      return List.of();
    }
    boolean mayTry = nanoTime.getAsLong() - nextTrialNanos >= 0;
    boolean hasHeavy = nanoTime.getAsLong() - heavyUntilNanos < 0;
    Map<Group, List<Candidate>> groups = new LinkedHashMap<>();
    for (Candidate request : pending) {
      FailureHistory history = histories.get(request.id());
      Group group = group(history, hasHeavy && isHeavy(request.decode().client()));
      if ((mayTry || !group.isTrial()) && !isExcluded(history, request.calls())) {
        groups.computeIfAbsent(group, _ -> new ArrayList<>()).add(request);
      }
    }
    groups.forEach((group, requests) -> {
      if (group.isTrial()) {
        requests.sort(Comparator.comparingInt(each -> history(each.id()).failuresAlone));
      }
    });
    return groups.entrySet().stream()
        .sorted(Comparator.comparingLong(each -> lastTurnOfLane[each.getKey().lane().ordinal()]))
        .toList();
  }

  private static Group group(@Nullable FailureHistory history, boolean isHeavy) {
    if (history != null && history.failuresAlone > 0) {
      return new Group(Lane.SUSPECT, 1, true);
    }
    int limit = history == null ? MAX_REQUESTS : history.limit;
    return new Group(
        isHeavy ? Lane.HEAVY : limit < MAX_REQUESTS ? Lane.SUSPECT : Lane.FRESH, limit, false);
  }

  /**
   * Returns whether a client has slowed down or failed a block of this node in the last 30 s.
   * Thread-safe.
   */
  boolean isHeavy(PublicKey client) {
    Long since = heavySince.get(client);
    return since != null && nanoTime.getAsLong() - since < HEAVY_NANOS;
  }

  /** Returns whether a request has been in a failed block, or its client is heavy. Any thread. */
  boolean isSuspect(SignedRequest request) {
    return histories.get(request.id()) != null
        || cause(request.id()).isPresent()
        || isHeavy(request.client());
  }

  private static boolean isExcluded(@Nullable FailureHistory history, int calls) {
    return history != null && history.excluded.nextClearBit(0) >= calls;
  }

  /**
   * Returns the indexes of the request's calls to skip in the next block: those that this node has
   * given up proposing, or all but one if failed blocks have restricted the request to a block of
   * its own.
   */
  BitSet skips(SignedRequest request) {
    BitSet skips = new BitSet();
    FailureHistory history = histories.get(request.id());
    if (history != null && history.limit == 1) {
      int size = request.calls().size();
      // Pick the same call again if it has failed alone for no known cause. It may only be slow,
      // and voters allow it more time once enough leaders have proposed it to include an honest
      // one.
      boolean repeats = history.isUnproven && cause(request.id()).isEmpty();
      int next = repeats ? history.loneCall : (int) (history.turn++ * STRIDE % size);
      int call = history.excluded.nextClearBit(next);
      skips.set(0, size);
      skips.clear(call < size ? call : history.excluded.nextClearBit(0));
    } else if (history != null) {
      skips.or(history.excluded);
    }
    return skips;
  }

  /**
   * Returns whether a block retries a call that has failed as the only call of a block, its leader
   * has not proposed that call before, and the call's leaders so far, with this one, have enough
   * stake to include an honest member.
   */
  boolean hasHonestLeader(ProposedBlockSummary block) {
    FailureHistory history =
        block.isLoneCall() ? histories.get(block.requests().getFirst().id()) : null;
    PublicKey current = block.slot().proposer().key();
    if (history == null
        || history.loneCall != block.skipped().nextClearBit(0)
        || history.leaders.contains(current)) {
      return false;
    }
    return includesAnHonestLeader(block, history);
  }

  private static boolean includesAnHonestLeader(
      ProposedBlockSummary block, FailureHistory history) {
    PublicKey current = block.slot().proposer().key();
    Committee committee = block.slot().epoch().committee();
    return committee.members().stream()
            .filter(
                member -> member.key().equals(current) || history.leaders.contains(member.key()))
            .mapToLong(Member::stake)
            .sum()
        >= committee.oneHonest();
  }

  // ---------------------------------------------------------------- what has happened

  /**
   * Records that this node starts to build or vote on a block. The previous block that it built or
   * voted on counts as failed, unless the new one has a greater height.
   */
  void onProposing(BlockContext blockContext) {
    ProposedBlockSummary before = latest;
    latest = null;
    if (before != null && !blockContext.height().isAfter(before.slot().height())) {
      onFailed(before);
    }
  }

  void onAttempt(ProposedBlockSummary block) {
    if (block.hasMessages()) {
      latest = block;
    } else if (!block.requests().isEmpty()) {
      latest = block;
      SignedRequest first = block.requests().getFirst();
      onTurn(group(histories.get(first.id()), isHeavy(first.client())));
    }
  }

  /**
   * Moves a group's class of requests (fresh, from failed blocks, or from slow clients) to the back
   * of the round-robin order for filling blocks. This applies even if none of its requests could
   * run, since trying them may have taken all the time for the block.
   */
  void onTurn(Group tried) {
    lastTurnOfLane[tried.lane().ordinal()] = ++turns;
  }

  /**
   * Records that this node executes, without voting, a block that it did not build. The last block
   * that it built or voted on counts as failed if this block replaces it at the same height.
   */
  void onExecuting(BlockContext blockContext) {
    ProposedBlockSummary before = latest;
    if (before != null
        && before.slot().height().equals(blockContext.height())
        && (before.isOwn() || !before.slot().equals(blockContext))) {
      onProposing(blockContext);
    }
  }

  void onDecided() {
    failedBlocks = 0;
  }

  private void onFailed(ProposedBlockSummary block) {
    failedBlocks++;
    if (block.hasMessages()) {
      l1.onFailed(block); // If its requests are at fault, they fail again without the messages.
      return;
    }
    for (SignedRequest request : block.requests()) {
      FailureHistory history = history(request.id());
      history.limit = Math.min(history.limit, Math.max(1, block.requests().size() / 2));
    }
    SignedRequest first = block.requests().getFirst();
    if (block.isOwn()
        && block.requests().stream().allMatch(it -> it.client().equals(first.client()))) {
      onHeavy(first.client());
    }
    if (block.isLoneCall()) {
      FailureHistory history = history(first.id());
      if (history.loneCall != block.skipped().nextClearBit(0)) {
        history.loneCall = block.skipped().nextClearBit(0);
        history.leaders.clear();
      }
      history.leaders.add(block.slot().proposer().key());
      history.isUnproven = !includesAnHonestLeader(block, history);
      history.turn += block.isOwn() ? 0 : 1;
      if (history.failuresAlone++ > 0 && block.isOwn()) {
        onFailedTrial(block, first, history);
      }
    }
  }

  private void onFailedTrial(
      ProposedBlockSummary block, SignedRequest request, FailureHistory history) {
    nextTrialNanos = nanoTime.getAsLong() + TRIAL_PAUSE_NANOS;
    Optional<String> known = cause(request.id());
    if (++history.ownTrials >= TRIALS || known.isPresent()) {
      String unknown =
          "its blocks have failed %d times up to height %s; it may be too slow"
              .formatted(history.failuresAlone, block.slot().height());
      exclude(request, block.skipped().nextClearBit(0), known.orElse(unknown), null);
    }
  }

  /**
   * Excludes a call from this node's future proposals, because this node cannot execute it or get
   * it decided.
   */
  void exclude(SignedRequest request, int call, String cause, @Nullable Throwable failure) {
    FailureHistory history = history(request.id());
    history.excluded.set(call);
    causes.put(request.id(), cause);
    if (isExcluded(history, request.calls().size())) {
      LOG.get().error("not proposing {}: {}", request, cause, failure);
    }
  }

  /**
   * Marks a client as heavy for 30 s, during which its requests share no block with those of
   * ordinary clients.
   */
  void onHeavy(PublicKey client) {
    long now = nanoTime.getAsLong();
    heavySince.put(client, now);
    heavyUntilNanos = now + HEAVY_NANOS;
  }

  /** Notes that this node disagrees with the proposer of a block about these requests. */
  void onMismatch(BlockHeight height, List<Hash> requests, String difference) {
    String cause =
        ("the state machine is not deterministic, or the members run different versions of it:"
                + " at height %s, %s")
            .formatted(height, difference);
    requests.forEach(request -> causes.put(request, cause));
  }

  private FailureHistory history(Hash request) {
    var history = Objects.requireNonNullElseGet(histories.get(request), FailureHistory::new);
    histories.put(request, history);
    return history;
  }
}
