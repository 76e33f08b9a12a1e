package io.hotshot4j.state;

import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.support.internal.genesis.GenesisRulesAndMachineVersion;

/**
 * Selects the state rules with which a network starts. The rules of version 2 limit work, allow
 * upgrades of the state machine, and do not distinguish a refusal from an exception. Version 3
 * refuses calls that would lose ether or have no effect, gives messages from L1 their own work
 * limit, and lets operators {@linkplain ReplicatedState#failL1Message fail such a message}. A
 * genesis that names no rules has version 1, until the operators {@linkplain
 * ReplicatedState#approveRules switch}.
 */
public final class StateRules {
  private StateRules() {}

  /** Returns a genesis with state rules version 2, and version 1 of the state machine. */
  public static Genesis second(Genesis genesis) {
    return second(genesis, 1);
  }

  /**
   * Returns a genesis with state rules version 2. The rules are stored at the end of its
   * application data, so call {@link Genesis#withApplication} first.
   *
   * @param machineVersion the first {@linkplain
   *     io.hotshot4j.state.machine.StateMachine#machineVersion version}, at least 1
   */
  public static Genesis second(Genesis genesis, int machineVersion) {
    return new GenesisRulesAndMachineVersion(2, machineVersion).applyTo(genesis);
  }

  /** Like {@link #second(Genesis, int)}, with state rules version 3. Use it for new networks. */
  public static Genesis third(Genesis genesis, int machineVersion) {
    if (machineVersion < 1) {
      throw new IllegalArgumentException(
          "the machine version must be at least 1, not " + machineVersion);
    }
    return new GenesisRulesAndMachineVersion(3, machineVersion).applyTo(genesis);
  }
}
