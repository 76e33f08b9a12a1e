package io.hotshot4j.state.internal.front;

import io.hotshot4j.api.Termination;
import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.state.internal.app.StateApplication;
import io.hotshot4j.state.internal.exec.ExecutedRequest;
import io.hotshot4j.state.internal.wire.SignedRequest;
import io.hotshot4j.state.request.Applied;
import io.hotshot4j.state.request.Request;
import io.hotshot4j.state.request.RequestException;
import io.hotshot4j.state.request.RequestException.Reason;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Admits calls and reads from any thread, and batches them so that one signature covers many. */
public final class RequestFrontend<R> implements StateApplication.Host<R> {
  /**
   * The maximum size of a batch of calls. It is below the amount that the pool forwards in one
   * view.
   */
  private static final int BATCH_BYTES = 60 << 10;

  /** The pause after a batch. A call on an idle node does not wait. */
  private static final long LINGER_MILLIS = 1;

  // Behind a backlog, the pause grows to this share of a call's wait, up to a limit. Each batch
  // wakes several threads here and at the leaders, which costs more than checking a few calls.
  private static final long WAIT_PER_LINGER = 32;
  private static final long MAX_LINGER_MILLIS = 12;

  /**
   * The extra lifetime of a prepared request beyond that of its first attempt, so that a retry can
   * still determine its outcome.
   */
  private static final long RETRY_MILLIS = 600_000;

  private static final long TICK_MILLIS = 250;

  // The longer intervals between batches and between timeout checks during an overload. Calls then
  // wait for seconds anyway, and this leaves more CPU time for blocks.
  private static final long OVERLOAD_LINGER_MILLIS = 50;
  private static final long OVERLOAD_TICK_MILLIS = 1_000;

  private final FrontendContext<R> node;
  private final FrontendEnvironment scheduler;

  // Separate limits for unchecked calls and unchecked requests, so that they cannot crowd out each
  // other, or admitted requests.
  private final PendingCallLimiter uncheckedCalls = new PendingCallLimiter();
  private final PendingCallLimiter uncheckedRequests = new PendingCallLimiter();

  private final RequestSubmitter<R> tracker;
  private final ConsistentReads reads;
  private final UntrustedQueryExecutor<R> questions;
  private final MemberDeclarationSubmitter declarations;

  // Guarded by this.
  private final List<PendingCall<R>> calls = new ArrayList<>();
  private final List<PendingCall<R>> barriers = new ArrayList<>();
  private final List<RequestSubmitter.Signed<R>> requests = new ArrayList<>();
  private boolean isFlushing;
  private @Nullable String stopped;
  private Supplier<Optional<String>> obstacle = Optional::empty;
  private Supplier<Optional<String>> obstacleToCalls = Optional::empty;

  private RequestFrontend(FrontendContext<R> node) {
    this.node = node;
    this.scheduler = node.scheduler();
    this.tracker = new RequestSubmitter<>(node);
    this.declarations = new MemberDeclarationSubmitter(node, tracker);
    this.reads = new ConsistentReads(node, node.scheduler()::query, this);
    this.questions =
        new UntrustedQueryExecutor<>(
            node, new ConsistentReads(node, node.scheduler()::question, this));
  }

  /** Starts to serve callers, until the engine stops. */
  public static <R> RequestFrontend<R> start(FrontendContext<R> node) {
    RequestFrontend<R> frontend = new RequestFrontend<>(node);
    node.application().attach(frontend);
    node.engine().termination().thenAccept(_ -> frontend.stop());
    node.scheduler().schedule(TICK_MILLIS, frontend::tick);
    return frontend;
  }

  /** Approves the switch to this version of the machine, under state rules version 2 or later. */
  public void approveUpgrade(int machineVersion) {
    declarations.approve(machineVersion);
  }

  public MemberDeclarationSubmitter declarations() {
    return declarations;
  }

  /**
   * Copies the operator's approvals of upgrades from the frontend used before the engine restarted.
   */
  public void inheritApproval(RequestFrontend<?> previous) {
    declarations.inherit(previous.declarations);
  }

