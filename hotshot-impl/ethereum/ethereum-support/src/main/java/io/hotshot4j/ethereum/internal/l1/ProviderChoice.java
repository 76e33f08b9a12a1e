package io.hotshot4j.ethereum.internal.l1;

import io.hotshot4j.ethereum.internal.http.RpcException;
import io.hotshot4j.support.internal.json.Json;
import io.hotshot4j.support.internal.json.JsonException;
import io.hotshot4j.support.internal.text.FailureText;
import io.hotshot4j.support.internal.time.Scheduler;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides which L1 provider is asked first, and rejects providers that serve another chain. If
 * there is only one provider and no genesis names its chain, it sends no requests of its own.
 * Thread-safe.
 */
final class ProviderChoice {
  private static final Logger LOG = LoggerFactory.getLogger(ProviderChoice.class);
  private static final Duration CHECK_INTERVAL = Duration.ofMinutes(1);

  /**
   * The number of blocks by which another provider may be ahead before the client switches to it.
   */
  private static final int MAX_LAG = 4;

  /**
   * How long the finalized block may stay the same before other providers are asked. It exceeds an
   * Ethereum epoch, during which that block does not change.
   */
  private static final Duration FINALITY_STALL = Duration.ofMinutes(8);

  /** A provider's finalized block, and when it was first seen. */
  private record Finalized(long number, long sinceNanos) {}

  private final List<Endpoint> all;
  private final Scheduler time;
  private final Map<Endpoint, Long> chains = new ConcurrentHashMap<>();
  private final Map<Endpoint, Finalized> finalized = new ConcurrentHashMap<>();
  private final AtomicLong nextCheck;
  private final ThreadLocal<@Nullable Endpoint> preferred = new ThreadLocal<>();
  private volatile Endpoint current;
  private volatile long checkedHead = -1;

  /** The chain ID of the first provider that returned data for a contract call; 0 until then. */
  private final AtomicLong provenChain = new AtomicLong();

  /** The chain IDs that the geneses of the nodes that use these providers name. */
  private final List<Long> named = new CopyOnWriteArrayList<>();

  /** Why each provider that serves another chain than a genesis names was last refused. */
  private final Map<Endpoint, String> refusals = new ConcurrentHashMap<>();

  ProviderChoice(List<Endpoint> all, Scheduler time) {
    this.all = all;
    this.time = time;
    current = all.getFirst();
    nextCheck = new AtomicLong(time.nanoTime());
  }

  List<Endpoint> all() {
    return all;
  }

  Endpoint first() {
    Endpoint own = preferred.get();
    return own == null ? current : own;
  }

  /**
   * Returns all providers in the order to try them: the calling thread's preferred one, the current
   * one, then the rest. Once a minute, first replaces a current provider that lags.
   */
  List<Endpoint> inOrder() {
    long due = nextCheck.get();
    long now = time.nanoTime();
    if (all.size() > 1
        && now - due >= 0
        && nextCheck.compareAndSet(due, now + CHECK_INTERVAL.toNanos())) {
      leaveIfBehind();
      leaveIfFinalityStalls();
    }
    return Stream.concat(Stream.of(first()), fromCurrent().stream()).distinct().toList();
  }

  private List<Endpoint> fromCurrent() {
    List<Endpoint> order = new ArrayList<>(all);
    Collections.rotate(order, -all.indexOf(current));
    return order;
  }

  void use(Endpoint provider, String reason) {
    if (!provider.equals(current)) {
      current = provider;
      LOG.info("using the L1 provider {}: {}", provider.server(), reason);
    }
  }

  void prefer(int index) {
    preferred.set(all.get(index));
  }

  void endPreference() {
    preferred.remove();
  }

  /** Records the finalized block that a provider has reported. */
  void foundFinalized(Endpoint provider, long number) {
    finalized.merge(
        provider,
        new Finalized(number, time.nanoTime()),
        (old, next) -> number > old.number() ? next : new Finalized(number, old.sinceNanos()));
  }

  /**
   * Records that a provider has answered a contract call. The first such provider's chain ID
   * becomes the one that all must have.
   */
  void foundContract(Endpoint provider) {
    provenChain.compareAndSet(0, chains.getOrDefault(provider, 0L));
  }

  /** Refuses the providers of all other chains, until the result is run. */
  Runnable restrictTo(long chainId) {
    named.add(chainId);
    refusals.clear();
    return () -> named.remove(Long.valueOf(chainId));
  }

