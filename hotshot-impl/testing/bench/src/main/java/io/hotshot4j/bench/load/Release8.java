package io.hotshot4j.bench.load;

import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.support.internal.genesis.GenesisL1;
import io.hotshot4j.support.internal.genesis.GenesisRulesAndMachineVersion;
import java.io.File;
import java.util.List;

/**
 * The settings with which members found a network on the jars of release 8, as the base of a
 * comparison.
 */
public final class Release8 {
  private static final int STATE_RULES = 3;
  private static final int PROTOCOL_VERSION = 3;

  private Release8() {}

  /** Returns whether these entries of a class path, each a directory and "/*", are release 8. */
  public static boolean isIn(List<String> jars) {
    return jars.stream()
        .anyMatch(entry -> new File(new File(entry).getParent(), "hotshot-api-0.8.0.jar").isFile());
  }

  /** Returns a genesis with the newest protocol version that these jars can run. */
  public static Genesis limitVersion(Genesis genesis, List<String> jars) {
    return isIn(jars) ? genesis.withProtocolVersion(PROTOCOL_VERSION) : genesis;
  }

  /** Returns a state machine's genesis in the newest form that these jars can run. */
  public static Genesis limitRules(Genesis genesis, List<String> jars) {
    int machineVersion = GenesisRulesAndMachineVersion.of(genesis).machineVersion();
    return isIn(jars)
        ? new GenesisRulesAndMachineVersion(STATE_RULES, machineVersion)
            .applyTo(GenesisL1.unnamed(limitVersion(genesis, jars)))
        : genesis;
  }
}
