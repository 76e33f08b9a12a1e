package io.hotshot4j.program.internal.recovery;

/** The state that a node keeps outside its directory, and that outlives a lost disk. */
public enum ExternalState {
  NONE("", ""),
  QUERY_DATABASE(
      "a PostgreSQL query database",
      "a PostgreSQL query database (--query-db) may hold the only copy of blocks that are given up, so do not drop or empty it."
          + " No node can continue from it, but it has the transactions to resubmit."
          + " Before the next start, point --query-db to a new, empty database or schema, or the node answers queries with 503."),
  EXECUTION_CLIENT(
      "an execution client",
      "an execution client may hold the only copy of blocks that are given up, so do not delete its data."
          + " If the whole network has lost those blocks and has no bridge, a new network can keep them:"
          + " see doc/rollups/evm-operations.md#continue-an-existing-chain."
          + " Otherwise, before the next start, stop a client that has such blocks, move its data aside, and initialize it with the same genesis."
          + " If the nodes prune, it also needs the older blocks from a copy of its data that is older than the loss, or rewound to before it.");

  final String place;
  final String advice;

  ExternalState(String place, String advice) {
    this.place = place;
    this.advice = advice;
  }
}
