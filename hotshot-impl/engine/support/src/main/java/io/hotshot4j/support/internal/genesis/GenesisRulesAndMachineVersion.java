package io.hotshot4j.support.internal.genesis;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CanonicalWriter;
import io.hotshot4j.api.types.Genesis;

/**
 * The versions with which a state machine starts: that of the library's execution rules (the state
 * rules) and that of the application's code (the machine version). They are appended to the
 * genesis's application data, so the genesis hash covers them. Rules version 1 appends nothing.
 *
 * @param machineVersion from state rules version 3 on, it may be {@link #UNNAMED}
 */
public record GenesisRulesAndMachineVersion(int rules, int machineVersion) {
  /**
   * The versions of a genesis that specifies none: 1 for both the library's execution rules and the
   * application's state machine.
   */
  public static final GenesisRulesAndMachineVersion FIRST = new GenesisRulesAndMachineVersion(1, 1);

  /** The newest version of the state rules, with which a new state machine starts. */
  public static final int NEWEST = 4;

  /**
   * The machine version of a genesis whose author has not chosen one. It is treated as version 1.
   */
  public static final int UNNAMED = 0;

  private static final Bytes TAG = CanonicalWriter.tagged("hotshot4j/state-rules", 0).toBytes();
  private static final int LENGTH = TAG.length() + Long.BYTES;

  /** Returns the versions with which a new network starts a machine of this version. */
  public static GenesisRulesAndMachineVersion newest(int machineVersion) {
    if (machineVersion < 1) {
      throw new IllegalArgumentException(
          "the machine version must be at least 1, not " + machineVersion);
    }
    return new GenesisRulesAndMachineVersion(NEWEST, machineVersion);
  }

  /**
   * Returns the rules and machine version that a genesis specifies. They may be those of a later
   * release.
   */
  public static GenesisRulesAndMachineVersion of(Genesis genesis) {
    Bytes data = genesis.application();
    if (otherData(genesis).length() == data.length()) {
      return FIRST;
    }
    long both = data.slice(data.length() - Long.BYTES, Long.BYTES).toLong();
    return new GenesisRulesAndMachineVersion((int) (both >> Integer.SIZE), (int) both);
  }

  /**
   * Returns the genesis's application data without the version numbers that may be appended to it.
   */
  public static Bytes otherData(Genesis genesis) {
    Bytes data = genesis.application();
    int at = data.length() - LENGTH;
    return at >= 0 && data.slice(at, TAG.length()).equals(TAG) ? data.slice(0, at) : data;
  }

  /** Returns whether this release can start a network with these values. */
  public boolean isSupported() {
    return equals(FIRST)
        || rules >= 2 && rules <= NEWEST && machineVersion >= (rules == 2 ? 1 : UNNAMED);
  }

  /** Returns a copy of a genesis that specifies these versions in place of its own. */
  public Genesis applyTo(Genesis genesis) {
    if (!isSupported()) {
      throw new IllegalArgumentException(
          "the machine version is %s, but must be 1 under the first state rules and at least 1 under later ones"
              .formatted(machineVersion));
    }
    CanonicalWriter data = new CanonicalWriter(LENGTH).raw(otherData(genesis));
    return genesis.withApplication(
        (equals(FIRST) ? data : data.raw(TAG).i32(rules).i32(machineVersion)).toBytes());
  }
}
