package io.hotshot4j.bench.bank;

/** A number that a member reports. */
public enum Count {
  /** Calls of the state machine's check. */
  CHECKS,
  /** SQL statements. Each entry of a batch is one. */
  STATEMENTS,
  ROWS_INSERTED,
  ROWS_DELETED,
  HEIGHT,
  /** The oldest height whose state can still be read. */
  OLDEST_HEIGHT,
  /** The transfers in the state, from a linearizable read. */
  TRANSFERS,
  /** The port of the HTTP API, which starts when this is first asked for. */
  API_PORT
}