  /** Returns a request that is signed by this node. */
  public Request prepare(Transaction transaction) {
    Optional<String> tooLarge = objectionToSize(transaction);
    if (tooLarge.isPresent()) {
      throw new RequestException(Reason.INVALID, false, tooLarge.get());
    }
    Instant expiry = Instant.ofEpochMilli(node.nextExpiry() + RETRY_MILLIS);
    return Request.sign(node.genesis(), node.signer(), scheduler.nonce(), expiry, transaction);
  }

  /** Executes a transaction as part of a new request. */
  public CompletableFuture<Applied<R>> execute(Transaction transaction) {
    return admit(transaction, false, call -> enqueue(calls, call));
  }

  /** Executes a request unless it has run before. */
  public CompletableFuture<Applied<R>> execute(Request signed) {
    SignedRequest request = RequestEnvelopes.of(signed);
    if (request.isPrematureAt(node.now())) {
      String why = "the request expires at %s, but may expire at most 1 hour from now";
      return failed(Reason.INVALID, true, why.formatted(signed.expiry()));
    }
    return admit(
        signed.transaction(),
        true,
        call -> enqueue(requests, new RequestSubmitter.Signed<>(call, request)));
  }

  public UntrustedQueryExecutor<R> questions() {
    return questions;
  }

  public ConsistentReads reads() {
    return reads;
  }

  /**
   * Submits a barrier (a request without calls), signed after this call, and returns a future that
   * completes once the barrier has been applied.
   */
  synchronized CompletableFuture<?> barrier() {
    Optional<String> unavailable = unavailable();
    if (unavailable.isPresent()) {
      return failed(Reason.UNAVAILABLE, false, unavailable.get());
    }
    PendingCall<R> read = new PendingCall<>(Transaction.of(Bytes.EMPTY), new CallerFuture<>());
    enqueue(barriers, read);
    return read.answer();
  }

  private synchronized CompletableFuture<Applied<R>> admit(
      Transaction transaction, boolean isShared, Consumer<PendingCall<R>> next) {
    PendingCall<R> call = new PendingCall<>(transaction, new CallerFuture<>());
    Optional<String> unavailable = unavailable().or(obstacleToCalls);
    if (unavailable.isPresent()) {
      return failed(Reason.UNAVAILABLE, isShared, unavailable.get());
    }
    Optional<String> tooLarge = objectionToSize(transaction);
    if (tooLarge.isPresent()) {
      return failed(Reason.INVALID, isShared, tooLarge.get());
    }
    if (!(isShared ? uncheckedRequests : uncheckedCalls).tryAcquire(call.length())) {
      return CompletableFuture.failedFuture(PendingCallLimiter.busy(isShared));
    }
    next.accept(call);
    return call.answer();
  }

  private Optional<String> objectionToSize(Transaction transaction) {
    int limit = node.maxCallBytes() - Integer.BYTES;
    int length = transaction.bytes().length();
    return length > limit
        ? Optional.of("a transaction may have at most " + limit + " bytes, not " + length)
        : Optional.empty();
  }

  /**
   * Runs an action, or reports why the node is unavailable. Tasks that the action schedules precede
   * the one with which {@link #stop} fails everything that is pending.
   */
  synchronized void runIfAvailable(Runnable action, Consumer<String> otherwise) {
    unavailable().ifPresentOrElse(otherwise, action);
  }

  private synchronized Optional<String> unavailable() {
    return stopped != null ? Optional.of(stopped) : node.application().doubt().or(obstacle);
  }

  /** Returns why no call can be admitted, if the state machine's checks hang. */
  public Optional<String> stall() {
    return tracker.stall();
  }

  /** Refuses new calls and reads whenever the supplier returns a reason. */
  public synchronized void refuseWhile(Supplier<Optional<String>> reason) {
    obstacle = reason;
  }

  /**
   * Refuses new calls whenever the supplier returns a reason. Reads and the members' declarations
   * go on.
   */
  public synchronized void refuseCallsWhile(Supplier<Optional<String>> reason) {
    obstacleToCalls = reason;
  }

  private <T> void enqueue(List<T> queue, T call) {
    queue.add(call);
    if (!isFlushing) {
      isFlushing = true;
      scheduler.execute(this::flush);
    }
  }

