package io.hotshot4j.examples.l2adaptor.rpc;

import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.ethereum.internal.types.EthereumAddress;
import io.hotshot4j.ethereum.internal.types.SignedTransaction;
import io.hotshot4j.examples.l2adaptor.Rules;
import io.hotshot4j.examples.l2adaptor.outbox.AccountState;
import io.hotshot4j.examples.l2adaptor.outbox.Outbox;
import io.hotshot4j.examples.l2adaptor.outbox.OutboxException;
import io.hotshot4j.support.internal.json.Json;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.ExecutionException;
import tools.jackson.databind.JsonNode;

/** Carries out {@code eth_sendRawTransaction}. */
final class Submissions {
  private final Rules rules;
  private final Outbox outbox;
  private final ReadingMethods reading;

  /** An account between two executions. */
  private record Key(EthereumAddress account, long executions) {}

  /** A burst from one account shares one question to the rollup node. */
  private final Cache<Key, AccountState> states =
      CacheBuilder.newBuilder().maximumSize(1_000).expireAfterWrite(Duration.ofSeconds(1)).build();

  Submissions(Rules rules, Outbox outbox, ReadingMethods reading) {
    this.rules = rules;
    this.outbox = outbox;
    this.reading = reading;
  }

  /** Accepts a hex-encoded transaction and returns its hash. */
  Hash send(String hex) throws RpcError {
    SignedTransaction transaction = decode(hex);
    try {
      outbox.add(transaction, recentState(transaction.sender()));
    } catch (OutboxException _) {
      // The wallet may have seen a block that the feed has not reported yet.
      try {
        outbox.add(transaction, state(transaction.sender()));
      } catch (OutboxException e) {
        throw new RpcError(
            e.isFull() ? RpcError.LIMIT : RpcError.REFUSED, String.valueOf(e.getMessage()));
      }
    }
    return transaction.hash();
  }

  private SignedTransaction decode(String hex) throws RpcError {
    try {
      return rules.check(bytes(hex));
    } catch (DecodeException e) {
      throw new RpcError(RpcError.REFUSED, String.valueOf(e.getMessage()));
    }
  }

  private static Bytes bytes(String hex) throws RpcError {
    if (!hex.startsWith("0x")
        || hex.length() % 2 != 0
        || !hex.chars().skip(2).allMatch(HexFormat::isHexDigit)) {
      throw new RpcError(
          RpcError.INVALID_PARAMS, "the transaction must be 0x followed by pairs of hex digits");
    }
    return Bytes.ofHex(hex);
  }

  private AccountState recentState(EthereumAddress account) throws RpcError {
    try {
      return states.get(new Key(account, outbox.executions()), () -> state(account));
    } catch (ExecutionException e) {
      if (e.getCause() instanceof RpcError error) {
        throw error;
      }
      throw new IllegalStateException(e);
    }
  }

  private AccountState state(EthereumAddress account) throws RpcError {
    try {
      List<Json> results = new ArrayList<>();
      for (JsonNode result : reading.node().read(AccountState.calls(account))) {
        results.add(NodeReader.parsed(result));
      }
      return AccountState.parse(results);
    } catch (IOException _) {
      throw NodeReader.unavailable();
    }
  }
}
