package io.hotshot4j.engine.scripted;

import java.util.EnumSet;
import java.util.Set;
import tools.jackson.databind.node.ObjectNode;

/**
 * What a scripted client starts with. Clients with the same name and time have the same genesis.
 */
public record Setup(
    String chainName, long genesisTime, long pragueTime, long osakaTime, Set<Quirk> quirks) {
  /** The time of a fork that is not scheduled. */
  public static final long NEVER = Long.MAX_VALUE;

  /** The start of 2024. */
  public static final long GENESIS_TIME = 1_704_067_200L;

  public static Setup cancun() {
    return new Setup("toy", GENESIS_TIME, NEVER, NEVER, Set.of());
  }

  public static Setup prague() {
    return cancun().withForks(0, NEVER);
  }

  public static Setup osaka() {
    return cancun().withForks(0, 0);
  }

  public Setup withForks(long prague, long osaka) {
    return new Setup(chainName, genesisTime, prague, osaka, quirks);
  }

  public Setup withChainName(String name) {
    return new Setup(name, genesisTime, pragueTime, osakaTime, quirks);
  }

  public Setup withGenesisTime(long seconds) {
    return new Setup(chainName, seconds, pragueTime, osakaTime, quirks);
  }

  public Setup withQuirks(Set<Quirk> all) {
    return new Setup(chainName, genesisTime, pragueTime, osakaTime, all);
  }

  /** For a block period below one second. Call it after {@link #withQuirks}. */
  public Setup subsecond() {
    Set<Quirk> all = EnumSet.of(Quirk.EQUAL_TIMESTAMPS);
    all.addAll(quirks);
    return withQuirks(all);
  }

  boolean has(Quirk quirk) {
    return quirks.contains(quirk);
  }

  /** The version of getPayload for a block of this time. */
  int version(long timestamp) {
    return timestamp >= osakaTime ? 5 : timestamp >= pragueTime ? 4 : 3;
  }

  /** The genesis file in the format of Geth. */
  String genesisFile() {
    ObjectNode file = Json.object();
    ObjectNode config = file.putObject("config").put("chainId", Transactions.CHAIN_ID);
    config.put("terminalTotalDifficulty", 0).put("shanghaiTime", 0).put("cancunTime", 0);
    if (pragueTime != NEVER) {
      config.put("pragueTime", pragueTime);
    }
    if (osakaTime != NEVER) {
      config.put("osakaTime", osakaTime);
    }
    file.put("timestamp", Json.hex(genesisTime)).put("gasLimit", Json.hex(30_000_000));
    file.putObject("alloc");
    return file.toPrettyString();
  }
}
