package io.hotshot4j.ethereum.internal.l1;

import io.hotshot4j.ethereum.internal.http.Http;
import io.hotshot4j.ethereum.internal.http.RpcErrorException;
import io.hotshot4j.ethereum.internal.http.RpcException;
import java.util.Optional;
import java.util.Set;

/**
 * Classifies a failed request, which determines how often it is retried. Ethereum clients and
 * hosted providers share no error codes, so the error's text is matched too. An unknown error is
 * not retried, but a read then goes to the next provider.
 */
enum RpcFailureKind {
  /** A contract or the transaction pool has rejected the request; the provider itself works. */
  ANSWER(1),
  /** The provider will not serve this request: quota, access, pruned state or any other error. */
  DECLINED(1),
  /** The response is not that of a JSON-RPC server. */
  UNUSABLE(1),
  UNREACHABLE(2),
  TIMEOUT(2),
  /** The answer was lost, or the server failed. */
  BROKEN(6),
  /** The provider's server does not have the block yet. */
  LAGGING(10),
  /** The provider's rate limit is reached. Retries are limited by time, not by number. */
  RATE_LIMITED(Integer.MAX_VALUE);

  private static final int REQUEST_TIMEOUT = 408;
  private static final int TOO_MANY_REQUESTS = 429;
  private static final int SERVER_ERROR = 500;
  private static final int INTERNAL_ERROR = -32603;
  private static final int NOTHING_FINALIZED = -39001;
  private static final int NO_SUCH_METHOD = -32601;
  private static final Set<Integer> DENIED = Set.of(401, 402, 403);

  private static final String RATE =
      "\\brate.?(limit|exceed)|too many requests|requests? (rate|limit)|^limit exceeded"
          + "|(per |/)(second|minute)|throughput|throttl";
  private static final String ACCESS =
      "quota|credits|api.?key|unauthori[sz]ed|forbidden|denied|payment required";
  private static final String LAG =
      "header.* not found|(?<!finalized |safe )block.* not found|unknown block"
          + "|block.?out.?of.?range|beyond.* head";
  private static final String VERDICT =
      "nonce|underpriced|\\bknown|already|existing|replace|funds|balance\\b|\\bfee|\\bgas";
  private static final String OUTAGE =
      "internal|time.?out|timed out|try again|temporar|service unavailable|upstream|busy"
          + "|indexing is in progress";

  /** The maximum number of attempts at one provider for a request that fails in this way. */
  final int attempts;

  RpcFailureKind(int attempts) {
    this.attempts = attempts;
  }

  static RpcFailureKind of(String method, RpcException failure) {
    if (failure instanceof RpcErrorException error) {
      return ofError(method, error);
    }
    return ofStatus(failure.status())
        .orElse(
            switch (failure.kind()) {
              case UNREACHABLE -> UNREACHABLE;
              case TIMEOUT -> TIMEOUT;
              case LOST -> BROKEN;
              case BEHIND -> LAGGING;
              default -> UNUSABLE;
            });
  }

  private static RpcFailureKind ofError(String method, RpcErrorException error) {
    if (error.isRevert()) {
      return ANSWER;
    }
    if (error.isMissingState() || error.mentions("daily|monthly")) {
      return DECLINED;
    }
    if (error.code() == TOO_MANY_REQUESTS
        || error.status() == TOO_MANY_REQUESTS
        || error.mentions(RATE)) {
      return RATE_LIMITED;
    }
    if (error.code() == NO_SUCH_METHOD
        || error.code() == NOTHING_FINALIZED
        || DENIED.contains(error.status())
        || error.mentions(ACCESS)) {
      return DECLINED;
    }
    if (error.mentions(LAG)) {
      return LAGGING;
    }
    boolean isTransaction =
        method.equals("eth_sendRawTransaction") || method.equals("eth_estimateGas");
    if (isTransaction && error.mentions(VERDICT)) {
      return ANSWER;
    }
    if (error.code() == INTERNAL_ERROR || error.mentions(OUTAGE)) {
      return BROKEN;
    }
    return ofStatus(error.status()).orElse(isTransaction ? ANSWER : DECLINED);
  }

  private static Optional<RpcFailureKind> ofStatus(int status) {
    if (status >= SERVER_ERROR || status == REQUEST_TIMEOUT) {
      return Optional.of(BROKEN);
    }
    return status == Http.OK
        ? Optional.empty()
        : Optional.of(status == TOO_MANY_REQUESTS ? RATE_LIMITED : DECLINED);
  }

  boolean mayHaveArrived() {
    return this == TIMEOUT || this == BROKEN || this == UNUSABLE;
  }
}
