package io.hotshot4j.ethereum.internal.l1;

import io.hotshot4j.ethereum.internal.http.Rpc;
import io.hotshot4j.ethereum.internal.http.RpcErrorException;
import io.hotshot4j.support.internal.json.Json;
import java.io.IOException;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Reads a value in L1's finalized block. When finality is late, providers no longer have that
 * block's state. This class then reads the value in the latest block, remembers it, and returns it
 * once that block is final. Not thread-safe.
 */
public final class FinalizedValue<T> {
  private static final int MAX_READINGS = 64;

  /** A function that reads a value from L1's state at a given block. */
  @FunctionalInterface
  public interface At<T> {
    /** Returns the value in the block with a tag or number, or empty if there is none. */
    Optional<T> read(String block) throws IOException;
  }

  private record Reading<T>(L1Header block, T value) {}

  private final NavigableMap<Long, Reading<T>> waiting = new TreeMap<>();

  /**
   * Returns the value in the finalized block or an earlier one, or empty if none is known. Call it
   * within {@link Rpc#fromOne}.
   */
  public Optional<T> read(Rpc provider, At<T> value) throws IOException {
    try {
      return value.read(L1Header.FINALIZED);
    } catch (RpcErrorException e) {
      if (!e.isMissingState()) {
        throw e;
      }
      remember(provider, value);
      return newestFinal(provider);
    }
  }

  private void remember(Rpc provider, At<T> value) throws IOException {
    long number = provider.head();
    L1Header head = L1Header.read(provider, number);
    Optional<T> found = value.read(Json.quantity(number));
    if (found.isPresent() && L1Header.read(provider, number).equals(head)) {
      if (waiting.size() == MAX_READINGS) {
        waiting.pollLastEntry(); // Drop the newest reading, because the oldest become final first.
      }
      waiting.put(number, new Reading<>(head, found.get()));
    }
  }

  private Optional<T> newestFinal(Rpc provider) throws IOException {
    Map.Entry<Long, Reading<T>> newest =
        waiting.floorEntry(L1Header.read(provider, L1Header.FINALIZED).number());
    if (newest == null) {
      return Optional.empty();
    }
    waiting.headMap(newest.getKey()).clear();
    return L1Header.read(provider, newest.getKey()).equals(newest.getValue().block())
        ? Optional.of(newest.getValue().value())
        : Optional.empty();
  }
}
