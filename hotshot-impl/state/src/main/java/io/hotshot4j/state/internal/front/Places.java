package io.hotshot4j.state.internal.front;

import java.util.Comparator;
import java.util.Optional;
import java.util.TreeSet;

/** The admitted requests of this node's callers, by rank. Barriers need no place. */
final class Places<R> {
  private final TreeSet<Flight<R>> taken =
      new TreeSet<>(
          Comparator.comparing((Flight<R> flight) -> flight.rank)
              .thenComparingLong(flight -> flight.number));
  private long bytes;
  private long count;

  private static long weight(Flight<?> flight) {
    return flight.length() + (long) Capacity.OVERHEAD * flight.calls.size();
  }

  /** Adds a request, and returns false if there is no space for it. */
  boolean tryAdd(Flight<R> flight) {
    if (bytes + weight(flight) > Capacity.BYTES) {
      return false;
    }
    bytes += weight(flight);
    flight.number = ++count;
    return taken.add(flight);
  }

  void remove(Flight<R> flight) {
    if (taken.remove(flight)) {
      bytes -= weight(flight);
    }
  }

  /** Changes the rank of a request that has a place. */
  void rerank(Flight<R> flight, Rank rank) {
    if (!rank.equals(flight.rank) && taken.remove(flight)) {
      flight.rank = rank;
      taken.add(flight);
    }
  }

  /** Returns the least deserving request below a rank, optionally only a submitted one. */
  Optional<Flight<R>> below(Rank rank, boolean isSubmitted) {
    for (Flight<R> each : taken) {
      if (each.rank.compareTo(rank) >= 0) {
        break;
      }
      if (!isSubmitted || each.request != null) {
        return Optional.of(each);
      }
    }
    return Optional.empty();
  }

  boolean isEmpty() {
    return taken.isEmpty();
  }
}
