package io.hotshot4j.runtime.internal.history;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.core.internal.Transit;
import io.hotshot4j.core.message.RangeResponse;
import io.hotshot4j.runtime.internal.context.NodeContext;
import io.hotshot4j.runtime.internal.repair.RangeProofs;
import io.hotshot4j.runtime.internal.snapshot.Sources;
import io.hotshot4j.transport.PeerId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Asks the connected members, one at a time, for the range that ends below the start of the log.
 * The one that has taken the least time is asked next, so a slow member only wastes its own share
 * of the time. Even if it is the only one with a block, it must keep up a minimal rate.
 */
final class RangeSuppliers {
  private static final long LATENCY_NANOS = 10_000_000_000L;
  private static final int RANGE_BYTES = 1 << 20;

  /** A member may take the time of this many timeouts, plus that of its blocks at 32 KiB/s. */
  private static final int MAX_TIMEOUTS = 4;

  private static final long NANOS_PER_BYTE = 1_000_000_000L / (32 << 10);
  private static final int BLOCK_BYTES = 1 << 10;

  /** An empty answer may be meant for the replica, so it must be repeated after a pause. */
  private static final int DENIALS = 3;

  private static final long DENIAL_PAUSE_NANOS = 500_000_000L;

  private final NodeContext node;
  private final long timeoutNanos;
  private final Map<PeerId, Account> accounts = new HashMap<>();
  private volatile @Nullable RangeExchange exchange;

  /** The last range that ended too low. It is used once the blocks above it have arrived. */
  private Optional<RangeResponse> early = Optional.empty();

  private static final class Account {
    private long spentNanos;
    private long earnedNanos;
    private long pausedUntilNanos;

    /** The number of blocks that its next answer is expected to have. */
    private int span = RangeResponse.MAX_BLOCKS;

    /** The last height that it has denied, and how often in a row it has denied the parent. */
    private long denied;

    private int denials;
    private long decided;
    private boolean isSilent;
    private boolean isFalse;
  }

  RangeSuppliers(NodeContext node) {
    this.node = node;
    int maxBytes = Math.max(RANGE_BYTES, node.components().genesis().maxBlockBytes());
    this.timeoutNanos = LATENCY_NANOS + maxBytes * Transit.NANOS_PER_BYTE;
  }

  /** Takes a range response if it is awaited. Any thread. */
  boolean takes(PeerId from, Bytes frame) {
    RangeExchange open = exchange;
    return open != null && open.takes(from, frame);
  }

  /** Forgets all requests and answers, so that every member is asked again. */
  void reset() {
    exchange = null;
    early = Optional.empty();
    accounts.clear();
  }

  /** Returns a range with the parent of the lowest block, or sends the request that is due. */
  Optional<RangeResponse> poll(LogStart start) {
    RangeExchange open = exchange;
    Optional<RangeResponse> range =
        open == null ? early.filter(start::hasParentIn) : settle(open, start);
    if (range.isEmpty() && exchange == null) {
      candidates().stream()
          .filter(member -> account(member).pausedUntilNanos <= node.nanoTime())
          .min(Comparator.comparingLong(member -> account(member).spentNanos))
          .ifPresent(member -> ask(member, start.height()));
    }
    return range;
  }

  private void ask(PeerId member, long lowest) {
    Account account = account(member);
    long from = Math.max(1, lowest - account.span);
    from = Math.max(from, early.map(RangeSuppliers::above).filter(it -> it < lowest).orElse(1L));
    if (from <= account.denied) {
      from = Math.min(lowest - 1, (account.denied + lowest) / 2);
    }
    var next = new RangeExchange(node, member, from);
    exchange = next;
    next.sendIfDue();
  }

