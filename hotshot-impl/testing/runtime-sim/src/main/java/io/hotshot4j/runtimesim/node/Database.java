package io.hotshot4j.runtimesim.node;

import io.hotshot4j.api.types.Hash;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableSet;
import java.util.TreeSet;

/** An application's stored state after each height. It survives the process. */
final class Database {
  /** The number of blocks that a power failure may undo. */
  static final int MAX_UNSYNCED = 5;

  /** The heights whose payloads have not been delivered. */
  final NavigableSet<Long> missing = new TreeSet<>();

  /** Whether {@code durableState} reports it: it has outlived the node's log, or is a copy. */
  boolean reportsState;

  private final List<Hash> states = new ArrayList<>();

  /** The height of the first of them. */
  private long first;

  Database(Hash genesis) {
    states.add(genesis);
  }

  long height() {
    return first + states.size() - 1;
  }

  Hash last() {
    return states.getLast();
  }

  void add(Hash state) {
    states.add(state);
  }

  /** A snapshot takes the place of everything. */
  void begin(long height, Hash state) {
    first = height;
    missing.clear();
    states.clear();
    states.add(state);
  }

  /** The last changes are lost. */
  void forget(int blocks) {
    for (int i = 0; i < blocks && states.size() > 1; i++) {
      states.removeLast();
    }
  }
}
