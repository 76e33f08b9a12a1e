package io.hotshot4j.ethereum.internal.shared;

/** File names and contents in a node's home directory that several packages use. */
public final class HomeFileNames {
  /** The file that a node has once it has been connected to L1 for settlement. */
  public static final String LIGHT_CLIENTS = "light-clients";

  /** The empty file that a node has once it has signed a state for a writer outside the network. */
  public static final String SIGNED_STATES = "signed-states";

  /** The start of the name of the file in which a writer counts its daily gas. */
  public static final String GAS_BUDGET = "gas-budget";

  /** The file that records the types with which a state machine last started. */
  public static final String MACHINE_SCHEMA = "machine-schema.json";

  /** The start of the name of the report that a diverged state machine leaves. */
  public static final String DIVERGENCE = "divergence-";

  /** The content of {@code unfinished-import} during a restore. */
  public static final String RESTORE_MARK = "restore";

  private HomeFileNames() {}
}
