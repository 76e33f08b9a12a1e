package io.hotshot4j.runtimesim.internal.l1;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.ethereum.L1Connection;
import io.hotshot4j.ethereum.internal.http.Rpc;
import io.hotshot4j.ethereum.internal.http.RpcErrorException;
import io.hotshot4j.ethereum.internal.http.RpcException;
import io.hotshot4j.ethereum.internal.l1.L1Client;
import io.hotshot4j.ethereum.internal.types.EthereumTransaction;
import io.hotshot4j.ethereum.internal.types.SignedTransaction;
import io.hotshot4j.support.internal.json.Json;
import io.hotshot4j.support.internal.json.JsonException;
import io.hotshot4j.support.internal.time.Scheduler;
import java.net.URI;
import java.time.Duration;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * A provider of a {@link ModelL1}, which answers at once and has faults on request. Thread-safe.
 */
public final class ModelProvider implements Rpc {
  /** The faults of a provider. None of them forges an answer. */
  public enum Fault {
    /** It refuses connections. */
    DOWN,
    /** Half of the requests get HTTP status 429, and are told to wait for up to 2 s. */
    RATE_LIMITED,
    /** Half of the requests reach a back end that is 1 to 3 blocks behind. */
    LAGGING,
    /** The connection breaks for most transactions, before or after the pool has got them. */
    LOSES_ANSWERS,
    /** It has the state of at most 16 blocks below the head, and less if finality is faster. */
    NO_OLD_STATE,
    /** Like Besu, it shows an account as unused in a block whose state it has pruned. */
    ZERO_FOR_OLD_STATE
  }

  private static final String SEND = "eth_sendRawTransaction";
  private static final int MAX_LAG = 3;
  private static final int MAX_STATES = 16;

  /** The answers under {@link Fault#ZERO_FOR_OLD_STATE}, by method. */
  private static final Map<String, String> UNUSED =
      Map.of("eth_getTransactionCount", "0x0", "eth_getBalance", "0x0", "eth_getCode", "0x");

  private final ModelL1 l1;
  private final Scheduler time;
  private final URI server;
  private final RandomGenerator random;
  private final Map<Fault, Long> untilMillis = new EnumMap<>(Fault.class);
  private final Map<Fault, Long> strikes = new EnumMap<>(Fault.class);
  private Optional<Predicate<EthereumTransaction>> withholds = Optional.empty();
  private long requests;

  ModelProvider(ModelL1 l1, Scheduler time, String name, long seed) {
    this.l1 = l1;
    this.time = time;
    server = URI.create("http://" + name.replaceAll("[^A-Za-z0-9]", "-") + ".invalid");
    random = new SplittableRandom(seed);
  }

  /** Returns a new client in a process's time. */
  public L1Connection connect(Scheduler scheduler) {
    return new L1Client(List.of(this), scheduler);
  }

  /** Starts a fault, which ends by itself. */
  public synchronized void fail(Fault fault, Duration length) {
    untilMillis.put(fault, time.currentTimeMillis() + length.toMillis());
  }

  /** From now on accepts the transactions that meet a condition, but does not pass them on. */
  public synchronized void withhold(Predicate<EthereumTransaction> condition) {
    withholds = Optional.of(condition);
  }

  /** Returns the number of requests so far, including those that failed. */
  public synchronized long requests() {
    return requests;
  }

  /** Returns how many requests a fault has affected. */
  public synchronized long strikes(Fault fault) {
    return strikes.getOrDefault(fault, 0L);
  }

  @Override
  public synchronized Json call(String method, @Nullable Object... parameters) throws RpcException {
    requests++;
    if (has(Fault.DOWN)) {
      count(Fault.DOWN);
      throw new RpcException(server + ": connection refused", RpcException.Kind.UNREACHABLE);
    }
    if (hits(Fault.RATE_LIMITED)) {
      throw new RpcException(server + ": too many requests")
          .withStatus(429, Optional.of(Integer.toString(random.nextInt(3))));
    }
    mayLose(method);
    if (method.equals(SEND) && withholds.isPresent()) {
      SignedTransaction sent = Pool.decode(Bytes.ofHex(String.valueOf(parameters[0])));
      if (withholds.get().test(sent.transaction())) {
        return Json.of("the response", sent.hash().toString());
      }
    }
    Json answer = answer(hits(Fault.LAGGING) ? 1 + random.nextInt(MAX_LAG) : 0, method, parameters);
    mayLose(method);
    return answer;
  }

  /** Asks a back end that is so many blocks behind. */
  Json answer(int lag, String method, @Nullable Object... parameters) throws RpcException {
    synchronized (l1) {
      long head = Math.max(0, l1.head() - lag);
      try {
        List<Json> given = Json.of("a parameter", Arrays.asList(parameters)).items();
        return Json.of(
            "the response", new BackEnd(l1, head, oldestState(head)).answer(method, given));
      } catch (RpcErrorException e) {
        if (e.reason().equals(BackEnd.NO_STATE)) {
          boolean isSilent = has(Fault.ZERO_FOR_OLD_STATE);
          count(isSilent ? Fault.ZERO_FOR_OLD_STATE : Fault.NO_OLD_STATE);
          if (isSilent && UNUSED.containsKey(method)) {
            return Json.of("the response", UNUSED.get(method));
          }
        }
        throw e;
      } catch (JsonException e) {
        throw BackEnd.error(-32_602, String.valueOf(e.getMessage()), null);
      }
    }
  }

  private long oldestState(long head) {
    if (has(Fault.NO_OLD_STATE)) {
      return head - Math.clamp(l1.finalityBlocks - 1, 1, MAX_STATES);
    }
    return has(Fault.ZERO_FOR_OLD_STATE) ? l1.finalizedAt(head) - MAX_LAG : 0;
  }

  private void mayLose(String method) throws RpcException {
    if (method.equals(SEND) && hits(Fault.LOSES_ANSWERS)) {
      throw new RpcException(server + ": connection reset", RpcException.Kind.LOST);
    }
  }

  private boolean has(Fault fault) {
    return time.currentTimeMillis() < untilMillis.getOrDefault(fault, Long.MIN_VALUE);
  }

  private boolean hits(Fault fault) {
    boolean hits = has(fault) && random.nextBoolean();
    if (hits) {
      count(fault);
    }
    return hits;
  }

  private void count(Fault fault) {
    strikes.merge(fault, 1L, Long::sum);
  }

  @Override
  public URI server() {
    return server;
  }
}