  /** Returns the reason if every provider has been refused because of {@link #restrictTo}. */
  Optional<String> refusalOfAll() {
    return Optional.ofNullable(refusals.get(current)).filter(_ -> refusals.size() == all.size());
  }

  /**
   * Throws if a provider's chain ID differs from the one that a genesis names. Without that, it
   * must be that of the chain on which a contract first answered, or, until one has, the current
   * provider's.
   *
   * @param seeksContract whether to accept any chain until a contract has answered, because the
   *     current provider may be the one on the wrong chain
   */
  void requireChain(Endpoint provider, Duration retryTime, boolean seeksContract)
      throws RpcException {
    if (all.size() == 1 && named.isEmpty()) {
      return;
    }
    Long own = chains.get(provider);
    if (own == null) {
      Json answer = provider.call(retryTime, "eth_chainId");
      // Ask twice: the ID is cached permanently, so one false answer must not set it.
      Json again = provider.call(retryTime, "eth_chainId");
      try {
        own = answer.counter();
        if (own != again.counter()) {
          throw new JsonException("it differs from the previous one");
        }
      } catch (JsonException e) {
        throw Contract.malformed(provider.server(), "eth_chainId", FailureText.text(e));
      }
      chains.put(provider, own);
    }
    for (long chainId : named) {
      if (own != chainId) {
        String refusal = ParentChain.otherL1(provider.server(), own, chainId);
        chains.remove(provider);
        refusals.put(provider, refusal);
        throw new RpcException(refusal);
      }
    }
    long proven = provenChain.get();
    long expected = proven != 0 ? proven : seeksContract ? own : chains.getOrDefault(current, own);
    if (own != expected) {
      chains.remove(provider);
      throw new RpcException(
          "%s serves the chain with ID %d, not %d; all providers must serve the same L1"
              .formatted(provider.server(), own, expected));
    }
  }

  /**
   * Switches to a provider with a later finalized block. It sends requests only if the current
   * provider's finalized block has stalled.
   */
  private void leaveIfFinalityStalls() {
    Endpoint stalled = current;
    Finalized last = finalized.get(stalled);
    if (last == null || time.nanoTime() - last.sinceNanos() < FINALITY_STALL.toNanos()) {
      return;
    }
    for (Endpoint provider : fromCurrent()) {
      try {
        requireChain(provider, L1Client.BRIEF_RETRIES, false);
        Json block =
            provider.call(
                L1Client.BRIEF_RETRIES, "eth_getBlockByNumber", L1Header.FINALIZED, false);
        long number = block.field("number").counter();
        foundFinalized(provider, number);
        if (number > last.number() && (provider.equals(stalled) || isLive(provider, number))) {
          use(provider, "the finalized block of " + stalled.server() + " stands still");
          return;
        }
      } catch (JsonException e) {
        LOG.debug("cannot compare the finalized block: {}", FailureText.text(e));
      }
    }
  }

  /**
   * Returns whether a provider's head is above its finalized block and not behind the known head.
   * This excludes a provider that froze just after the stalled block, or that reports its latest
   * block as finalized.
   */
  private boolean isLive(Endpoint provider, long finalizedNumber) throws JsonException {
    long head = provider.call(L1Client.BRIEF_RETRIES, "eth_blockNumber").counter();
    return head > finalizedNumber && head + MAX_LAG >= checkedHead;
  }

  /**
   * Switches to a provider whose head is well ahead of the current provider's. The others are asked
   * only if the current head is old or has not moved.
   */
  private void leaveIfBehind() {
    long highest = Long.MIN_VALUE;
    String reason = "it is ahead of " + current.server();
    for (Endpoint provider : fromCurrent()) {
      try {
        requireChain(provider, L1Client.BRIEF_RETRIES, false);
        Json block = provider.call(L1Client.BRIEF_RETRIES, "eth_getBlockByNumber", "latest", false);
        long head = block.field("number").counter();
        long age = time.currentTimeMillis() / 1000 - block.field("timestamp").counter();
        if (head - MAX_LAG > highest) {
          boolean isLive = head != checkedHead && age < CHECK_INTERVAL.toSeconds();
          highest = head;
          checkedHead = head;
          use(provider, reason);
          if (isLive) {
            return;
          }
        }
      } catch (JsonException e) {
        reason = provider.equals(current) ? FailureText.text(e) : reason;
      }
    }
  }
}
