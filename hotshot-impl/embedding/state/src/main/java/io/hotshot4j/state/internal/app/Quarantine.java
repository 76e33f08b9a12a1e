package io.hotshot4j.state.internal.app;

import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Member;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.state.internal.exec.Slot;
import io.hotshot4j.state.internal.store.Lru;
import io.hotshot4j.state.internal.wire.Envelope;
import io.hotshot4j.support.internal.warmup.NodeLog;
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
 * Separates the requests whose blocks fail from the others, and excludes them in the end. One such
 * request could otherwise halt the network: without decisions, block time stands still and nothing
 * expires. This affects no block's validity.
 *
 * <p>Any leader's failed block halves the groups in which its requests are proposed. Only this
 * node's own failed block excludes a call, so a faulty leader cannot censor one.
 */
final class Quarantine {
  private static final NodeLog LOG = new NodeLog(Quarantine.class);
  private static final int CAPACITY = 32_768;

  /** Limits the signatures that voters verify within their budget, unlike the leader. */
  static final int MAX_REQUESTS = 1024;

  /** After so many failed blocks, none has calls or messages until one is decided. */
  private static final int MAX_FAILED_BLOCKS = 2;

  /** The failed trials that exclude a call. One is enough if a cause is known. */
  private static final int TRIALS = 3;

  private static final long TRIAL_PAUSE_NANOS = 1_000_000_000L;
  private static final long HEAVY_NANOS = 30_000_000_000L;

  /** A prime above the size of any batch, so that trials reach all calls and are spread out. */
  private static final long STRIDE = 7919;

  /** The queues that take turns at blocks. */
  private enum Lane {
    FRESH,
    SUSPECT,
    /** The requests of clients that have recently slowed down or failed a block of this node. */
    HEAVY
  }

  /**
   * Requests that may share a block.
   *
   * @param limit how many of them
   * @param isTrial whether one of their calls has failed in a block without others
   */
  record Group(Lane lane, int limit, boolean isTrial) {}

  /** The history of a request that has failed. */
  private static final class Standing {
    int limit = MAX_REQUESTS;
    int failuresAlone;
    int ownTrials;

    /** Selects the call to try next. */
    long turn;

    /** The call that has last failed in a block without others, and the leaders of such blocks. */
    int loneCall;

    final Set<PublicKey> leaders = new HashSet<>();

    /** Whether that call has yet to get the longer budget. */
    boolean isUnproven;

    final BitSet excluded = new BitSet();
  }

  private final L1Entries l1;
  private final LongSupplier nanoTime;
  private final Lru<Hash, Standing> standings = new Lru<>(CAPACITY, any -> 1);
  private final Lru<Hash, String> causes = new Lru<>(CAPACITY, any -> 1);
  private final Lru<PublicKey, Long> heavySince = new Lru<>(MAX_REQUESTS, any -> 1);
  private final long[] lastTurnOfLane = new long[Lane.values().length];
  private @Nullable Attempt latest;
  private long turns;
  private int failedBlocks;
  private long nextTrialNanos;

  Quarantine(L1Entries l1, LongSupplier nanoTime) {
    this.l1 = l1;
    this.nanoTime = nanoTime;
    this.nextTrialNanos = nanoTime.getAsLong();
  }

  /** Returns why blocks with a request have failed, if they have. Any thread. */
  Optional<String> cause(Hash request) {
    return Optional.ofNullable(causes.get(request));
  }

  // ---------------------------------------------------------------- what to propose

  /** Returns whether blocks must have neither calls nor messages until one is decided. */
  boolean awaitsDecision() {
    return failedBlocks >= MAX_FAILED_BLOCKS;
  }

  /** Returns the groups that may be proposed now. The lane that has waited longest comes first. */
  List<Map.Entry<Group, List<Envelope>>> groups(List<Envelope> pending) {
    if (awaitsDecision()) {
      return List.of();
    }
    boolean mayTry = nanoTime.getAsLong() - nextTrialNanos >= 0;
    Map<Group, List<Envelope>> groups = new LinkedHashMap<>();
    for (Envelope request : pending) {
      Group group = group(request);
      if ((mayTry || !group.isTrial()) && !isExcluded(request)) {
        groups.computeIfAbsent(group, first -> new ArrayList<>()).add(request);
      }
    }
    groups.forEach(
        (group, requests) -> {
          if (group.isTrial()) {
            requests.sort(Comparator.comparingInt(each -> standing(each).failuresAlone));
          }
        });
    return groups.entrySet().stream()
        .sorted(Comparator.comparingLong(each -> lastTurnOfLane[each.getKey().lane().ordinal()]))
        .toList();
  }

  private Group group(Envelope request) {
    Standing standing = standings.get(request.id());
    if (standing != null && standing.failuresAlone > 0) {
      return new Group(Lane.SUSPECT, 1, true);
    }
    int limit = standing == null ? MAX_REQUESTS : standing.limit;
    return new Group(
        isHeavy(request.client()) ? Lane.HEAVY : limit < MAX_REQUESTS ? Lane.SUSPECT : Lane.FRESH,
        limit,
        false);
  }

  /** Any thread. */
  boolean isHeavy(PublicKey client) {
    Long since = heavySince.get(client);
    return since != null && nanoTime.getAsLong() - since < HEAVY_NANOS;
  }

  boolean isExcluded(Envelope request) {
    Standing standing = standings.get(request.id());
    return standing != null && standing.excluded.nextClearBit(0) >= request.calls().size();
  }

