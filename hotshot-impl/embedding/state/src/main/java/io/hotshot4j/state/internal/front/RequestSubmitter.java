package io.hotshot4j.state.internal.front;

import io.hotshot4j.api.NotAdmittedException;
import io.hotshot4j.api.SubmitResult;
import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.SigningDomain;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.state.internal.app.DecidedStateReader;
import io.hotshot4j.state.internal.app.RequestAdmission;
import io.hotshot4j.state.internal.exec.CallResult;
import io.hotshot4j.state.internal.exec.ExecutedRequest;
import io.hotshot4j.state.internal.front.PendingRequest.Kind;
import io.hotshot4j.state.internal.wire.SignedRequest;
import io.hotshot4j.state.machine.Admission;
import io.hotshot4j.state.request.RequestException;
import io.hotshot4j.state.request.RequestException.Reason;
import io.hotshot4j.support.internal.text.FailureText;
import io.hotshot4j.support.internal.thread.FutureFailures;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Signs and submits requests, and follows each until it has run or cannot run any more. */
final class RequestSubmitter<R> implements RequestCheckRunner.Listener<R> {
  /**
   * How long after its deadline a request waits for a block whose timestamp proves that it has
   * expired. It then fails as {@code UNAVAILABLE}.
   */
  static final long GRACE_NANOS = 10_000_000_000L;

  /**
   * A request that has waited this long, and for {@code OVERDUE_BLOCKS} blocks, is presumed unable
   * to run for now, and is evicted before others.
   */
  private static final long OVERDUE_NANOS = 3_000_000_000L;

  private static final int OVERDUE_BLOCKS = 4;

  /**
   * After this time without a block, this node submits an empty request, which makes the leaders
   * try the waiting calls again.
   */
  private static final long IDLE_NANOS = 1_000_000_000L;

  /**
   * A caller-signed request that has long waited for space in full blocks fails with BUSY this long
   * before its deadline, so that the caller has time to try another node.
   */
  private static final long RETRY_NANOS = 5_000_000_000L;

  private static final long RESUBMIT_MILLIS = 50;
  private static final int MIN_BACKLOG = 64;

  private final FrontendContext<R> node;
  private final SigningDomain domain;
  private final RequestAdmission requestAdmission;
  private final RequestCheckRunner<R> checker;
  private final AdmittedRequestEvictionQueue<R> admitted;
  private final Set<PendingRequest<R>> open = new LinkedHashSet<>();
  private final Map<Hash, Set<PendingRequest<R>>> byRequest = new HashMap<>();

  /**
   * The last applied block that was reported to this tracker. The state itself may be at a later
   * block.
   */
  private Block seen;

  /** When the last block was applied, or no call was waiting. */
  private long idleSince;

  // The time and the height of the last applied block that had calls.
  private long lastCallNanos;
  private long lastCallHeight;

  private @Nullable PendingRequest<R> reminder;

  /** The shortest wait among this node's requests in the last block that had any. */
  private long shortestWaitNanos;

  /** Whether a snapshot has been restored since the last block was applied. */
  private boolean wasRestored;

  RequestSubmitter(FrontendContext<R> node) {
    this.node = node;
    this.domain = node.genesis().domain();
    this.requestAdmission = node.application().admissions();
    this.admitted = new AdmittedRequestEvictionQueue<>(node);
    this.checker = new RequestCheckRunner<>(node, this, admitted::queueOf);
    this.seen = node.genesis().block();
    this.idleSince = node.scheduler().nanoTime();
    this.lastCallNanos = idleSince;
  }

  /**
   * Sends calls as a new request of this node.
   *
   * @param onChecked run on any thread once they have left the queue of unchecked calls
   */
  void send(List<PendingCall<R>> calls, Runnable onChecked) {
    check(newRequest(Kind.OWN, calls, node.nextExpiry()), onChecked);
  }

