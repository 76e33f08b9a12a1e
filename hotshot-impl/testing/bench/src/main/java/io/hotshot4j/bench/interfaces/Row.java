package io.hotshot4j.bench.interfaces;

/** The interfaces, in the order in which they must run, since some change the chain. */
public enum Row {
  read("Read of a key", "key", false, NodeRows::read),
  scan("Scan of 100 accounts", "row", false, NodeRows::scanAccounts),
  scan_strings("Scan of 100 strings", "row", false, NodeRows::scanNames),
  prove("Proof of a key", "proof", false, NodeRows::prove),
  find("Search for a request", "request", false, NodeRows::find),
  subscribe("Subscription to receipts", "call", false, NodeRows::subscribe),
  java_get("Java: verified reads at one height", "key", false, ClientRows::get),
  java_scan("Java: pages of a table", "row", false, ClientRows::scan),
  java_follow("Java: events of all blocks", "event", false, ClientRows::follow),
  js_get("JavaScript: verified reads at one height", "key", false, ClientRows.script("get")),
  js_scan("JavaScript: pages of a table", "row", false, ClientRows.script("scan")),
  js_follow("JavaScript: events of all blocks", "event", false, ClientRows.script("follow")),
  catch_up("Catch-up from the genesis", "call", true, OperatorRows::catchUp),
  snapshot("Snapshot: write", "KiB", true, OperatorRows::snapshot),
  install("Snapshot: download and install", "KiB", true, OperatorRows::install),
  backup("Backup", "KiB", true, OperatorRows::backup),
  restore("Restore", "KiB", true, OperatorRows::restore),
  replay("Replay", "call", true, OperatorRows::replay),
  exit_proofs("Exit proofs", "account", true, OperatorRows::exitProofs),
  java_call("Java: calls", "call", false, ClientRows::call),
  js_call("JavaScript: calls", "call", false, ClientRows.script("call")),
  large_blocks("Java: events of large blocks", "event", false, ClientRows::followLargeBlocks);

  /** The row's name in the table. */
  public final String title;

  /** The number by which its costs are divided. */
  public final String unit;

  /** Whether it writes files. */
  public final boolean usesDisk;

  @SuppressWarnings("ImmutableEnumChecker") // Operations have no state.
  private final Operation operation;

  /** Does some work, and adds it and its time to a cost. It throws if the result is wrong. */
  interface Operation {
    void run(Chain chain, Cost cost) throws Exception;
  }

  Row(String title, String unit, boolean usesDisk, Operation operation) {
    this.title = title;
    this.unit = unit;
    this.usesDisk = usesDisk;
    this.operation = operation;
  }

  /** Repeats the operation until it has taken this much CPU time, or four times as long. */
  public Cost measure(Chain chain, double seconds) throws Exception {
    Cost cost = new Cost(seconds);
    while (!cost.isComplete()) {
      operation.run(chain, cost);
    }
    return cost;
  }

  static void check(boolean holds, String otherwise) {
    if (!holds) {
      throw new IllegalStateException(otherwise);
    }
  }
}
