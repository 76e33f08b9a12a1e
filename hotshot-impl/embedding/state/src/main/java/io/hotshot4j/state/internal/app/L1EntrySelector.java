package io.hotshot4j.state.internal.app;

import io.hotshot4j.api.HotShotException;
import io.hotshot4j.api.app.BuildContext;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.Membership;
import io.hotshot4j.l1.L1Batch;
import io.hotshot4j.l1.L1Entry;
import io.hotshot4j.l1.L1Position;
import io.hotshot4j.l1.L1Source;
import io.hotshot4j.l1.internal.L1Step;
import io.hotshot4j.state.internal.exec.BlockContext;
import io.hotshot4j.state.internal.exec.ExecutionVersions;
import io.hotshot4j.state.internal.exec.L1ProgressTable;
import io.hotshot4j.state.internal.exec.NodeLocalFailure;
import io.hotshot4j.state.internal.trie.Trie;
import io.hotshot4j.state.internal.wire.L1EntryCodec;
import io.hotshot4j.support.internal.warmup.WarmUpAwareLog;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Chooses the entries (signed batches of L1 messages) for this node's blocks, and delays messages
 * whose blocks fail to be decided. L1 messages never expire, so they could otherwise halt the
 * network. This affects no block's validity.
 */
public final class L1EntrySelector {
  private static final WarmUpAwareLog LOG = new WarmUpAwareLog(L1EntrySelector.class);
  private static final long FIRST_PAUSE_NANOS = 1_000_000_000L;
  private static final int MAX_DOUBLINGS = 5;

  /**
   * The number of failures of this node's blocks with L1 messages at which an error is logged. A
   * block or two may fail for other reasons.
   */
  private static final int FAILURES_TO_ALERT = 3;

  private final LongSupplier nanoTime;
  private L1Source source = L1Source.NONE;
  private volatile Optional<L1Position> position = Optional.empty();
  private volatile Optional<String> problem = Optional.empty();
  private volatile boolean hasFirstRules;
  private volatile boolean hasThirdRules;

  /**
   * The indexes of the undelivered L1 messages that a quorum has agreed to mark as failed without
   * executing them.
   */
  private volatile List<Long> skips = List.of();

  /**
   * The indexes of the undelivered L1 messages that this node's operator has agreed to mark as
   * failed without executing them.
   */
  private final NavigableSet<Long> consents = new ConcurrentSkipListSet<>();

  /** This node has seen a quorum's signatures for all messages below this index. */
  private final AtomicLong certified = new AtomicLong();

  /**
   * The height of the last block with L1 messages that failed to be decided. Reset to 0 once the
   * chain advances on L1, or a quorum agrees to skip a message.
   */
  private long failedHeight;

  private int ownFailures;
  private long pausedUntilNanos;

  L1EntrySelector(LongSupplier nanoTime) {
    this.nanoTime = nanoTime;
  }

  /** Throws unless an epoch's blocks have space for the largest signed batch of L1 messages. */
  public static void requireCapacity(Membership epoch) {
    int bytes = L1EntryCodec.maxPayloadBytes(epoch.genesis().committee().size());
    L1Step.requireCapacity(epoch.limits(), new L1Step.Size(1, bytes), HotShotException::new);
  }

  /** Sets the source of L1 entries. Call it before the node starts. */
  public void follow(L1Source entries) {
    source = entries;
  }

  /** Returns how far the chain has followed L1, as of the last applied block. Thread-safe. */
  public Optional<L1Position> position() {
    return position;
  }

  /** Returns why this node leaves L1 messages out of its blocks, if it does. Any thread. */
  public Optional<String> problem() {
    return hasFirstRules && isFollowing()
        ? Optional.of(needsSecondRules())
        : problem.or(this::missingQuorum);
  }

  private Optional<String> missingQuorum() {
    return openConsents().stream()
        .findFirst()
        .map(index ->
            "this member has consented to failing a message, and proposes none until it restarts or "
                + remedy(index.toString()));
  }

  /**
   * Records the operator's consent to mark an L1 message as failed, unless the message is already
   * delivered. The message must be in a batch that a quorum has signed, so that the index can never
   * refer to another message. Thread-safe.
   */
  public void consentToFail(long index, Committee members) {
    source.entry(position, members).ifPresent(this::onCertified);
    long next = next();
    long end = Math.min(certified.get(), next + L1Batch.MAX_MESSAGES);
    if (index < next) {
      return;
    }
    if (index >= end) {
      throw new IllegalStateException(
          "cannot fail L1 message %d, because this node's next batch has %s; check the index, or try again"
              .formatted(
                  index, end > next ? "messages " + next + " to " + (end - 1) : "no messages yet"));
    }
    consents.add(index);
  }

  /**
   * Returns the indexes of the undelivered L1 messages that this node's operator has agreed to skip
   * as failed, but a quorum has not yet. Thread-safe.
   */
  public List<Long> openConsents() {
    return consents.tailSet(next()).stream().filter(index -> !skips.contains(index)).toList();
  }

  /**
   * Copies the operator's consents to skipping L1 messages from the selector used before the engine
   * restarted. Thread-safe.
   */
  public void inherit(L1EntrySelector previous) {
    consents.addAll(previous.consents);
  }

  /**
   * Returns whether a stuck batch of L1 messages can now be proposed, because a quorum of operators
   * has agreed to skip a message and nothing else blocks the batch. Thread-safe.
   */
  public boolean isFreed(Supplier<Committee> members) {
    return !skips.isEmpty()
        && openConsents().isEmpty()
        && problem.isEmpty()
        && source.entry(position, members.get()).isPresent();
  }