  /** Sends a request without transactions, which needs neither a check nor admission. */
  PendingRequest<R> sendBarrier(List<PendingCall<R>> reads) {
    PendingRequest<R> pending = newRequest(Kind.BARRIER, reads, node.nextExpiry());
    // An empty request that no read waits for only prompts the leaders for a block, so it gets the
    // lowest eviction rank and evicts nothing.
    admitted.rerank(pending, reads.isEmpty() ? EvictionRank.LAST : EvictionRank.FIRST);
    sign(pending, List.of());
    return pending;
  }

  private void check(PendingRequest<R> pending, Runnable onChecked) {
    if (requestAdmission.isChecking()) {
      open.add(pending);
      checker.addCalls(pending, onChecked);
    } else {
      onChecked.run();
      sendPart(pending, pending.calls(), 0);
    }
  }

  /**
   * Fails the calls that the check has refused, and sends the accepted ones as one request for each
   * priority.
   */
  @Override
  public void onChecked(PendingRequest<R> pending, List<Admission> answers) {
    if (!close(pending)) {
      return;
    }
    Map<Long, List<PendingCall<R>>> byPriority = new TreeMap<>();
    for (int i = 0; i < answers.size(); i++) {
      PendingCall<R> call = pending.calls().get(i);
      if (answers.get(i).isAccepted()) {
        byPriority.computeIfAbsent(answers.get(i).priority(), _ -> new ArrayList<>()).add(call);
      } else {
        fail(List.of(call), refusal(answers.get(i), false));
      }
    }
    byPriority.forEach((priority, accepted) -> sendPart(pending, accepted, priority));
  }

  /** Sends those calls of a request that the check has accepted with one priority. */
  private void sendPart(PendingRequest<R> checked, List<PendingCall<R>> calls, long priority) {
    PendingRequest<R> pending = checked.checkedPart(calls);
    admitted.rerank(pending, EvictionRank.of(pending, checked.rank().isPostponed(), priority));
    if (pending.entry().isNew()
        && admitted.queueOf(node.signer().publicKey()).refuses(priority, pending.dueNanos())) {
      fail(calls, QueueDelayEstimator.busy(false));
    } else if (admitted.add(pending, this::evict)) {
      sign(pending, pending.transactions());
    } else {
      fail(calls, PendingCallLimiter.busy(false));
    }
  }

  /**
   * Submits a barrier (a request without calls) to the pool, without tracking its outcome.
   * Thread-safe.
   */
  CompletionStage<SubmitResult> submitBarrier(SignedRequest barrier) {
    return CompletableFuture.completedStage(barrier)
        .thenComposeAsync(request -> offer(request, EvictionRank.FIRST), node.scheduler()::execute);
  }

  /** Submits a request, and evicts lower-ranked ones while the pool is full. */
  private CompletableFuture<SubmitResult> offer(SignedRequest request, EvictionRank rank) {
    while (true) {
      var answer = node.engine().submit(request.encoded()).toCompletableFuture();
      // The pool answers at once, so no other request takes the space that is freed here.
      boolean isFull =
          !answer.isCompletedExceptionally()
              && answer.getNow(SubmitResult.ACCEPTED) == SubmitResult.POOL_FULL;
      Optional<PendingRequest<R>> victim = isFull ? admitted.below(rank, true) : Optional.empty();
      if (victim.isEmpty()) {
        return answer;
      }
      evict(victim.get());
    }
  }

  private void evict(PendingRequest<R> pending) {
    fail(
        pending,
        Reason.BUSY,
        pending.mayBeElsewhere(),
        "this node is full, and has evicted the request for a more urgent one");
  }

  private PendingRequest<R> newRequest(Kind kind, List<PendingCall<R>> calls, long expiry) {
    long left = TimeUnit.MILLISECONDS.toNanos(Math.max(0, expiry - node.now()));
    long dueNanos = node.scheduler().nanoTime() + Math.min(left, node.lifetime().toNanos());
    return new PendingRequest<>(
        kind, calls, expiry, dueNanos, new AdmittedRequestEvictionQueue.Entry<>());
  }

