package io.hotshot4j.rollup;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.ethereum.internal.http.Http;
import io.hotshot4j.state.request.RequestException;
import io.hotshot4j.state.request.RequestException.Reason;
import io.hotshot4j.support.internal.json.Json;
import io.hotshot4j.support.internal.time.Backoff;
import io.hotshot4j.support.internal.time.Scheduler;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends a client's requests to a rollup's nodes with failover, starting with the node that last
 * answered promptly. Thread-safe.
 */
final class NodeRotation implements AutoCloseable {
  static final int MAX_RESPONSE_BYTES = 16 << 20;

  private static final Logger LOG = LoggerFactory.getLogger(RollupClient.class);

  /**
   * How long after the client has switched away from a node it will not choose that node to replace
   * a slow one. On a slow network all nodes are slow, and the client would keep switching.
   */
  private static final Duration AVOIDANCE = Duration.ofMinutes(1);

  final List<URI> urls;
  final Scheduler time;

  /** The bearer token for each node that requires one. */
  final Map<URI, String> tokens = new ConcurrentHashMap<>();

  private final Duration perAttempt;
  private final Duration total;
  private final Http http = new Http("rollup-client", MAX_RESPONSE_BYTES);
  private final Map<URI, Long> leftAt = new ConcurrentHashMap<>();
  private final AtomicInteger compared = new AtomicInteger();
  private volatile int preferred;
  private volatile boolean isClosed;

  /** An operation to try at one node. If it throws, the next node can be tried. */
  interface Attempt<T> {
    T at(URI node) throws IOException, DecodeException;
  }

  /** Signals that a node's answer is valid, but that more nodes must give it. */
  static final class Unconfirmed extends IOException {
    private static final long serialVersionUID = 1L;

    Unconfirmed(String message) {
      super(message);
    }
  }

  /** A node's error response. */
  static final class Refusal extends IOException {
    private static final long serialVersionUID = 1L;

    final Reason reason;

    /** Whether the node says that the request never takes effect. */
    final boolean isFinal;

    Refusal(Json error) throws IOException {
      super(Json.excerpt(error.field("message").text()));
      reason =
          switch (error.field("code").text()) {
            case "refused" -> Reason.REFUSED;
            case "threw" -> Reason.THREW;
            case "expired" -> Reason.EXPIRED;
            case "not_admitted" -> Reason.NOT_ADMITTED;
            case "not_retained", "pruned", "no_receipts" -> Reason.NOT_RETAINED;
            case "invalid",
                "invalid_parameter",
                "malformed_request",
                "too_large",
                "unknown_table",
                "unknown_query",
                "no_simulations" ->
                Reason.INVALID;
            default -> Reason.UNAVAILABLE;
          };
      isFinal =
          Objects.equals(error.field("in_doubt").plain(), false)
              && Set.of(Reason.REFUSED, Reason.THREW, Reason.EXPIRED).contains(reason);
    }
  }

  NodeRotation(List<URI> urls, Duration perAttempt, Duration total, Scheduler time) {
    this.urls = urls;
    this.perAttempt = perAttempt;
    this.total = total;
    this.time = time;
  }

  /**
   * Tries an operation at one node after another, and returns the first success. It gives up after
   * a pass over all nodes in which the time ran out, or all failed and half refused for a lasting
   * reason. It switches away from a node that succeeds slowly, because otherwise that node could
   * delay every call until just before the timeout.
   */
  <T> T first(boolean isRequest, Attempt<T> attempt) throws InterruptedException {
    return first(isRequest, perAttempt.dividedBy(3), attempt);
  }

  /** Like {@link #first}, for an attempt that may take any time. */
  <T> T firstStream(Attempt<T> attempt) throws InterruptedException {
    return first(false, ChronoUnit.FOREVER.getDuration(), attempt);
  }

