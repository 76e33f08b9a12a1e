package io.hotshot4j.runtime.internal.health;

import io.hotshot4j.runtime.internal.lane.AbandonedThreadError;
import io.hotshot4j.runtime.internal.lane.Scheduling;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the calls that the application has not finished. A call is timed from when {@link
 * #overdue} first sees it, so the quick ones never read the clock.
 *
 * <p>The node goes on without the result of a block build or validation that never completes. An
 * incomplete stage is therefore dropped once a later call of the same method has finished. Any
 * thread.
 */
public final class CallbackTracker {
  private static final long UNSEEN = -1;
  private static final Set<String> IN_A_VIEW = Set.of("build", "validate", "validateHeader");

  private final Scheduling scheduling;
  private final boolean awaitsSnapshots;
  private volatile boolean closed;

  // Guarded by this.
  private final List<Call> running = new ArrayList<>();
  private final Map<String, Incomplete> incomplete = new HashMap<>();
  private final Map<String, Long> tookNanos = new HashMap<>();
  private long calls;

  /** One call. Its fields are guarded by the {@link CallbackTracker}. */
  static final class Call {
    private final String method;
    private final long number;
    private final Thread thread = Thread.currentThread();
    private long sinceNanos = UNSEEN;

    private Call(String method, long number) {
      this.method = method;
      this.number = number;
    }
  }

  /** The first and the last call of one method whose stages are awaited. */
  private record Incomplete(Call oldest, Call latest) {}

  /**
   * A call that has taken too long.
   *
   * @param thread the thread that it blocks; empty if it has returned an incomplete stage
   */
  record Overdue(String method, long nanos, Optional<Thread> thread) {
    String describe() {
      long seconds = nanos / 1_000_000_000L;
      return thread
          .map(blocked ->
              ("the application's %s has not returned for %d s%s; see the stack of thread %s in"
                      + " the log, and remove what blocks it or restart the node")
                  .formatted(method, seconds, work(), blocked.getName()))
          .orElseGet(() ->
              ("the application's %s has not completed for %d s%s; check what it waits for,"
                      + " such as the disk, a database or an execution client, or restart the node")
                  .formatted(method, seconds, work()));
    }

    private String work() {
      return switch (method) {
        case "build" -> " while building a block";
        case "validate", "validateHeader", "validateForVote" -> " while validating a block";
        case "onDecide", "onDecideHeader", "onPayload" -> " while applying a decided block";
        case "onStart", "stateCommitmentAtStart" -> " while loading the stored state";
        default -> "";
      };
    }

    /** Returns the thread's stack as further lines for the log. */
    String stack() {
      return thread.stream()
          .flatMap(blocked -> Stream.of(blocked.getStackTrace()))
          .map(frame -> System.lineSeparator() + "\tat " + frame)
          .collect(Collectors.joining());
    }
  }

  /**
   * Creates the tracker of one node.
   *
   * @param awaitsSnapshots whether the next block waits for the stage of a snapshot
   */
  public CallbackTracker(Scheduling scheduling, boolean awaitsSnapshots) {
    this.awaitsSnapshots = awaitsSnapshots;
    this.scheduling = scheduling;
  }

  /**
   * Closes the tracker. From now on, a node thread that enters or leaves the application throws
   * {@code AbandonedThreadError}, which ends it.
   */
  public void close() {
    closed = true;
  }

  private void requireOpen() {
    if (closed && scheduling.isOwnThread() || scheduling.isAbandoned()) {
      throw new AbandonedThreadError();
    }
  }

  Call begin(String method) {
    requireOpen();
    synchronized (this) {
      Call call = new Call(method, calls++);
      running.add(call);
      return call;
    }
  }

  /** The call has made progress, and its timer restarts. */
  synchronized void renew(Call call) {
    call.sinceNanos = UNSEEN;
  }

  /**
   * Records that a call has thrown or returned. If it returned an incomplete stage, tracking
   * continues until that stage completes.
   */
  void end(Call call, @Nullable CompletionStage<?> stage) {
    // Convert only a CompletableFuture, because other stages may refuse toCompletableFuture().
    boolean isAwaited =
        stage != null
            && (awaitsSnapshots || !call.method.equals("snapshot"))
            && !(stage instanceof CompletableFuture && stage.toCompletableFuture().isDone());
    synchronized (this) {
      running.remove(call);
      if (isAwaited) {
        incomplete.merge(
            call.method, new Incomplete(call, call), (old, _) -> new Incomplete(old.oldest, call));
      } else {
        finish(call);
      }
    }
    if (stage != null && isAwaited) {
      stage.whenComplete((_, _) -> finish(call));
    }
    requireOpen();
  }

  private synchronized void finish(Call call) {
    Incomplete awaited = incomplete.get(call.method);
    if (awaited != null && call.number >= awaited.latest.number) {
      incomplete.remove(call.method);
    } else if (awaited != null && call.number >= awaited.oldest.number) {
      incomplete.put(call.method, new Incomplete(awaited.latest, awaited.latest));
    }
    if (call.sinceNanos != UNSEEN && IN_A_VIEW.contains(call.method)) {
      tookNanos.put(call.method, scheduling.nanoTime() - call.sinceNanos);
    } else {
      tookNanos.remove(call.method);
    }
  }

  /** Returns roughly how long the last build and the last validation took together. */
  synchronized long viewNanos() {
    return tookNanos.values().stream().mapToLong(Long::longValue).sum();
  }

  /** Returns the calls that have taken this long: blocked threads first, and the oldest first. */
  synchronized List<Overdue> overdue(long limitNanos) {
    long now = scheduling.nanoTime();
    List<Overdue> found = new ArrayList<>();
    for (Call call : running) {
      found.add(new Overdue(call.method, age(call, now), Optional.of(call.thread)));
    }
    for (Incomplete each : incomplete.values()) {
      found.add(new Overdue(each.oldest.method, age(each.oldest, now), Optional.empty()));
    }
    found.removeIf(each -> each.nanos < limitNanos);
    found.sort(
        Comparator.comparing((Overdue each) -> each.thread.isEmpty())
            .thenComparingLong(each -> -each.nanos));
    return found;
  }

  private static long age(Call call, long now) {
    if (call.sinceNanos == UNSEEN) {
      call.sinceNanos = now;
    }
    return now - call.sinceNanos;
  }
}
