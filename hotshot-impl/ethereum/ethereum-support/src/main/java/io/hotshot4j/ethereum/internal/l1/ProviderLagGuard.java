package io.hotshot4j.ethereum.internal.l1;

import io.hotshot4j.ethereum.internal.http.RpcException;
import io.hotshot4j.support.internal.json.Json;
import io.hotshot4j.support.internal.json.JsonException;
import io.hotshot4j.support.internal.text.FailureText;
import io.hotshot4j.support.internal.time.Backoff;
import io.hotshot4j.support.internal.time.Scheduler;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * Keeps reads from going back in time when an L1 provider balances requests over servers that lag
 * behind each other, by tracking the highest block that the client has seen. An answer that lacks a
 * block already seen is requested again. If that does not help, the request fails, unless the
 * provider shows that L1 has been reorganized or that the earlier answer was false. Thread-safe.
 */
final class ProviderLagGuard {
  private static final String BLOCK = "eth_getBlockByNumber";
  private static final String HEAD = "eth_blockNumber";

  /**
   * How long after a receipt some of a provider's servers may still lack its block. All are assumed
   * to have it after this time, or after {@code LAG_BLOCKS} more blocks.
   */
  private static final Duration LAG = Duration.ofMinutes(1);

  private static final int LAG_BLOCKS = 4;

  /**
   * The most blocks by which a provider's head may trail the highest head seen and still count as
   * lagging, if it gives no block timestamp: two weeks of Ethereum. A larger gap means that the
   * head seen earlier was false.
   */
  private static final int PLAUSIBLE_LAG_BLOCKS = 100_000;

  /** How long a server that is one block behind may lack a new block. */
  static final Duration SLOT = Duration.ofSeconds(15);

  /**
   * The number of attempts to read a contract that appears to have no code. They take under a
   * second in total, because such an address is more often wrong than newly deployed.
   */
  private static final int ATTEMPTS_FOR_CODE = 5;

  private record Receipt(long block, long nanos) {}

  /** The highest L1 block number seen so far, and the local time at which it was first seen. */
  private record Head(long number, long seconds) {}

  private final Scheduler time;
  private final AtomicReference<Head> head = new AtomicReference<>(new Head(0, 0));
  private volatile @Nullable Receipt newest;
  private volatile boolean isMonotonic;

  ProviderLagGuard(Scheduler time) {
    this.time = time;
  }

  void makeMonotonic() {
    isMonotonic = true;
  }

  Json call(Endpoint provider, Duration retryTime, String method, @Nullable Object... given)
      throws RpcException {
    try {
      if (method.equals(HEAD)) {
        return Json.parse("the response", Json.write(Json.quantity(head(provider, retryTime))));
      }
      List<@Nullable Object> parameters = new ArrayList<>(Arrays.asList(given));
      int latest = parameters.indexOf("latest");
      boolean isAtHead =
          latest >= 0 && ((isMonotonic && method.equals("eth_call")) || followsReceipt());
      if (isAtHead) {
        parameters.set(latest, Json.quantity(head(provider, retryTime)));
      }
      int attempts = attemptsIfEmpty(method, parameters, latest >= 0);
      Backoff pauses = Endpoint.pauses();
      Json answer;
      try {
        answer = provider.call(retryTime, method, parameters.toArray());
      } catch (RpcException e) {
        if (!isAtHead
            || retryTime.equals(L1Client.BRIEF_RETRIES)
            || RpcFailureKind.of(method, e) != RpcFailureKind.LAGGING) {
          throw e;
        }
        // The head was false, or has been reorganized away.
        parameters.set(latest, Json.quantity(head(provider, retryTime)));
        answer = provider.call(retryTime, method, parameters.toArray());
      }
      // A server that is one block behind lacks the head for a whole slot. It reports that with an
      // error for most methods, which Endpoint retries as long, but with null for this one.
      boolean awaitsHead =
          isAtHead && method.equals(BLOCK) && !retryTime.equals(L1Client.BRIEF_RETRIES);
      long deadline = time.nanoTime() + SLOT.toNanos();
      while ((answer.isNull() || "0x".equals(answer.plain()))
          && (--attempts > 0 || (awaitsHead && time.nanoTime() - deadline < 0))) {
        provider.backOff(pauses);
        // A missing contract may be newer than the head that this client knows.
        answer = provider.call(retryTime, method, answer.isNull() ? parameters.toArray() : given);
      }
      if (method.equals("eth_getTransactionReceipt")
          && answer.isObject()
          && answer.field("blockNumber").isText()) {
        long block = answer.field("blockNumber").counter();
        newest = new Receipt(raise(block), time.nanoTime());
      }
      return answer;
    } catch (RpcException e) {
      throw e;
    } catch (IOException e) {
      throw Contract.malformed(provider.server(), method, FailureText.text(e));
    }
  }