  private <T> T first(boolean isRequest, Duration slow, Attempt<T> attempt)
      throws InterruptedException {
    long began = time.nanoTime();
    Backoff pauses = new Backoff(100, 2_000);
    while (true) {
      List<String> problems = new ArrayList<>();
      List<Reason> lasting = new ArrayList<>();
      Map<URI, String> faults = new LinkedHashMap<>();
      for (int i : round()) {
        requireActive();
        URI node = urls.get(i);
        try {
          long askedAt = time.nanoTime();
          T result = attempt.at(node);
          Duration taken = Duration.ofNanos(time.nanoTime() - askedAt);
          faults.forEach(this::leave);
          preferred = i;
          if (taken.compareTo(slow) > 0) {
            leaveSlow(i, taken);
          }
          return result;
        } catch (IOException | DecodeException e) {
          problems.add(Http.origin(node) + ": " + e.getMessage());
          if (!(e instanceof Unconfirmed)) {
            faults.put(node, String.valueOf(e.getMessage()));
          }
          if (e instanceof Refusal refusal && refusal.reason != Reason.UNAVAILABLE) {
            lasting.add(refusal.reason);
          }
        }
      }
      requireActive();
      // Give up early only if all nodes failed: one that lags may refuse what another has already
      // applied.
      boolean isRefused = faults.size() == urls.size() && 2 * lasting.size() >= urls.size();
      if (isRefused || Duration.ofNanos(time.nanoTime() - began).compareTo(total) >= 0) {
        throw new RequestException(
            isRefused ? lasting.getFirst() : Reason.UNAVAILABLE,
            isRequest,
            String.join("; ", problems));
      }
      time.sleep(Duration.ofMillis(pauses.nextWithJitter(time.random())));
    }
  }

  /**
   * Returns the indices of all nodes in the order to try them: the preferred one first, and the one
   * that the client most recently switched away from last.
   */
  private List<Integer> round() {
    int first = preferred;
    Map<URI, Long> left = Map.copyOf(leftAt);
    return IntStream.range(first, first + urls.size())
        .mapToObj(i -> i % urls.size())
        .sorted(
            Comparator.comparingLong(
                i -> i == first ? Long.MIN_VALUE : left.getOrDefault(urls.get(i), Long.MIN_VALUE)))
        .toList();
  }

  private void leaveSlow(int index, Duration taken) {
    for (int i = index + 1; i < index + urls.size(); i++) {
      Long left = leftAt.get(urls.get(i % urls.size()));
      if (left == null || time.nanoTime() - left >= AVOIDANCE.toNanos()) {
        preferred = i % urls.size();
        leave(urls.get(index % urls.size()), "it took " + taken.toMillis() + " ms to respond");
        return;
      }
    }
  }

  private void leave(URI node, String reason) {
    leftAt.put(node, time.nanoTime());
    LOG.warn(
        "switching away from node {}: {}. If this happens to every node in turn, check"
            + " whether the network has halted",
        Http.origin(node),
        reason);
  }

  /**
   * Tries an operation once at a node other than the preferred one, a different node each time.
   * Empty if it fails, or if there is only one node.
   */
  <T> Optional<T> other(Attempt<T> attempt) throws InterruptedException {
    if (urls.size() == 1) {
      return Optional.empty();
    }
    int distance = 1 + Math.floorMod(compared.getAndIncrement(), urls.size() - 1);
    try {
      return Optional.of(attempt.at(urls.get((preferred + distance) % urls.size())));
    } catch (IOException | DecodeException _) {
      requireActive();
      return Optional.empty();
    }
  }

  void requireActive() throws InterruptedException {
    if (Thread.interrupted()) {
      throw new InterruptedException();
    }
    if (isClosed) {
      throw new RequestException(Reason.UNAVAILABLE, true, "the client is closed");
    }
  }

  boolean isActive() {
    return !isClosed && !Thread.currentThread().isInterrupted();
  }

  Json get(URI node, String path) throws IOException {
    return send(Http.request(node, path));
  }

  Json post(URI node, String path, Bytes body) throws IOException {
    HttpRequest.Builder request =
        Http.request(node, path).header("Content-Type", "application/octet-stream");
    Optional.ofNullable(tokens.get(node))
        .ifPresent(token -> request.header("Authorization", "Bearer " + token));
    return send(request.POST(HttpRequest.BodyPublishers.ofByteArray(body.toByteArray())));
  }

  private Json send(HttpRequest.Builder request) throws IOException {
    Http.Response response = http.send(request, perAttempt);
    Json json = parse(response.status(), response.body());
    if (response.status() != Http.OK) {
      throw new Refusal(json);
    }
    return json;
  }

  static Json parse(int status, byte[] body) throws IOException {
    return Json.parse("the response with HTTP status " + status, body);
  }

  /** Parses a height or an index. */
  static long number(String text) throws IOException {
    if (!text.matches("[0-9]{1,18}")) {
      throw new IOException("expected 1 to 18 digits, not " + Json.excerpt(text));
    }
    return Long.parseLong(text);
  }

  @Override
  public void close() {
    isClosed = true;
    http.close();
  }
}
