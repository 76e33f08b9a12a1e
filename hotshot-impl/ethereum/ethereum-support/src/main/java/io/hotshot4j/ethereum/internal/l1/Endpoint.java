package io.hotshot4j.ethereum.internal.l1;

import io.hotshot4j.ethereum.internal.http.Rpc;
import io.hotshot4j.ethereum.internal.http.RpcException;
import io.hotshot4j.support.internal.json.Json;
import io.hotshot4j.support.internal.text.FailureText;
import io.hotshot4j.support.internal.time.Backoff;
import io.hotshot4j.support.internal.time.Scheduler;
import java.net.URI;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * A client for one JSON-RPC provider that retries failed requests. If the provider is rate-limited
 * or sends {@code Retry-After}, all threads pause. Thread-safe.
 */
final class Endpoint {
  private static final long FIRST_PAUSE_MILLIS = 50;
  private static final long LONGEST_PAUSE_MILLIS = 1000;
  private static final Duration LONGEST_RETRY_AFTER = Duration.ofMinutes(2);

  /**
   * The longest pause demanded by a provider that a caller waits out if it has no other provider to
   * try. It is long enough for per-minute rate limits.
   */
  private static final Duration LONGEST_WAIT = Duration.ofSeconds(90);

  private record Pause(long untilNanos, RpcException cause) {}

  private final Rpc rpc;
  private final Scheduler time;
  private volatile @Nullable Pause pause;

  Endpoint(Rpc rpc, Scheduler time) {
    this.rpc = rpc;
    this.time = time;
  }

  URI server() {
    return rpc.server();
  }

  /** Returns a new exponential backoff for the delays between retries, for {@link #backOff}. */
  static Backoff pauses() {
    return new Backoff(FIRST_PAUSE_MILLIS, LONGEST_PAUSE_MILLIS);
  }

  /**
   * Calls a JSON-RPC method, and retries for up to {@code retryTime}, as often as the {@link
   * RpcFailureKind} of the failure allows.
   */
  Json call(Duration retryTime, String method, @Nullable Object... parameters) throws RpcException {
    long began = time.nanoTime();
    long deadline = began + retryTime.toNanos();
    boolean isBrief = retryTime.equals(L1Client.BRIEF_RETRIES);
    Backoff pauses = pauses();
    Map<RpcFailureKind, Integer> failures = new TreeMap<>();
    try {
      while (true) {
        awaitTurn(isBrief ? deadline : began + LONGEST_WAIT.toNanos());
        try {
          return rpc.call(method, parameters);
        } catch (RpcException e) {
          RpcFailureKind failure = RpcFailureKind.of(method, e);
          int count = failures.merge(failure, 1, Integer::sum);
          // A provider's server that is one block behind lacks that block for a whole slot.
          boolean repeats =
              count < failure.attempts
                  || (failure == RpcFailureKind.LAGGING
                      && time.nanoTime() - began < ProviderLagGuard.SLOT.toNanos());
          Duration asked = retryAfter(e.retryAfter());
          if (failure == RpcFailureKind.RATE_LIMITED
              || (failure != RpcFailureKind.ANSWER && !asked.isZero())) {
            long own = TimeUnit.MILLISECONDS.toNanos(pauses.next());
            extend(new Pause(time.nanoTime() + Math.max(asked.toNanos(), own), e));
          } else if (repeats) {
            backOff(pauses);
          }
          if (!repeats || time.nanoTime() - deadline >= 0) {
            throw e;
          }
        }
      }
    } catch (RpcException e) {
      throw e.withArrival(failures.keySet().stream().anyMatch(RpcFailureKind::mayHaveArrived));
    }
  }

  private synchronized void extend(Pause next) {
    Pause old = pause;
    if (old == null || next.untilNanos() - old.untilNanos() > 0) {
      pause = next;
    }
  }

  private void awaitTurn(long deadline) throws RpcException {
    for (Pause now = pause; now != null && now.untilNanos() - time.nanoTime() > 0; now = pause) {
      if (now.untilNanos() - deadline > 0) {
        throw now.cause().withMessage(FailureText.text(now.cause()));
      }
      sleep(
          Duration.ofNanos(now.untilNanos() - time.nanoTime())
              .plusMillis(time.random().nextLong(1, FIRST_PAUSE_MILLIS)));
    }
  }

  /** Parses a Retry-After header (seconds or a date) into a capped pause; zero if it is invalid. */
  private Duration retryAfter(String header) {
    try {
      double millis =
          header.matches("\\d+(\\.\\d+)?")
              ? 1000 * Double.parseDouble(header)
              : 1000.0
                      * ZonedDateTime.parse(header, DateTimeFormatter.RFC_1123_DATE_TIME)
                          .toEpochSecond()
                  - time.currentTimeMillis();
      return Duration.ofMillis(Math.clamp((long) millis, 0, LONGEST_RETRY_AFTER.toMillis()));
    } catch (DateTimeException _) {
      return Duration.ZERO;
    }
  }

  void backOff(Backoff pauses) throws RpcException {
    sleep(Duration.ofMillis(pauses.nextWithJitter(time.random())));
  }

  private void sleep(Duration length) throws RpcException {
    try {
      time.sleep(length);
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      throw new RpcException("interrupted while waiting for " + server());
    }
  }
}