  private void sign(PendingRequest<R> pending, List<Transaction> transactions) {
    open.add(pending);
    CompletableFuture.completedStage(node.scheduler().nonce())
        .thenCompose(nonce ->
            SignedRequest.sign(domain, node.signer(), nonce, pending.expiry(), transactions))
        .whenCompleteAsync(
            (request, failure) -> {
              if (failure != null) {
                fail(
                    pending,
                    Reason.UNAVAILABLE,
                    false,
                    "cannot sign a request: " + failure.getCause());
              } else if (open.contains(pending)) {
                // Verify now to cache the result. Otherwise the pool would verify the request, and
                // compute its id again to do so.
                node.application().signatures().verifyAll(List.of(request));
                track(pending, request);
                submit(pending, request);
              }
            },
            node.scheduler()::execute);
  }

  /**
   * Checks, submits and tracks requests that their callers have signed, and that other nodes may
   * have too.
   *
   * @param onChecked given each call, on any thread, once it has left the queue of unchecked ones
   */
  void follow(List<Signed<R>> requests, Consumer<PendingCall<R>> onChecked) {
    for (Signed<R> each : requests) {
      PendingRequest<R> pending =
          newRequest(Kind.SHARED, List.of(each.call()), each.request().expiry());
      open.add(pending);
      checker.addRequest(pending, each.request(), () -> onChecked.accept(each.call()));
    }
    checker.startRequests();
  }

  /** A request that its caller has signed. */
  record Signed<R>(PendingCall<R> call, SignedRequest request) {}

  @Override
  public void onVerified(PendingRequest<R> pending, SignedRequest request, long priority) {
    if (!open.contains(pending)) {
      return;
    }
    track(pending, request);
    // A duplicate of a pending request adds nothing, so it gets the lowest rank and evicts nothing.
    boolean isCopy = byRequest.getOrDefault(request.id(), Set.of()).size() > 1;
    admitted.rerank(
        pending,
        isCopy
            ? EvictionRank.LAST
            : EvictionRank.of(pending, requestAdmission.isPostponed(request), priority));
    lookUp(pending, request, Long.MAX_VALUE);
    if (pending.isUnobserved()) {
      expire(pending);
    } else if (open.contains(pending) && admitted.add(pending, this::evict)) {
      submit(pending, request);
    } else {
      fail(pending, PendingCallLimiter.busy(true));
    }
  }

  @Override
  public void onRechecked(PendingRequest<R> pending, long priority) {
    admitted.rerank(pending, EvictionRank.of(pending, pending.rank().isPostponed(), priority));
  }

  @Override
  public void onRefused(PendingRequest<R> pending, List<Admission> answers) {
    if (abandon(pending)) {
      for (int i = 0; i < pending.calls().size(); i++) {
        fail(List.of(pending.calls().get(i)), refusal(answers.get(i), true));
      }
    }
  }

  static RequestException refusal(Admission answer, boolean inDoubt) {
    return new RequestException(
        Reason.NOT_ADMITTED,
        inDoubt,
        "the state machine does not admit the transaction: " + answer.reason());
  }

  @Override
  public void onRejected(PendingRequest<R> pending, RequestException reason) {
    fail(pending, reason);
  }

  /**
   * Fails a request whose first check could not be completed. A request that was admitted before
   * stays pending.
   */
  @Override
  public void onCheckFailed(PendingRequest<R> pending, Throwable failure) {
    if (pending.request() == null) {
      String message = "cannot check the transaction: " + FailureText.message(failure);
      fail(pending, Reason.UNAVAILABLE, pending.isShared(), message);
    }
  }

  private void track(PendingRequest<R> pending, SignedRequest request) {
    pending.onSigned(request);
    byRequest.computeIfAbsent(request.id(), _ -> new LinkedHashSet<>()).add(pending);
  }

  private void submit(PendingRequest<R> pending, SignedRequest request) {
    pending.onSubmitted(node.scheduler().nanoTime(), seen.height().value());
    if (!isFollowedByOthers(pending, request)) {
      requestAdmission.onChecked(request, pending.rank().priority(), pending.reads());
      CompletableFuture<SubmitResult> answer = offer(request, pending.rank());
      answer.whenCompleteAsync(
          (result, failure) -> onSubmitted(pending, request, result, failure),
          answer.isDone() ? Runnable::run : node.scheduler()::execute);
    }
  }