  private Optional<RangeResponse> settle(RangeExchange open, LogStart start) {
    Optional<RangeResponse> answer = open.answer();
    boolean isLate = open.elapsedNanos() >= timeoutNanos;
    if (answer.isEmpty() && !isLate && isPresent(open.member())) {
      open.sendIfDue();
      return Optional.empty();
    }
    exchange = null;
    Account account = account(open.member());
    account.spentNanos += open.elapsedNanos();
    if (answer.isEmpty()) {
      account.isSilent = isLate;
    } else if (answer.get().blocks().isEmpty()) {
      boolean isParent = open.height() == start.height() - 1;
      account.decided = answer.get().decided().value();
      account.denied = open.height();
      account.denials += isParent ? 1 : 0;
      long pause = open.echoNanos() + (isParent ? DENIAL_PAUSE_NANOS : 0);
      account.pausedUntilNanos = node.nanoTime() + pause;
      account.spentNanos += pause;
    } else {
      Optional<RangeResponse> range =
          open.verified().filter(it -> above(it) < start.height() || start.hasParentIn(it));
      account.isFalse = range.isEmpty();
      range.ifPresent(it -> onRange(account, it, start.height()));
      return range.filter(start::hasParentIn);
    }
    return Optional.empty();
  }

  private void onRange(Account account, RangeResponse range, long lowest) {
    if (!RangeProofs.of(range, 0).fits(range.blocks().get(0).block())) {
      // Others may have shorter proofs. This changes only the order, as the member may be honest.
      account.spentNanos += timeoutNanos;
      account.earnedNanos += timeoutNanos;
    }
    if (above(range) < lowest) {
      early = Optional.of(range);
      account.span = range.blocks().size();
      return;
    }
    long first = RangeExchange.first(range);
    account.span = Math.max(account.span, range.blocks().size());
    account.denials = 0;
    account.denied = first <= account.denied ? 0 : account.denied;
    for (RangeResponse.Entry each : range.blocks().subList(0, (int) (lowest - first))) {
      account.earnedNanos += (BLOCK_BYTES + each.payload().length()) * NANOS_PER_BYTE;
    }
    // A member that lags has denied only the blocks above its own.
    for (Account other : accounts.values()) {
      if (other.decided < other.denied && other.decided >= first - 1) {
        other.denied = 0;
        other.denials = 0;
      }
    }
  }

  private static long above(RangeResponse range) {
    return RangeExchange.first(range) + range.blocks().size();
  }

  /** Returns whether no connected member is left to ask. */
  boolean isExhausted() {
    return exchange == null && candidates().isEmpty();
  }

  /** Returns whether the cause of that may be this node's own link. */
  boolean isCutOff() {
    List<PeerId> present = node.sources().members().stream().filter(this::isPresent).toList();
    return !node.net().connection().isConnected()
        || !present.isEmpty() && present.stream().allMatch(member -> account(member).isSilent);
  }

  /** Returns the members that have not denied the parent. */
  List<PeerId> possibleHolders() {
    return node.sources().members().stream()
        .filter(member -> account(member).denials < DENIALS)
        .toList();
  }

  /** Returns a height that an honest member has reported with a denial, or 0. */
  long honestHeight() {
    Sources sources = node.sources();
    List<PeerId> members = new ArrayList<>(sources.members());
    members.sort(Comparator.comparingLong(member -> -account(member).decided));
    for (int i = 0; i < members.size(); i++) {
      if (sources.includeHonest(members.subList(0, i + 1))) {
        return account(members.get(i)).decided;
      }
    }
    return 0;
  }

  private List<PeerId> candidates() {
    return possibleHolders().stream().filter(this::isPresent).filter(this::isUsable).toList();
  }

  private boolean isUsable(PeerId member) {
    Account account = account(member);
    return !account.isSilent
        && !account.isFalse
        && account.spentNanos - account.earnedNanos < MAX_TIMEOUTS * timeoutNanos;
  }

  private boolean isPresent(PeerId member) {
    return node.net().peers().isPresent(member);
  }

  private Account account(PeerId member) {
    return accounts.computeIfAbsent(member, any -> new Account());
  }
}
