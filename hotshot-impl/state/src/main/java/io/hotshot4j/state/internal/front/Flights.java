package io.hotshot4j.state.internal.front;

import io.hotshot4j.api.NotAdmittedException;
import io.hotshot4j.api.SubmitResult;
import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.SigningDomain;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.state.internal.app.DecidedState;
import io.hotshot4j.state.internal.exec.CallResult;
import io.hotshot4j.state.internal.exec.Executed;
import io.hotshot4j.state.internal.wire.Envelope;
import io.hotshot4j.state.request.RequestException;
import io.hotshot4j.state.request.RequestException.Reason;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;

/** Signs and submits requests, and follows each until it has run or cannot run any more. */
final class Flights<R> {
  /** How long after its expiry a request waits for a block that confirms that. */
  static final long GRACE_NANOS = 10_000_000_000L;

  private final Setting<R> node;
  private final SigningDomain domain;
  private final Capacity capacity;
  private final Set<Flight<R>> open = new LinkedHashSet<>();
  private final Map<Hash, Set<Flight<R>>> byRequest = new HashMap<>();

  /** The last block that was reported here. The state itself may be further. */
  private Block seen;

  Flights(Setting<R> node, Capacity capacity) {
    this.node = node;
    this.domain = node.genesis().domain();
    this.capacity = capacity;
    this.seen = node.genesis().block();
  }

  /** Sends calls as a new request of this node, or as a barrier without transactions. */
  void send(List<Call<R>> calls, boolean isBarrier) {
    Flight<R> flight = flight(calls, node.nextExpiry());
    sign(flight, isBarrier ? List.of() : flight.transactions());
  }

  private Flight<R> flight(List<Call<R>> calls, long expiry) {
    long left = TimeUnit.MILLISECONDS.toNanos(Math.max(0, expiry - node.now()));
    return new Flight<>(
        calls, expiry, node.scheduler().nanoTime() + Math.min(left, node.lifetime().toNanos()));
  }

  private void sign(Flight<R> flight, List<Transaction> transactions) {
    open.add(flight);
    CompletableFuture.completedStage(node.scheduler().nonce())
        .thenCompose(
            nonce -> Envelope.sign(domain, node.signer(), nonce, flight.expiry, transactions))
        .whenCompleteAsync(
            (request, failure) -> {
              if (failure != null) {
                fail(
                    flight,
                    Reason.UNAVAILABLE,
                    false,
                    "cannot sign a request: " + failure.getCause());
              } else if (open.contains(flight)) {
                track(flight, request);
                submit(flight, request, false);
              }
            },
            node.scheduler()::execute);
  }

  /** Follows a request that the caller has signed, and that other nodes may have too. */
  void follow(Call<R> call, Envelope request) {
    Flight<R> flight = flight(List.of(call), request.expiry());
    open.add(flight);
    track(flight, request);
    lookUp(flight, request, Long.MAX_VALUE);
    if (flight.isUnobserved) {
      expire(flight);
    } else if (open.contains(flight)) {
      submit(flight, request, true);
    }
  }

  private void track(Flight<R> flight, Envelope request) {
    flight.request = request;
    byRequest.computeIfAbsent(request.id(), first -> new LinkedHashSet<>()).add(flight);
  }

  private void submit(Flight<R> flight, Envelope request, boolean isShared) {
    // A stopped engine and an expired request fail the stage. Both are reported in other ways.
    node.engine()
        .submit(request.encoded())
        .whenCompleteAsync(
            (result, failure) -> {
              Throwable cause =
                  failure instanceof CompletionException ? failure.getCause() : failure;
              if (cause instanceof NotAdmittedException) {
                fail(flight, Reason.UNAVAILABLE, isShared, String.valueOf(cause.getMessage()));
              } else if (result == SubmitResult.POOL_FULL) {
                fail(flight, Capacity.busy(isShared));
              } else if (result == SubmitResult.TOO_LARGE) {
                fail(flight, Reason.INVALID, isShared, "the request exceeds the pool's size limit");
              }
            },
            node.scheduler()::execute);
  }

  /** Settles a flight if the state remembers its request from a block up to this height. */
  private void lookUp(Flight<R> flight, Envelope request, long upTo) {
    try {
      DecidedState.Trace<R> trace = node.application().decided().trace(request);
      flight.isUnobserved |= trace.isExpired();
      trace
          .executed()
          .filter(executed -> executed.height().value() <= upTo)
          .ifPresent(executed -> settle(flight, executed));
    } catch (RuntimeException e) {
      // Failure policy: a backend that cannot be read fails only this caller.
      fail(flight, Reason.UNAVAILABLE, true, "cannot look up " + request + ": " + e.getMessage());
    }
  }