  /**
   * Returns whether this node has failed to deliver L1 messages, or its operator has consented to
   * skip one. The agreed skips must then be reloaded after each decided block, because any block
   * may complete a quorum of consents.
   */
  boolean awaitsOperators() {
    return ownFailures > 0 || !consents.isEmpty();
  }

  private long next() {
    return position.map(L1Position::next).orElse(0L);
  }

  private void onCertified(L1Entry entry) {
    certified.accumulateAndGet(entry.batch().position().next(), Math::max);
  }

  private boolean isFollowing() {
    return !source.equals(L1Source.NONE);
  }

  /**
   * Reloads the L1 position and the skipped messages from the applied state. Call it whenever they
   * or the state rules may have changed.
   */
  void onDecided(Trie state, ExecutionVersions regime) {
    hasFirstRules = regime.rules() == 1;
    hasThirdRules = regime.hasThirdRules();
    if (hasFirstRules) {
      return; // The source stays idle, and asks for no blocks.
    }
    Optional<L1Position> after = L1ProgressTable.position(state);
    List<Long> agreed = L1ProgressTable.skips(state);
    if (!after.equals(position) || !agreed.equals(skips)) {
      failedHeight = 0;
      ownFailures = 0;
    }
    problem = ownFailures == 0 ? Optional.empty() : problem;
    position = after;
    skips = agreed;
    consents.headSet(next()).clear();
    source.onDecided(after);
  }

  /** Returns the signed batch of L1 messages to propose in a block, if any. */
  Optional<L1Entry> offer(
      BlockContext blockContext, Trie parent, boolean endsEpoch, BuildContext limits) {
    if (!isFollowing() || limits.maxTransactions() == 0) {
      return Optional.empty();
    }
    ExecutionVersions regime = ExecutionVersions.of(parent);
    if (regime.rules() == 1) {
      alert(needsSecondRules(), null);
    }
    // After a block with messages has failed, its replacement gets no L1 entry, so that client
    // calls cannot starve.
    if (!regime.allowsEntries()
        || blockContext.height().value() <= failedHeight
        || ownFailures > 0 && nanoTime.getAsLong() - pausedUntilNanos < 0) {
      return Optional.empty();
    }
    Optional<L1Entry> chosen =
        new L1Step(L1ProgressTable.position(parent), blockContext.epoch().committee(), endsEpoch)
            .choose(source);
    chosen.ifPresent(this::onCertified);
    // Propose no L1 messages while this operator's consent to skipping one lacks a quorum. A slow
    // message handler could otherwise fail the very blocks that carry the members' consents.
    return chosen.filter(entry -> openConsents().isEmpty() && fits(entry, limits));
  }

  private boolean fits(L1Entry entry, BuildContext limits) {
    L1Step.Size size = L1Step.Size.of(List.of(L1EntryCodec.encode(entry)));
    if (!size.fits(limits)) {
      onUndeliverable(
          "the entry needs a block of %d bytes, but the limit is %d; name fewer members"
              .formatted(size.bytes(), limits.maxPayloadBytes()),
          null);
    }
    return size.fits(limits);
  }

  /**
   * Returns whether a block with the pending L1 messages has failed. If so, the messages are not
   * proposed in the same block as client calls.
   */
  boolean areSuspect() {
    return failedHeight > 0;
  }

  /**
   * Records that a block with L1 messages was not decided. Proposing messages pauses only if the
   * block was this node's own and had no requests, so a faulty leader cannot censor messages.
   */
  void onFailed(ProposedBlockSummary block) {
    failedHeight = block.slot().height().value();
    if (block.isOwn() && block.requests().isEmpty()) {
      pause();
      if (ownFailures >= FAILURES_TO_ALERT && problem.isEmpty()) {
        alert(
            "blocks with the next L1 messages keep failing; check that onL1Message is fast,"
                + " deterministic and the same on all members, and that a quarter of viewTimeout"
                + " is enough to execute 16 messages. Otherwise messages %d to %d wait until %s"
                    .formatted(next(), certified.get() - 1, remedy("index")),
            null);
      }
    }
  }

  /**
   * Pauses proposing L1 messages and alerts the operator, because this node's JVM failed to execute
   * the message with this index.
   */
  void onNoOutcome(long index, NodeLocalFailure failure) {
    onUndeliverable(
        failure.getMessage()
            + "; messages wait until the members can execute this one, or "
            + remedy(Long.toString(index)),
        failure);
  }

  private String remedy(String index) {
    return "a quorum of operators calls %s%s, which refunds that message"
        .formatted(
            hasThirdRules ? "" : StateAdviceNames.APPROVE_RULES.with(3) + " and then ",
            StateAdviceNames.APPROVE_REFUND.with(index));
  }

  private static String needsSecondRules() {
    return "following L1 needs the second state rules or later; create the genesis with %s, or call %s on the members"
        .formatted(StateAdviceNames.ROLLUP_GENESIS, StateAdviceNames.APPROVE_RULES.with(3));
  }

  /**
   * Pauses proposing L1 messages and alerts the operator, because this node cannot put the next
   * batch of them into a block.
   */
  void onUndeliverable(String cause, @Nullable Throwable failure) {
    pause();
    alert(cause, failure);
  }

  private void pause() {
    long nanos = FIRST_PAUSE_NANOS << Math.min(ownFailures, MAX_DOUBLINGS);
    pausedUntilNanos = nanoTime.getAsLong() + nanos;
    ownFailures++;
  }

  private void alert(String cause, @Nullable Throwable failure) {
    if (problem.isEmpty()) {
      LOG.get()
          .error(
              "not proposing messages from L1: {}. See doc/rollups/l1.md#when-messages-wait",
              cause,
              failure);
    }
    problem = Optional.of(cause);
  }
}
