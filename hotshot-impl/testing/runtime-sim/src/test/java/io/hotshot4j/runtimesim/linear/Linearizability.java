package io.hotshot4j.runtimesim.linear;

import io.hotshot4j.runtimesim.linear.Operation.Status;
import java.util.BitSet;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Wing and Gong's search for a sequential order that explains a history, with memoization.
 * Linearizability is local, so each key is checked alone. Registers start at 0.
 */
final class Linearizability {
  static final String NAME = "linearizability";

  private final List<Operation> operations;
  private final BitSet placed = new BitSet();
  private final Set<Point> visited = new HashSet<>();

  private record Point(BitSet placed, long value) {}

  private Linearizability(List<Operation> operations) {
    this.operations = operations;
  }

  /** Returns the operations on the first key that no order explains. */
  static Optional<List<Operation>> counterexample(List<Operation> history) {
    return history.stream()
        .filter(each -> each.status != Status.FAILED)
        .filter(each -> each.status != Status.IN_DOUBT || each.kind != Operation.Kind.READ)
        .collect(Collectors.groupingBy(each -> each.key, TreeMap::new, Collectors.toList()))
        .values()
        .stream()
        .filter(ofKey -> !new Linearizability(ofKey).search(0))
        .findFirst();
  }

  private boolean search(long value) {
    long firstEnd = Long.MAX_VALUE;
    for (int i = placed.nextClearBit(0); i < operations.size(); i = placed.nextClearBit(i + 1)) {
      firstEnd = Math.min(firstEnd, operations.get(i).end);
    }
    if (firstEnd == Long.MAX_VALUE) {
      return true; // The rest is in doubt, and need not have run.
    }
    if (!visited.add(new Point((BitSet) placed.clone(), value))) {
      return false;
    }
    for (int i = placed.nextClearBit(0); i < operations.size(); i = placed.nextClearBit(i + 1)) {
      OptionalLong next = operations.get(i).applyTo(value);
      if (operations.get(i).start <= firstEnd && next.isPresent()) {
        placed.set(i);
        if (search(next.getAsLong())) {
          return true;
        }
        placed.clear(i);
      }
    }
    return false;
  }
}