  private int attemptsIfEmpty(String method, List<@Nullable Object> parameters, boolean atLatest) {
    Object first = parameters.isEmpty() ? "" : parameters.getFirst();
    if (method.equals(BLOCK) && first instanceof String tag && tag.matches("0x[0-9a-f]{1,15}")) {
      return Long.decode(tag) <= highest().number() ? RpcFailureKind.LAGGING.attempts : 1;
    }
    boolean isGetter =
        method.equals("eth_call") && first instanceof Map<?, ?> call && !call.containsKey("from");
    return atLatest && (isGetter || method.equals("eth_getCode")) ? ATTEMPTS_FOR_CODE : 1;
  }

  private boolean followsReceipt() {
    Receipt receipt = newest;
    return receipt != null
        && time.nanoTime() - receipt.nanos() < LAG.toNanos()
        && highest().number() - receipt.block() < LAG_BLOCKS;
  }

  private long head(Endpoint provider, Duration retryTime) throws JsonException {
    Head known = highest();
    long seen = known.number();
    long deadline = time.nanoTime() + SLOT.toNanos();
    long reported = provider.call(retryTime, HEAD).counter();
    Backoff pauses = Endpoint.pauses();
    while (reported < seen && block(provider, retryTime, Json.quantity(seen)).isEmpty()) {
      if (retryTime.equals(L1Client.BRIEF_RETRIES)) { // Another provider may have the block.
        throw behind(provider, reported, seen);
      }
      if (time.nanoTime() - deadline >= 0) {
        reported = headUnlessBehind(provider, retryTime, reported, known);
        head.compareAndSet(known, new Head(reported, seconds()));
        break;
      }
      provider.backOff(pauses);
    }
    return raise(reported);
  }

  /**
   * Returns the provider's head, or throws if it is merely lagging. A head below the one seen
   * earlier is accepted in two cases: it was mined later, which means a reorganization; or L1
   * cannot have reached the earlier one even at a block per second, which means that answer was
   * false.
   */
  private long headUnlessBehind(Endpoint provider, Duration retryTime, long before, Head seen)
      throws JsonException {
    Optional<Json> block = block(provider, retryTime, "latest");
    if (block.isEmpty()) {
      if (seen.number() - before <= PLAUSIBLE_LAG_BLOCKS) {
        throw behind(provider, before, seen.number());
      }
      return before;
    }
    long now = block.get().field("number").counter();
    long made = block.get().field("timestamp").counter();
    long missing = seen.number() - now;
    if (missing > 0 && made <= seen.seconds() && missing <= seconds() - made) {
      throw behind(provider, now, seen.number());
    }
    return now;
  }

  private static RpcException behind(Endpoint provider, long reported, long seen) {
    return new RpcException(
        "%s is at block %d, but L1 has reached %d".formatted(provider.server(), reported, seen),
        RpcException.Kind.BEHIND);
  }

  private long raise(long block) {
    Head next = new Head(block, seconds());
    return head.updateAndGet(old -> block > old.number() ? next : old).number();
  }

  private Head highest() {
    return Objects.requireNonNull(head.get());
  }

  private long seconds() {
    return time.currentTimeMillis() / 1000;
  }

  private Optional<Json> block(Endpoint provider, Duration retryTime, String tag)
      throws RpcException {
    try {
      // Request a number through this guard, which retries it. "latest" bypasses the guard, which
      // would replace it with the head that the provider lacks.
      Json block =
          tag.equals("latest")
              ? provider.call(retryTime, BLOCK, tag, false)
              : call(provider, retryTime, BLOCK, tag, false);
      return Optional.of(block).filter(it -> !it.isNull());
    } catch (RpcException e) {
      // Providers refuse a future block with all kinds of errors.
      if (!Set.of(RpcFailureKind.LAGGING, RpcFailureKind.DECLINED, RpcFailureKind.BROKEN)
          .contains(RpcFailureKind.of(BLOCK, e))) {
        throw e;
      }
      return Optional.empty();
    }
  }
}
