package io.hotshot4j.state.internal.front;

import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.state.internal.app.DecidedStateReader;
import io.hotshot4j.state.internal.app.RequestAdmission;
import io.hotshot4j.state.internal.exec.StateKeyChangeTracker;
import io.hotshot4j.state.internal.wire.SignedRequest;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** An undecided request, with the callers that wait for it. */
final class PendingRequest<R> {

  enum Kind {
    /** Calls that this node signs. */
    OWN,
    /** A request that its caller has signed, and may have given to other nodes too. */
    SHARED,
    BARRIER
  }

  private final Kind kind;
  private final List<PendingCall<R>> calls;
  private final long expiry;
  private final long dueNanos;
  private final AdmittedRequestEvictionQueue.Entry<R> entry;
  private @Nullable SignedRequest request;
  private boolean isUnobserved;
  private long checkMark = QueueOverloadClock.NEVER;
  private long submittedNanos;
  private long submittedHeight;

  // The keys that the last check has read, and its time. Set on a checking thread.
  private volatile StateKeyChangeTracker.@Nullable ReadSet reads;
  private volatile long checkedNanos;

  PendingRequest(
      Kind kind,
      List<PendingCall<R>> calls,
      long expiry,
      long dueNanos,
      AdmittedRequestEvictionQueue.Entry<R> entry) {
    this.kind = kind;
    this.calls = calls;
    this.expiry = expiry;
    this.dueNanos = dueNanos;
    this.entry = entry;
  }

  /** Returns a new, unchecked request for some of the calls, which keep deadline, rank and age. */
  PendingRequest<R> successor(List<PendingCall<R>> some) {
    return new PendingRequest<>(Kind.OWN, some, expiry, dueNanos, entry.successor());
  }

  /**
   * Returns a new request for the calls that the admission check has accepted. It keeps this
   * request's deadline, eviction rank and age, and the time and read keys of that check.
   */
  PendingRequest<R> checkedPart(List<PendingCall<R>> accepted) {
    PendingRequest<R> part = successor(accepted);
    part.onChecked(reads, checkedNanos);
    return part;
  }

  void onQueuedForCheck(long mark) {
    checkMark = mark;
  }

  /**
   * Returns the reading of {@code QueueOverloadClock}, which advances only during overload, after
   * which this request has waited too long for its first admission check, or {@code NEVER} once it
   * is signed or verified.
   */
  long checkMark() {
    return request == null ? checkMark : QueueOverloadClock.NEVER;
  }

  void onChecked(StateKeyChangeTracker.@Nullable ReadSet keys, long nowNanos) {
    reads = keys;
    checkedNanos = nowNanos;
  }

  /** Returns the keys that the last check has read, or null before the first one. */
  StateKeyChangeTracker.@Nullable ReadSet reads() {
    return reads;
  }

  /** Returns whether the request has been checked, and the result may be out of date. */
  boolean needsRecheck(long nowNanos) {
    StateKeyChangeTracker.ReadSet keys = reads;
    return keys != null
        && (keys.mayHaveChanged() || nowNanos - checkedNanos >= RequestAdmission.RECHECK_NANOS);
  }

  /** Records the signed form, once this node has created or verified the signature. */
  void onSigned(SignedRequest signed) {
    request = signed;
  }

  void onLookedUp(DecidedStateReader.Trace<R> trace) {
    isUnobserved |= trace.isExpired();
  }

  void onSubmitted(long nowNanos, long appliedHeight) {
    submittedNanos = nowNanos;
    submittedHeight = appliedHeight;
  }

  /**
   * Returns the waiting callers: one for each transaction or, for a request without transactions,
   * the linearizable reads that wait for it to be applied.
   */
  List<PendingCall<R>> calls() {
    return calls;
  }

  /** Returns the expiry in block time. */
  long expiry() {
    return expiry;
  }

  /**
   * Returns the expected expiry on the monotonic clock, at most the node's configured request
   * lifetime after the request arrived.
   */
  long dueNanos() {
    return dueNanos;
  }

  AdmittedRequestEvictionQueue.Entry<R> entry() {
    return entry;
  }

  EvictionRank rank() {
    return entry.rank();
  }

  /** Returns the signed form, or null before {@link #onSigned}. */
  @Nullable SignedRequest request() {
    return request;
  }

  long submittedNanos() {
    return submittedNanos;
  }

  long submittedHeight() {
    return submittedHeight;
  }

  boolean isShared() {
    return kind == Kind.SHARED;
  }

  boolean isBarrier() {
    return kind == Kind.BARRIER;
  }

  /**
   * Returns whether the request's outcome is unknown: it may have run, and its record been pruned,
   * in blocks that this node has not seen.
   */
  boolean isUnobserved() {
    return isUnobserved;
  }

  List<Transaction> transactions() {
    return calls.stream().map(PendingCall::transaction).toList();
  }

  /** Returns the total length of the calls. */
  long length() {
    long length = 0;
    for (PendingCall<R> call : calls) {
      length += call.length();
    }
    return length;
  }

  /**
   * Returns whether another node may have this request, so that it may run even if this node drops
   * it.
   */
  boolean mayBeElsewhere() {
    return isShared() || request != null;
  }
}
