package io.hotshot4j.state.internal.front;

import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.state.internal.app.DecidedStateReader;
import io.hotshot4j.state.internal.app.RequestAdmission;
import io.hotshot4j.state.internal.exec.StateKeyChangeTracker;
import io.hotshot4j.state.internal.wire.SignedRequest;
import io.hotshot4j.state.machine.Admission;
import io.hotshot4j.state.request.RequestException;
import io.hotshot4j.state.request.RequestException.Reason;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Runs the state machine's check and verifies signatures on the checking threads. This class is
 * used on the scheduler's thread, and reports each result there.
 */
final class RequestCheckRunner<R> {
  private static final int JOBS_PER_TASK = 32;
  private static final long STALL_SECONDS = 10;

  /** Receives the result of each check. The request may have been closed meanwhile. */
  interface Listener<R> {
    /**
     * Reports the result of the state machine's admission check for each call of a request that
     * this node has yet to sign.
     */
    void onChecked(PendingRequest<R> pending, List<Admission> answers);

    /** Reports that a caller's request has a valid signature, and is not refused. */
    void onVerified(PendingRequest<R> pending, SignedRequest request, long priority);

    /** Reports that a submitted request is still accepted. */
    void onRechecked(PendingRequest<R> pending, long priority);

    /** Reports that the state machine refuses every call of a signed request. */
    void onRefused(PendingRequest<R> pending, List<Admission> answers);

    /** Reports that a request is invalid, or would wait too long. */
    void onRejected(PendingRequest<R> pending, RequestException reason);

    /** Reports that the check has no result, for example because the backend has failed. */
    void onCheckFailed(PendingRequest<R> pending, Throwable failure);
  }

  private final FrontendContext<R> node;
  private final RequestAdmission requestAdmission;
  private final Listener<R> listener;
  private final Function<PublicKey, BlockSpaceWaitQueue<R>> queueOf;

  // Separate queues, so that a flood of one kind does not delay the others.
  private final Backlog calls;
  private final Backlog requests;
  private final Backlog rechecks;

  private BlockHeight rechecked = BlockHeight.GENESIS;

  /** Since when all checking threads have been busy without ending a task, if they are. */
  private volatile OptionalLong busySinceNanos = OptionalLong.empty();

  /**
   * A check in two steps. {@code begin} may add a request to the list whose signatures are then
   * verified together. It returns the second step, which yields the action that reports the result.
   */
  private interface Job {
    Supplier<Runnable> begin(List<SignedRequest> toVerify);
  }

  /** Jobs that are passed to the checking threads a few at a time. */
  private final class Backlog {
    private final ArrayDeque<Job> jobs = new ArrayDeque<>();
    private final QueueOverloadClock congestion =
        new QueueOverloadClock(node.scheduler()::nanoTime, node.lifetime());
    private final QueueDelayEstimator delay =
        new QueueDelayEstimator(node.scheduler()::nanoTime, congestion);
    private final int perTask;
    private int tasks;

    Backlog(int perTask) {
      this.perTask = perTask;
    }

    /** Queues a check, or rejects a new request as busy if this backlog is overloaded. */
    void offer(PendingRequest<R> pending, Runnable onEnd, Job job) {
      if (pending.entry().isNew() && delay.refuses(node.nextDueNanos())) {
        onEnd.run();
        listener.onRejected(pending, QueueDelayEstimator.busy(pending.isShared()));
      } else {
        if (pending.entry().isNew()) {
          pending.onQueuedForCheck(congestion.mark(node.nextDueNanos()));
        }
        Runnable onServed = delay.enter(pending.calls().size());
        add(
            pending,
            () -> {
              onServed.run();
              onEnd.run();
            },
            job);
      }
    }

    void add(PendingRequest<R> pending, Runnable onEnd, Job job) {
      jobs.add(toVerify -> {
        Supplier<Runnable> rest = begin(job, toVerify);
        return () -> {
          try {
            return rest.get();
          } catch (RuntimeException | Error e) {
            // Failure policy: a backend that cannot be read, or an error of the JVM, fails only
            // this caller. The task must end normally, or its slot would stay in use.
            return () -> listener.onCheckFailed(pending, e);
          } finally {
            onEnd.run();
          }
        };
      });
    }