  /**
   * Handles the pool's response to a submission. Ignores the failures due to a stopped engine or an
   * expired request, which are reported in other ways.
   */
  private void onSubmitted(
      PendingRequest<R> pending,
      SignedRequest request,
      @Nullable SubmitResult result,
      @Nullable Throwable failure) {
    Throwable cause = failure == null ? null : FutureFailures.cause(failure);
    if (cause instanceof NotAdmittedException) {
      fail(pending, Reason.UNAVAILABLE, pending.isShared(), String.valueOf(cause.getMessage()));
    } else if (result == SubmitResult.TOO_LARGE) {
      fail(
          pending, Reason.INVALID, pending.isShared(), "the request exceeds the pool's size limit");
    } else if (result == SubmitResult.POOL_FULL && open.contains(pending)) {
      onPoolFull(pending, request);
    }
  }

  private void onPoolFull(PendingRequest<R> pending, SignedRequest request) {
    if (pending.isBarrier()) {
      node.scheduler()
          .schedule(
              RESUBMIT_MILLIS,
              () -> {
                if (open.contains(pending)) {
                  submit(pending, request);
                }
              });
    } else {
      fail(pending, PendingCallLimiter.busy(pending.isShared()));
    }
  }

  /**
   * Returns whether another pending request has exactly the same encoding. Copies of a request can
   * differ in their signatures, and are then submitted separately.
   */
  private boolean isFollowedByOthers(PendingRequest<R> pending, SignedRequest request) {
    return byRequest.getOrDefault(request.id(), Set.of()).stream()
        .anyMatch(other ->
            !other.equals(pending)
                && Objects.requireNonNull(other.request()).encoded().equals(request.encoded()));
  }

  /**
   * Answers a request's callers if the state records that it was executed at or below height {@code
   * upTo}.
   */
  private void lookUp(PendingRequest<R> pending, SignedRequest request, long upTo) {
    try {
      DecidedStateReader.Trace<R> trace = node.application().decided().trace(request);
      pending.onLookedUp(trace);
      trace
          .executed()
          .filter(executed -> executed.height().value() <= upTo)
          .ifPresent(executed -> settle(pending, executed));
    } catch (RuntimeException e) {
      // Failure policy: a backend that cannot be read fails only this caller.
      fail(pending, Reason.UNAVAILABLE, true, "cannot look up " + request + ": " + e.getMessage());
    }
  }

  void onApplied(Block block, List<ExecutedRequest<R>> executed) {
    seen = block;
    idleSince = node.scheduler().nanoTime();
    admitted.onBlock();
    boolean hasCalls = executed.stream().anyMatch(each -> !each.results().isEmpty());
    if (hasCalls) {
      lastCallNanos = idleSince;
      lastCallHeight = block.height().value();
    }
    long shortest = Long.MAX_VALUE;
    for (ExecutedRequest<R> each : executed) {
      for (PendingRequest<R> pending :
          List.copyOf(byRequest.getOrDefault(each.request(), Set.of()))) {
        shortest = Math.min(shortest, idleSince - pending.submittedNanos());
        settle(pending, each);
      }
    }
    shortestWaitNanos = shortest == Long.MAX_VALUE ? shortestWaitNanos : shortest;
    if (hasCalls && requestAdmission.areBlocksFull(block.height())) {
      admitted.onFullBlock();
    }
    if (wasRestored) {
      wasRestored = false;
      List.copyOf(open).forEach(pending -> resubmitIfInDoubt(pending, block));
    }
  }

  /**
   * Gives the pool a request again that it has dropped for a snapshot. The pool cannot tell whether
   * the skipped blocks contain it, but the state shows that it has not run up to this block. If the
   * pool does not take it, the request expires.
   */
  private void resubmitIfInDoubt(PendingRequest<R> pending, Block applied) {
    SignedRequest request = pending.request();
    if (request != null
        && !pending.isUnobserved()
        && node.engine().isInDoubt(request.encoded().hash())) {
      var _ = node.engine().resubmit(request.encoded(), applied.height());
    }
  }

