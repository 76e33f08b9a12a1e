package io.hotshot4j.state.internal.exec;

import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CanonicalWriter;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.state.internal.trie.Trie;
import io.hotshot4j.state.internal.wire.SignedRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The executed requests that the state remembers, ordered by their expiry. */
public final class ExecutedRequestTable {
  private ExecutedRequestTable() {}

  static Bytes key(SignedRequest request) {
    return key(request.expiry(), request.id());
  }

  static Bytes key(long expiry, Hash id) {
    return KeySpace.REQUESTS.key(new CanonicalWriter(40).i64(expiry).hash(id).toBytes());
  }

  /**
   * Records an executed request: its height and its calls' statuses, without the trailing ones that
   * are {@code DONE}. From state rules version 2 on, {@code THREW} is stored as {@code REFUSED}.
   */
  static <R> void add(
      WriteOverlay state,
      SignedRequest request,
      ExecutedRequest<R> executed,
      ExecutionVersions regime) {
    List<CallResult<R>> results = executed.results();
    int count = results.size();
    while (count > 0 && results.get(count - 1).status() == CallResult.Status.DONE) {
      count--;
    }
    CanonicalWriter value = new CanonicalWriter(Long.BYTES + count).i64(executed.height().value());
    for (CallResult<R> each : results.subList(0, count)) {
      boolean isMerged = each.status() == CallResult.Status.THREW && regime.rules() > 1;
      value.u8((isMerged ? CallResult.Status.REFUSED : each.status()).ordinal());
    }
    if (regime.hasThirdRules()) {
      // Append a byte from state rules version 3 on. A node that lacks those rules, and does not
      // check the rules of a state that it opens or restores, then computes another commitment and
      // stops.
      value.u8(0);
    }
    state.set(key(request), Optional.of(value.toBytes()));
  }

  /** Returns what a state remembers of a request. */
  public static <R> Optional<ExecutedRequest<R>> find(Trie state, SignedRequest request) {
    return state.get(key(request)).map(value -> decode(request, value));
  }

  private static <R> ExecutedRequest<R> decode(SignedRequest request, Bytes value) {
    List<CallResult<R>> results = new ArrayList<>();
    for (int at = Long.BYTES; results.size() < request.calls().size(); at++) {
      results.add(
          CallResult.of(CallResult.Status.values()[at < value.length() ? value.get(at) : 0]));
    }
    BlockHeight height = new BlockHeight(value.slice(0, Long.BYTES).toLong());
    return new ExecutedRequest<>(request.id(), height, results);
  }

  /** Removes up to so many requests that have expired at this block time. */
  static void prune(WriteOverlay state, long millis, int max) {
    state
        .scan(KeySpace.REQUESTS.prefix(), Bytes.EMPTY)
        .map(Map.Entry::getKey)
        .takeWhile(key -> key.slice(1, Long.BYTES).toLong() <= millis)
        .limit(max)
        .forEach(key -> state.set(key, Optional.empty()));
  }
}