    private Supplier<Runnable> begin(Job job, List<SignedRequest> toVerify) {
      try {
        return job.begin(toVerify);
      } catch (RuntimeException | Error e) {
        // Failure policy: the job's second step rethrows the exception, which is then reported.
        return () -> {
          throw e;
        };
      }
    }

    private List<Runnable> run(List<Job> some) {
      List<SignedRequest> toVerify = new ArrayList<>();
      List<Supplier<Runnable>> begun = some.stream().map(job -> job.begin(toVerify)).toList();
      try {
        node.application().signatures().verifyAll(toVerify);
      } catch (RuntimeException | Error _) {
        // Failure policy: ignore a failed batch verification. Each job verifies its request again,
        // and reports its own failure.
      }
      return begun.stream().map(Supplier::get).toList();
    }

    void start() {
      if (requestAdmission.isChecking() && isReplaying()) {
        return;
      }
      while (tasks < 2 * node.scheduler().checkingThreads() && !jobs.isEmpty()) {
        List<Job> some = new ArrayList<>();
        while (some.size() < perTask && !jobs.isEmpty()) {
          some.add(jobs.remove());
        }
        tasks++;
        noteBusyThreads();
        node.scheduler().check(() -> finish(run(some)));
      }
    }

    private void finish(List<Runnable> results) {
      node.scheduler()
          .execute(() -> {
            tasks--;
            busySinceNanos = OptionalLong.empty();
            noteBusyThreads();
            start();
            results.forEach(Runnable::run);
          });
    }
  }

  RequestCheckRunner(
      FrontendContext<R> node,
      Listener<R> listener,
      Function<PublicKey, BlockSpaceWaitQueue<R>> queueOf) {
    this.node = node;
    this.requestAdmission = node.application().admissions();
    this.listener = listener;
    this.queueOf = queueOf;
    this.calls = new Backlog(1);
    this.requests = new Backlog(JOBS_PER_TASK);
    this.rechecks = new Backlog(JOBS_PER_TASK);
  }

  private void noteBusyThreads() {
    if (busySinceNanos.isEmpty()
        && calls.tasks + requests.tasks + rechecks.tasks >= node.scheduler().checkingThreads()) {
      busySinceNanos = OptionalLong.of(node.scheduler().nanoTime());
    }
  }

  /** Returns why no call can be admitted, if all checking threads hang. Any thread. */
  Optional<String> stall() {
    OptionalLong since = busySinceNanos;
    return since.isPresent()
            && node.scheduler().nanoTime() - since.getAsLong()
                > TimeUnit.SECONDS.toNanos(STALL_SECONDS)
        ? Optional.of(
            "stalled: no call is admitted, because the state machine's check has not returned on any"
                + " thread for "
                + STALL_SECONDS
                + " s. Take a thread dump, and restart the node")
        : Optional.empty();
  }

  /**
   * Checks calls that are not signed yet.
   *
   * @param onEnd run on any thread once they are no longer queued
   */
  void addCalls(PendingRequest<R> pending, Runnable onEnd) {
    calls.offer(
        pending,
        onEnd,
        _ ->
            () -> {
              List<Admission> all = check(pending, node.signer().publicKey());
              return () -> listener.onChecked(pending, all);
            });
    calls.start();
  }

  /**
   * Returns whether a request has waited for its first admission check, in an overloaded queue, for
   * half of the configured request lifetime.
   */
  boolean isCrowdedOut(PendingRequest<R> pending) {
    return (pending.isShared() ? requests : calls).congestion.hasPassed(pending.checkMark());
  }

  /**
   * Returns whether the node is still replaying blocks after its start. The state then lacks calls
   * that this node has answered, on which a new call may depend.
   */
  private boolean isReplaying() {
    DecidedStateReader<R> state = node.application().decided();
    BlockHeight height = state.height();
    return state.notBeforeStart(height).isAfter(height);
  }

  private List<Admission> check(PendingRequest<R> pending, PublicKey client) {
    StateKeyChangeTracker.ReadSet reads = requestAdmission.changes().newReadSet();
    List<Admission> answers = requestAdmission.check(client, pending.transactions(), reads);
    pending.onChecked(reads, node.scheduler().nanoTime());
    return answers;
  }

