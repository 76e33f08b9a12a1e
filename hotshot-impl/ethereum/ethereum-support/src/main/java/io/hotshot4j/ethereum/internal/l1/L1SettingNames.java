package io.hotshot4j.ethereum.internal.l1;

import io.hotshot4j.support.internal.text.Setting;

/** The settings that messages about L1 and its contracts recommend. */
public final class L1SettingNames {
  public static final Setting PROTOCOL_VERSION =
      new Setting("PROTOCOL_VERSION", "NodeBuilder.protocolVersion");
  public static final Setting L1_PROVIDER = new Setting("L1_PROVIDER", "Ethereum.builder");
  public static final Setting STAKE_TABLE =
      new Setting("STAKE_TABLE", "the table in L1Contracts.memberUrls");
  public static final Setting NODE_URLS = new Setting("NODE_URLS", "the list of node URLs");
  public static final Setting GAS_PER_DAY = new Setting("GAS_PER_DAY", "the builder's gasPerDay");
  public static final Setting MAX_GAS_PRICE =
      new Setting("MAX_GAS_PRICE", "the builder's maxGasPrice");
  public static final Setting PAYMENT_GAS_PRICE =
      new Setting("PAYMENT_GAS_PRICE", "PaymentOptions.withMaxGasPrice");
  public static final Setting ROLLUP_BRIDGE = new Setting("ROLLUP_BRIDGE", "Rollup.deploy");

  private L1SettingNames() {}
}
