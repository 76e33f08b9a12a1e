package io.hotshot4j.state;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.state.machine.StateMachine;
import io.hotshot4j.support.internal.genesis.GenesisL1;
import io.hotshot4j.support.internal.genesis.GenesisRulesAndMachineVersion;

/**
 * The library's rules for executing a state machine, such as its work limits and upgrades. A
 * network keeps the version in its genesis until the operators {@linkplain
 * ReplicatedState#approveRules switch}.
 */
public final class StateRules {
  private StateRules() {}

  /**
   * Returns the genesis of a new network for a machine: a copy with the newest state rules and the
   * {@linkplain StateMachine#machineVersion machine's version}. Both are stored at the end of the
   * application data, so call {@link Genesis#withApplication} first.
   */
  public static Genesis newest(Genesis genesis, StateMachine<?> machine) {
    return GenesisRulesAndMachineVersion.newest(machine.machineVersion()).applyTo(genesis);
  }

  /** Returns the application data of a genesis without the versions and L1's chain id. */
  public static Bytes applicationData(Genesis genesis) {
    return GenesisL1.otherData(genesis);
  }
}