  private void flush() {
    List<PendingCall<R>> writes;
    List<PendingCall<R>> waiting;
    List<RequestSubmitter.Signed<R>> signed;
    synchronized (this) {
      writes = drain(calls);
      waiting = drain(barriers);
      signed = drain(requests);
      isFlushing = !writes.isEmpty() || !waiting.isEmpty() || !signed.isEmpty();
      if (isFlushing) {
        scheduler.schedule(lingerMillis(), this::flush);
      }
    }
    for (int from = 0, until; from < writes.size(); from = until) {
      until = endOfBatch(writes, from);
      List<PendingCall<R>> batch = List.copyOf(writes.subList(from, until));
      tracker.send(batch, () -> batch.forEach(call -> uncheckedCalls.release(call.length())));
    }
    tracker.follow(signed, call -> uncheckedRequests.release(call.length()));
    if (!waiting.isEmpty()) {
      tracker.sendBarrier(waiting);
    }
  }

  private long lingerMillis() {
    long share = TimeUnit.NANOSECONDS.toMillis(tracker.backlogNanos() / WAIT_PER_LINGER);
    return tracker.isOverloaded()
        ? OVERLOAD_LINGER_MILLIS
        : Math.clamp(share, LINGER_MILLIS, MAX_LINGER_MILLIS);
  }

  private int endOfBatch(List<PendingCall<R>> all, int from) {
    int max =
        Math.min(SignedRequest.MAX_CALLS, node.application().currentLimits().maxTransactions());
    int free = Math.min(BATCH_BYTES, node.maxCallBytes()) - all.get(from).length();
    int until = from + 1;
    while (until < Math.min(all.size(), from + max) && all.get(until).length() <= free) {
      free -= all.get(until++).length();
    }
    return until;
  }

  private static <T> List<T> drain(List<T> queue) {
    List<T> all = List.copyOf(queue);
    queue.clear();
    return all;
  }

  private void tick() {
    node.application().outdated().ifPresent(_ -> stop());
    synchronized (this) {
      if (stopped != null) {
        return;
      }
    }
    scheduler.schedule(tracker.isOverloaded() ? OVERLOAD_TICK_MILLIS : TICK_MILLIS, this::tick);
    tracker.tick();
    reads.tick();
    questions.reads().tick();
    declarations.renew();
  }

  /** Fails everything that is pending or comes later. */
  public synchronized void stop() {
    if (stopped == null) {
      String why =
          "the node has stopped" + failure().map(each -> ": " + each.getMessage()).orElse("");
      stopped = why;
      calls.addAll(drain(barriers));
      List<PendingCall<R>> unsent = drain(calls);
      List<PendingCall<R>> signed =
          drain(requests).stream().map(RequestSubmitter.Signed::call).toList();
      scheduler.execute(() -> {
        tracker.fail(unsent, new RequestException(Reason.UNAVAILABLE, false, why));
        tracker.fail(signed, new RequestException(Reason.UNAVAILABLE, true, why));
        tracker.onStopped(why);
        reads.onStopped(why);
        questions.reads().onStopped(why);
      });
    }
  }

  /**
   * Returns the failure that stopped the engine or the execution of blocks; empty if the node is
   * running or was closed normally.
   */
  public Optional<Throwable> failure() {
    // Ask the engine instead of keeping a copy of the cause: another listener, such as the node's
    // own termination, may be notified before this class.
    return Optional.ofNullable(node.engine().termination().toCompletableFuture().getNow(null))
        .flatMap(Termination::cause)
        .or(node.application()::outdated);
  }

  private static <T> CompletableFuture<T> failed(Reason reason, boolean inDoubt, String message) {
    return CompletableFuture.failedFuture(new RequestException(reason, inDoubt, message));
  }

  @Override
  public BlockHeight decidedHeight() {
    return node.engine().status().decidedHeight();
  }

  @Override
  public long nowMillis() {
    return node.now();
  }

  @Override
  public void onApplied(Block block, List<ExecutedRequest<R>> executed) {
    onProgress(() -> tracker.onApplied(block, executed));
  }

  @Override
  public void onRestored(Block block) {
    onProgress(() -> tracker.onRestored(block));
  }

  private void onProgress(Runnable report) {
    scheduler.execute(() -> {
      report.run();
      reads.onProgress();
      questions.reads().onProgress();
      declarations.renew();
    });
  }
}