  void onRestored(Block block) {
    seen = block;
    wasRestored = true;
    for (PendingRequest<R> pending : List.copyOf(open)) {
      if (pending.request() != null) {
        lookUp(pending, pending.request(), block.height().value());
      }
    }
  }

  /**
   * Answers the callers of an executed request and closes it. Postponed calls go into a new
   * request, since this one will not run again.
   */
  private void settle(PendingRequest<R> pending, ExecutedRequest<R> executed) {
    List<PendingCall<R>> calls = pending.calls();
    List<CallResult<R>> results =
        executed.results().isEmpty()
            ? Collections.nCopies(calls.size(), CallResult.<R>of(CallResult.Status.DONE))
            : executed.results();
    List<PendingCall<R>> postponed = new ArrayList<>();
    for (int i = 0; i < calls.size(); i++) {
      if (results.get(i).status() == CallResult.Status.LATER) {
        postponed.add(calls.get(i));
      }
    }
    admitted.onServed(pending, calls.size() - postponed.size());
    close(pending);
    answerEach(calls, i -> calls.get(i).settle(executed.height(), results.get(i)));
    // If only one call has run, resubmit the rest as two requests. Leaders run only one call of a
    // request whose blocks keep failing, and bisecting it isolates the call at fault.
    int half = postponed.size() == calls.size() - 1 ? postponed.size() / 2 : 0;
    for (var part :
        List.of(postponed.subList(0, half), postponed.subList(half, postponed.size()))) {
      if (!part.isEmpty()) {
        check(pending.successor(List.copyOf(part)), () -> {});
      }
    }
  }

  /** Fails the requests whose time is up, and updates the ranks of the others. */
  void tick() {
    long now = node.scheduler().nanoTime();
    for (PendingRequest<R> pending : List.copyOf(open)) {
      boolean isLookedUp = !pending.isShared() || pending.request() != null;
      if (isLookedUp && seen.header().timestampMillis() >= pending.expiry()) {
        expire(pending);
      } else if (checker.isCrowdedOut(pending) || shouldTryElsewhere(pending, now)) {
        fail(pending, QueueDelayEstimator.busy(pending.isShared()));
      } else if (now - pending.dueNanos() >= GRACE_NANOS) {
        String why = obstacle(pending).orElseGet(() -> node.engine().readiness().detail());
        String message = "the request was not decided in time: " + why;
        fail(pending, Reason.UNAVAILABLE, pending.mayBeElsewhere(), message);
      } else if (pending.request() != null && !pending.isBarrier()) {
        demote(pending, pending.request(), now);
      }
    }

    checker.recheck(open, seen.height());
    remind(now);
    if (!open.isEmpty()) {
      // Ask for a block while requests are pending. They may need block timestamps to advance in
      // order to run or expire, and an idle network produces no blocks.
      node.engine().requestBlock();
    }
  }

  private boolean shouldTryElsewhere(PendingRequest<R> pending, long now) {
    return pending.isShared()
        && pending.dueNanos() - now <= RETRY_NANOS
        && admitted.isCrowdedOut(pending)
        && quarantined(pending).isEmpty();
  }

  /**
   * Lowers the eviction rank of a request that is postponed (tried, but unable to run yet), overdue
   * or no longer awaited by any caller, and updates its place in the wait queues. An observer never
   * executes pending requests, so it can only tell from the waiting time that one is postponed.
   */
  private void demote(PendingRequest<R> pending, SignedRequest request, long now) {
    boolean isPostponed = requestAdmission.isPostponed(request);
    boolean isOverdue = isLongAgo(now - pending.submittedNanos(), pending.submittedHeight());
    // If recent blocks had no calls, an overdue request is not waiting for block space, so it
    // leaves the wait queue.
    admitted.review(
        pending, isPostponed || isOverdue && isLongAgo(now - lastCallNanos, lastCallHeight));
    if (pending.calls().stream().allMatch(call -> call.answer().isDone())) {
      admitted.rerank(pending, EvictionRank.LAST);
    } else if (!pending.rank().isPostponed() && (isPostponed || isOverdue)) {
      admitted.rerank(pending, EvictionRank.of(pending, true, pending.rank().priority()));
    }
  }

