package io.hotshot4j.ethereum.internal.l1;

import io.hotshot4j.support.internal.text.SettingName;

/** The names of the configuration settings that error messages about L1 tell users to check. */
public final class L1AdviceNames {
  public static final SettingName PROTOCOL_VERSION =
      new SettingName("PROTOCOL_VERSION", "NodeBuilder.protocolVersion");
  public static final SettingName L1_PROVIDER = new SettingName("L1_PROVIDER", "Ethereum.builder");
  public static final SettingName STAKE_TABLE =
      new SettingName("STAKE_TABLE", "the table in L1Contracts.memberUrls");
  public static final SettingName NODE_URLS = new SettingName("NODE_URLS", "the list of node URLs");
  public static final SettingName GAS_PER_DAY =
      new SettingName("GAS_PER_DAY", "the builder's gasPerDay");
  public static final SettingName MAX_GAS_PRICE =
      new SettingName("MAX_GAS_PRICE", "the builder's maxGasPrice");
  public static final SettingName PAYMENT_GAS_PRICE =
      new SettingName("PAYMENT_GAS_PRICE", "PaymentOptions.withMaxGasPrice");
  public static final SettingName ROLLUP_BRIDGE =
      new SettingName("ROLLUP_BRIDGE", "Rollup.deployment");

  private L1AdviceNames() {}
}