  /** Returns the calls to skip: the excluded ones, or all but one if the request needs a block. */
  BitSet skips(Envelope request) {
    BitSet skips = new BitSet();
    Standing standing = standings.get(request.id());
    if (standing != null && standing.limit == 1) {
      int size = request.calls().size();
      // A call that may only be slow is repeated until enough leaders have proposed it.
      boolean repeats = standing.isUnproven && cause(request.id()).isEmpty();
      int next = repeats ? standing.loneCall : (int) (standing.turn++ * STRIDE % size);
      int call = standing.excluded.nextClearBit(next);
      skips.set(0, size);
      skips.clear(call < size ? call : standing.excluded.nextClearBit(0));
    } else if (standing != null) {
      skips.or(standing.excluded);
    }
    return skips;
  }

  /**
   * Returns whether a block has only one call, which an honest leader has proposed so, and this one
   * has not tried before.
   */
  boolean hasHonestLeader(Attempt block) {
    Standing standing = block.isLoneCall() ? standings.get(block.requests().get(0).id()) : null;
    PublicKey current = block.slot().proposer().key();
    if (standing == null
        || standing.loneCall != block.skipped().nextClearBit(0)
        || standing.leaders.contains(current)) {
      return false;
    }
    return includesAnHonestLeader(block, standing);
  }

  private static boolean includesAnHonestLeader(Attempt block, Standing standing) {
    PublicKey current = block.slot().proposer().key();
    Committee committee = block.slot().epoch().committee();
    return committee.members().stream()
            .filter(
                member -> member.key().equals(current) || standing.leaders.contains(member.key()))
            .mapToLong(Member::stake)
            .sum()
        >= committee.oneHonest();
  }

  // ---------------------------------------------------------------- what has happened

  /** A block is being built or voted on. The latest one has failed unless this is higher. */
  void onProposing(Slot slot) {
    Attempt before = latest;
    latest = null;
    if (before != null && !slot.height().isAfter(before.slot().height())) {
      onFailed(before);
    }
  }

  void onAttempt(Attempt block) {
    if (block.hasMessages()) {
      latest = block;
    } else if (!block.requests().isEmpty()) {
      latest = block;
      onTurn(group(block.requests().get(0)));
    }
  }

  /**
   * A lane also uses its turn if none of its requests can run, since they may have taken all the
   * time.
   */
  void onTurn(Group tried) {
    lastTurnOfLane[tried.lane().ordinal()] = ++turns;
  }

  /** A block that is not this node's draft is executed without a vote, and may replace one. */
  void onExecuting(Slot slot) {
    Attempt before = latest;
    if (before != null
        && before.slot().height().equals(slot.height())
        && (before.isOwn() || !before.slot().equals(slot))) {
      onProposing(slot);
    }
  }

  void onDecided() {
    failedBlocks = 0;
  }

  private void onFailed(Attempt block) {
    failedBlocks++;
    if (block.hasMessages()) {
      l1.onFailed(block); // If its requests are at fault, they fail again without the messages.
      return;
    }
    for (Envelope request : block.requests()) {
      Standing standing = standing(request);
      standing.limit = Math.min(standing.limit, Math.max(1, block.requests().size() / 2));
    }
    Envelope first = block.requests().get(0);
    if (block.isOwn()
        && block.requests().stream().allMatch(it -> it.client().equals(first.client()))) {
      onHeavy(first.client());
    }
    if (block.isLoneCall()) {
      Standing standing = standing(first);
      if (standing.loneCall != block.skipped().nextClearBit(0)) {
        standing.loneCall = block.skipped().nextClearBit(0);
        standing.leaders.clear();
      }
      standing.leaders.add(block.slot().proposer().key());
      standing.isUnproven = !includesAnHonestLeader(block, standing);
      standing.turn += block.isOwn() ? 0 : 1;
      if (standing.failuresAlone++ > 0 && block.isOwn()) {
        onFailedTrial(block, first, standing);
      }
    }
  }

  private void onFailedTrial(Attempt block, Envelope request, Standing standing) {
    nextTrialNanos = nanoTime.getAsLong() + TRIAL_PAUSE_NANOS;
    Optional<String> known = cause(request.id());
    if (++standing.ownTrials >= TRIALS || known.isPresent()) {
      String unknown =
          "its blocks have failed %d times up to height %s; it may be too slow"
              .formatted(standing.failuresAlone, block.slot().height());
      exclude(request, block.skipped().nextClearBit(0), known.orElse(unknown), null);
    }
  }

  /** Proposes a call no more, because this node cannot execute it or get it decided. */
  void exclude(Envelope request, int call, String cause, @Nullable Throwable failure) {
    standing(request).excluded.set(call);
    causes.put(request.id(), cause);
    if (isExcluded(request)) {
      LOG.get().error("not proposing {}: {}", request, cause, failure);
    }
  }

  /** Keeps a client's requests out of the blocks of others for a while. */
  void onHeavy(PublicKey client) {
    heavySince.put(client, nanoTime.getAsLong());
  }

  /** Notes that this node disagrees with the proposer of a block about these requests. */
  void onMismatch(BlockHeight height, List<Hash> requests, String difference) {
    String cause =
        ("the state machine is not deterministic, or the members run different versions of it:"
                + " at height %s, %s")
            .formatted(height, difference);
    requests.forEach(request -> causes.put(request, cause));
  }

  private Standing standing(Envelope request) {
    Standing standing = Objects.requireNonNullElseGet(standings.get(request.id()), Standing::new);
    standings.put(request.id(), standing);
    return standing;
  }
}
