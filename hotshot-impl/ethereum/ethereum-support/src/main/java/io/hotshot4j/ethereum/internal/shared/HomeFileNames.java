package io.hotshot4j.ethereum.internal.shared;

/** File names and contents in a node's home directory that several packages use. */
public final class HomeFileNames {
  /**
   * The file that records which light client contracts on L1 have matched or contradicted the
   * node's chain. It exists once the node has been connected to L1 for settlement.
   */
  public static final String LIGHT_CLIENTS = "light-clients";

  /**
   * An empty marker file that exists once the node has signed a finalized state for an outside
   * program that may post it to a light client contract.
   */
  public static final String SIGNED_STATES = "signed-states";

  /** The file that records the terms of a bridge's exit, and when the bridge can be frozen. */
  public static final String BRIDGE_EXIT = "bridge-exit.json";

  /**
   * The name prefix of the file that records the gas spent on posting to L1 in the last 24 hours.
   */
  public static final String GAS_BUDGET = "gas-budget";

  /**
   * The file that records the replicated state machine's call and table types at its last start.
   */
  public static final String MACHINE_SCHEMA = "machine-schema.json";

  /** The name prefix of the report written when a node's state diverges from the decided chain. */
  public static final String DIVERGENCE = "divergence-";

  /** The content of the marker file {@code unfinished-import} while a backup is being restored. */
  public static final String RESTORE_MARK = "restore";

  /** The file that names a generated key until its member has a safety record. */
  public static final String NEW_KEY = "new-key";

  private HomeFileNames() {}
}