  private boolean isLongAgo(long elapsedNanos, long height) {
    return elapsedNanos >= OVERDUE_NANOS && seen.height().value() - height >= OVERDUE_BLOCKS;
  }

  /**
   * Sends an empty request to make the leaders propose, if admitted requests have waited for 1 s
   * without a block. An observer cannot ask for a block in any other way.
   */
  private void remind(long now) {
    if (admitted.isEmpty()) {
      idleSince = now;
    } else if (now - idleSince >= IDLE_NANOS && (reminder == null || !open.contains(reminder))) {
      idleSince = now;
      reminder = sendBarrier(List.of());
    }
  }

  private void expire(PendingRequest<R> pending) {
    String message =
        "the request expired at %s, and %s%s"
            .formatted(
                Instant.ofEpochMilli(pending.expiry()),
                pending.isUnobserved()
                    ? "the state no longer tells whether it has run"
                    : "has not run",
                obstacle(pending).map(why -> ": " + why).orElse(""));
    // Report an expiry due to overload as BUSY only if this node signed the request. BUSY invites a
    // retry, but a request that its caller has signed would still be expired.
    boolean isBusy =
        !pending.isShared()
            && !pending.isUnobserved()
            && admitted.isCrowdedOut(pending)
            && quarantined(pending).isEmpty();
    fail(pending, isBusy ? Reason.BUSY : Reason.EXPIRED, pending.isUnobserved(), message);
  }

  /** Returns why a request has not run, if this node knows. */
  private Optional<String> obstacle(PendingRequest<R> pending) {
    Optional<String> overload = Optional.of("this node is overloaded");
    return quarantined(pending).or(() -> overload.filter(_ -> admitted.isCrowdedOut(pending)));
  }

  private Optional<String> quarantined(PendingRequest<R> pending) {
    return Optional.ofNullable(pending.request()).flatMap(node.application()::quarantined);
  }

  /** Returns how long a request waits for its block at least while many do, or else 0. */
  long backlogNanos() {
    return open.size() >= MIN_BACKLOG ? shortestWaitNanos : 0;
  }

  boolean isOverloaded() {
    return admitted.isOverloaded();
  }

  void onStopped(String why) {
    for (PendingRequest<R> pending : List.copyOf(open)) {
      fail(pending, Reason.UNAVAILABLE, pending.mayBeElsewhere(), why);
    }
  }

  private void fail(PendingRequest<R> pending, Reason reason, boolean inDoubt, String message) {
    fail(pending, new RequestException(reason, inDoubt && !pending.isBarrier(), message));
  }

  private void fail(PendingRequest<R> pending, RequestException failure) {
    if (abandon(pending)) {
      fail(pending.calls(), failure);
    }
  }

  /** Closes a request, and takes it out of the pool unless another caller waits for it. */
  private boolean abandon(PendingRequest<R> pending) {
    boolean wasOpen = close(pending);
    SignedRequest request = pending.request();
    if (wasOpen && request != null && !isFollowedByOthers(pending, request)) {
      node.engine().withdraw(request.encoded());
    }
    return wasOpen;
  }

  void fail(List<PendingCall<R>> calls, RequestException failure) {
    answerEach(calls, i -> calls.get(i).settle(failure));
  }

  /**
   * Records the outcomes of all calls, and then completes each caller's future in a separate
   * callback task, because one caller's code may wait for another's result.
   */
  private void answerEach(List<PendingCall<R>> calls, IntConsumer settle) {
    IntStream.range(0, calls.size()).forEach(settle);
    FrontendEnvironment scheduler = node.scheduler();
    scheduler.callBack(() -> calls.forEach(call -> scheduler.callBack(call.answer()::deliver)));
  }

  /** Stops following a request, and returns whether it was open. */
  private boolean close(PendingRequest<R> pending) {
    admitted.remove(pending);
    if (pending.request() != null) {
      byRequest.computeIfPresent(
          pending.request().id(), (_, all) -> all.remove(pending) && all.isEmpty() ? null : all);
    }
    return open.remove(pending);
  }

  /** Returns why no call can be admitted, if so. Any thread. */
  Optional<String> stall() {
    return checker.stall();
  }
}
