package io.hotshot4j.runtimesim.internal.l1;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.ethereum.internal.http.Rpc;
import io.hotshot4j.ethereum.internal.http.RpcErrorException;
import io.hotshot4j.ethereum.internal.http.RpcException;
import io.hotshot4j.ethereum.internal.types.EthereumKey;
import io.hotshot4j.ethereum.internal.types.EthereumTransaction;
import io.hotshot4j.ethereum.internal.types.Keccak;
import io.hotshot4j.ethereum.internal.types.KeyRecovery;
import io.hotshot4j.ethereum.internal.types.SignedTransaction;
import io.hotshot4j.support.internal.json.Json;
import io.hotshot4j.support.internal.time.Scheduler;
import java.math.BigInteger;
import java.net.URI;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Everything that can happen to the transactions of one account. The answer to a transaction says
 * nothing about its fate, pools show it late, and its owner replaces it. No block is forged.
 */
final class UnreliableGateway implements Rpc {
  private static final List<String> ERRORS =
      List.of(
          "already known",
          "nonce too low",
          "transaction underpriced",
          "replacement transaction underpriced",
          "insufficient funds for gas * price + value",
          "internal error",
          "daily quota used up",
          "header not found",
          "something new");

  /** Ends the caller like a signal, which no handler of the wallet sees. */
  static final class Crash extends Error {
    private static final long serialVersionUID = 1L;
  }

  private record Event(long millis, Runnable action) {}

  boolean crashes;
  boolean isFaulty = true;
  boolean hasReorganized;

  private final ModelL1 model;
  private final ModelProvider provider;
  private final Scheduler time;
  private final RandomGenerator random;
  private final EthereumKey owner;
  private final PriorityQueue<Event> events =
      new PriorityQueue<>(Comparator.comparingLong(Event::millis));
  private final List<Bytes> signed = new ArrayList<>();

  // The frequencies of this run, in percent.
  private final int failures;
  private final int lags;
  private final int lies;
  private final int replacements;
  private final int reorganizations;

  /** How far the wallet's clock is ahead of the chain's. */
  private final int skewSeconds;

  private long hiddenUntilMillis;

  UnreliableGateway(ModelL1 model, Scheduler time, RandomGenerator random, EthereumKey owner) {
    this.model = model;
    this.provider = model.provider("gateway", 0);
    this.time = time;
    this.random = random;
    this.owner = owner;
    failures = oneOf(0, 2, 10);
    lags = oneOf(0, 30, 95);
    lies = oneOf(0, 50, 90);
    replacements = oneOf(0, 0, 50);
    reorganizations = oneOf(0, 0, 50);
    skewSeconds = oneOf(0, 0, 20, 600);
  }

  private int oneOf(int... values) {
    return values[random.nextInt(values.length)];
  }

  private boolean happens(int percent) {
    return isFaulty && random.nextInt(100) < percent;
  }

  private long delayMillis() {
    return random.nextLong(1000L * oneOf(1, 10, 60, 400));
  }

  private void later(Runnable action) {
    events.add(new Event(time.currentTimeMillis() + delayMillis(), action));
  }

  /** Gives the pool every transaction that was ever signed, as anyone who has seen it can. */
  void releaseAll() {
    signed.forEach(this::pool);
  }

  private void pool(Bytes raw) {
    try {
      model.pool.add(raw, model.latest());
    } catch (RpcErrorException _) {
      // It has lost against another transaction.
    }
  }

  @Override
  public Json call(String method, @Nullable Object... parameters) throws RpcException {
    while (!events.isEmpty() && events.peek().millis() <= time.currentTimeMillis()) {
      events.remove().action().run();
    }
    boolean isSend = method.equals("eth_sendRawTransaction");
    if (crashes && happens(isSend ? 5 : 1)) {
      throw new Crash();
    }
    if (isSend) {
      return send(Bytes.ofHex(String.valueOf(parameters[0])));
    }
    if (happens(failures)) {
      throw failure();
    }
    int lag = happens(lags) ? 1 + random.nextInt(3) : 0;
    boolean isHidden = isFaulty && time.currentTimeMillis() < hiddenUntilMillis;
    if (isHidden && method.equals("eth_getTransactionByHash")) {
      return Json.of("the response", null);
    }
    if (isHidden && method.equals("eth_getTransactionCount") && "pending".equals(parameters[1])) {
      return provider.answer(lag, method, parameters[0], "latest");
    }
    return skewed(provider.answer(lag, method, parameters));
  }

  private Json skewed(Json answer) {
    if (answer.plain() instanceof Map<?, ?> block && block.get("timestamp") instanceof String at) {
      Map<Object, Object> copy = new LinkedHashMap<>(block);
      copy.put("timestamp", Json.quantity(Long.decode(at) - skewSeconds));
      return Json.of("the response", copy);
    }
    return answer;
  }

  private Json send(Bytes raw) throws RpcException {
    if (!signed.contains(raw)) {
      signed.add(raw);
      if (happens(replacements)) {
        later(() -> replace(raw));
      }
      if (happens(reorganizations)) {
        later(this::reorganize);
      }
    }
    if (happens(lies)) {
      hiddenUntilMillis = time.currentTimeMillis() + delayMillis();
    }
    if (!happens(lies)) {
      return provider.answer(0, "eth_sendRawTransaction", "0x" + raw.toHex());
    }
    switch (random.nextInt(3)) {
      case 0 -> pool(raw);
      case 1 -> later(() -> pool(raw));
      default -> {}
    }
    if (crashes && happens(20)) {
      throw new Crash();
    }
    if (happens(80)) {
      throw failure();
    }
    return Json.of("the response", Keccak.hash(raw).toString());
  }

  private RpcException failure() {
    return happens(20)
        ? new RpcException("the connection was closed", RpcException.Kind.LOST)
        : BackEnd.error(ERRORS.get(random.nextInt(ERRORS.size())));
  }

  private void reorganize() {
    hasReorganized = true;
    model.reorganize(1 + random.nextInt(8), random, random.nextBoolean());
    pool(signed.get(random.nextInt(signed.size())));
  }

  /** Speeds a transaction up, resends or cancels it. Some wallets estimate the gas again. */
  private void replace(Bytes raw) {
    EthereumTransaction old;
    try {
      old =
          SignedTransaction.decode(raw, Optional.of(owner.address()), KeyRecovery.JAVA)
              .transaction();
    } catch (DecodeException e) {
      throw new AssertionError(e);
    }
    if (model.latest().nonce(owner.address()) > old.nonce()) {
      return;
    }
    boolean cancels = random.nextInt(3) == 0;
    // With neither higher fees nor a later time, nothing would tell it from an earlier payment.
    int doublings = skewSeconds == 0 ? random.nextInt(2) : 1;
    Bytes replacement =
        new EthereumTransaction(
                old.type(),
                old.chainId(),
                old.nonce(),
                old.maxPriorityFee().shiftLeft(doublings),
                old.maxFee().shiftLeft(doublings),
                random.nextBoolean() ? old.gasLimit() : 21_000,
                cancels ? Optional.of(owner.address()) : old.to(),
                cancels ? BigInteger.ZERO : old.value(),
                old.data(),
                List.of())
            .sign(owner)
            .encoded();
    signed.add(replacement);
    pool(replacement);
  }

  @Override
  public URI server() {
    return provider.server();
  }
}