  void onApplied(Block block, List<Executed<R>> executed) {
    seen = block;
    for (Executed<R> each : executed) {
      for (Flight<R> flight : List.copyOf(byRequest.getOrDefault(each.request(), Set.of()))) {
        settle(flight, each);
      }
    }
  }

  void onRestored(Block block) {
    seen = block;
    for (Flight<R> flight : List.copyOf(open)) {
      if (flight.request != null) {
        lookUp(flight, flight.request, block.height().value());
      }
    }
  }

  /** Postponed calls go into a new request, since this one will not run again. */
  private void settle(Flight<R> flight, Executed<R> executed) {
    close(flight);
    List<Call<R>> calls = flight.calls;
    List<CallResult<R>> results =
        executed.results().isEmpty()
            ? Collections.nCopies(calls.size(), CallResult.<R>of(CallResult.Status.DONE))
            : executed.results();
    List<Call<R>> postponed = new ArrayList<>();
    for (int i = 0; i < calls.size(); i++) {
      if (results.get(i).status() == CallResult.Status.LATER) {
        postponed.add(calls.get(i));
      } else {
        capacity.release(calls.get(i).length());
      }
    }
    answerEach(calls, i -> calls.get(i).settle(executed.height(), results.get(i)));
    // Leaders run only one call of a batch whose blocks fail. Halving it isolates the cause.
    int half = postponed.size() == calls.size() - 1 ? postponed.size() / 2 : 0;
    for (var part :
        List.of(postponed.subList(0, half), postponed.subList(half, postponed.size()))) {
      if (!part.isEmpty()) {
        Flight<R> next = new Flight<>(List.copyOf(part), flight.expiry, flight.dueNanos);
        sign(next, next.transactions());
      }
    }
  }

  /** Fails the requests whose time is up. */
  void tick() {
    long now = node.scheduler().nanoTime();
    for (Flight<R> flight : List.copyOf(open)) {
      if (seen.header().timestampMillis() >= flight.expiry) {
        expire(flight);
      } else if (now - flight.dueNanos >= GRACE_NANOS) {
        String why = quarantined(flight).orElseGet(() -> node.engine().readiness().detail());
        String message = "the request was not decided in time: " + why;
        fail(flight, Reason.UNAVAILABLE, flight.request != null, message);
      }
    }
    if (!open.isEmpty()) {
      // A request may wait for block time, which stands still on an idle network.
      node.engine().requestBlock();
    }
  }

  private void expire(Flight<R> flight) {
    String message =
        "the request expired at %s, and %s%s"
            .formatted(
                Instant.ofEpochMilli(flight.expiry),
                flight.isUnobserved
                    ? "the state no longer tells whether it has run"
                    : "has not run",
                quarantined(flight).map(why -> ": " + why).orElse(""));
    fail(flight, Reason.EXPIRED, flight.isUnobserved, message);
  }

  private Optional<String> quarantined(Flight<R> flight) {
    return Optional.ofNullable(flight.request).flatMap(node.application()::quarantined);
  }

  void onStopped(String why) {
    for (Flight<R> flight : List.copyOf(open)) {
      fail(flight, Reason.UNAVAILABLE, flight.request != null, why);
    }
  }

  private void fail(Flight<R> flight, Reason reason, boolean inDoubt, String message) {
    boolean isBarrier = flight.request != null && flight.request.calls().isEmpty();
    fail(flight, new RequestException(reason, inDoubt && !isBarrier, message));
  }

  private void fail(Flight<R> flight, RequestException failure) {
    if (close(flight)) {
      fail(flight.calls, failure);
    }
  }

  void fail(List<Call<R>> calls, RequestException failure) {
    calls.forEach(call -> capacity.release(call.length()));
    answerEach(calls, i -> calls.get(i).settle(failure));
  }

  /** Each answer is a task of its own, because one caller's code may wait for another's answer. */
  private void answerEach(List<Call<R>> calls, IntConsumer settle) {
    IntStream.range(0, calls.size()).forEach(settle);
    Scheduler scheduler = node.scheduler();
    scheduler.callBack(() -> calls.forEach(call -> scheduler.callBack(call.answer()::deliver)));
  }

  private boolean close(Flight<R> flight) {
    if (flight.request != null) {
      byRequest.computeIfPresent(
          flight.request.id(), (id, all) -> all.remove(flight) && all.isEmpty() ? null : all);
    }
    return open.remove(flight);
  }
}