  /** Queues a request that its caller has signed, until {@link #startRequests}. */
  void addRequest(PendingRequest<R> pending, SignedRequest request, Runnable onEnd) {
    requests.offer(pending, onEnd, toVerify -> examine(pending, request, toVerify));
  }

  void startRequests() {
    requests.start();
  }

  private Supplier<Runnable> examine(
      PendingRequest<R> pending, SignedRequest request, List<SignedRequest> toVerify) {
    Optional<String> objection = node.application().regime().objectionTo(request);
    if (objection.isPresent()) {
      // Reject the request, but tell the caller that it may still run: this node may lag, or the
      // state rules may change before the request expires.
      return () -> invalid(pending, request + " " + objection.get());
    }
    long start = node.scheduler().nanoTime();
    BlockSpaceWaitQueue<R> queue = queueOf.apply(request.client());
    Supplier<Runnable> busy =
        () -> () -> listener.onRejected(pending, QueueDelayEstimator.busy(true));
    if (!request.calls().isEmpty()
        && queue.refusesUnchecked(pending.dueNanos())
        && mayRun(request)) {
      return busy;
    }
    List<Admission> answers = check(pending, request.client());
    if (isRefused(request, answers)) {
      return () -> () -> listener.onRefused(pending, answers);
    }
    if (queue.refuses(RequestAdmission.priority(answers), pending.dueNanos()) && mayRun(request)) {
      queue.onRefused(RequestAdmission.priority(answers), start);
      return busy;
    }
    toVerify.add(request);
    return () -> verify(pending, request, answers);
  }

  private Runnable verify(
      PendingRequest<R> pending, SignedRequest request, List<Admission> answers) {
    try {
      node.application().signatures().verify(request);
    } catch (DecodeException e) {
      // Reject the request, but tell the caller that its outcome is unknown, because a copy with a
      // valid signature may have run.
      return invalid(pending, String.valueOf(e.getMessage()));
    }
    // Look up whether the request has run, only to warm the cache. The scheduler's thread repeats
    // this look-up, and must not wait for the backend.
    node.application().decided().trace(request);
    return () -> listener.onVerified(pending, request, RequestAdmission.priority(answers));
  }

  /**
   * Returns whether the check has refused a request that has neither run nor expired. The state is
   * looked up after the check, which may have refused the request only because it had already run.
   */
  private boolean isRefused(SignedRequest request, List<Admission> answers) {
    return RequestAdmission.isRefused(answers) && mayRun(request);
  }

  private boolean mayRun(SignedRequest request) {
    DecidedStateReader.Trace<R> trace = node.application().decided().trace(request);
    return trace.executed().isEmpty() && !trace.isExpired();
  }

  /**
   * Repeats the admission check of each submitted request whose last result may be out of date.
   * Does so at most once for each height, and only after the previous round has ended.
   */
  void recheck(Iterable<PendingRequest<R>> open, BlockHeight height) {
    calls.start(); // Queued checks may have waited for the end of a replay.
    requests.start();
    if (!requestAdmission.isChecking() || rechecks.tasks > 0 || height.equals(rechecked)) {
      return;
    }
    rechecked = height;
    long now = node.scheduler().nanoTime();
    for (PendingRequest<R> pending : open) {
      SignedRequest request = pending.request();
      if (request != null && pending.needsRecheck(now)) {
        rechecks.add(pending, () -> {}, _ -> () -> recheck(pending, request));
      }
    }
    rechecks.start();
  }

  /**
   * Checks a submitted request again, and returns the action that reports the result. The request
   * stays pending while any of its calls is accepted. A leader skips the other calls, which then
   * return to this node as postponed.
   */
  private Runnable recheck(PendingRequest<R> pending, SignedRequest request) {
    List<Admission> answers = check(pending, request.client());
    if (!isRefused(request, answers)) {
      requestAdmission.onChecked(request, RequestAdmission.priority(answers), pending.reads());
      List<Admission> accepted = answers.stream().filter(Admission::isAccepted).toList();
      return () -> listener.onRechecked(pending, RequestAdmission.priority(accepted));
    }
    return () -> listener.onRefused(pending, answers);
  }

  private Runnable invalid(PendingRequest<R> pending, String message) {
    return () -> listener.onRejected(pending, new RequestException(Reason.INVALID, true, message));
  }
}
