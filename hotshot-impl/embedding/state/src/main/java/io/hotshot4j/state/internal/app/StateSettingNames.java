package io.hotshot4j.state.internal.app;

import io.hotshot4j.support.internal.text.Setting;

/**
 * The names of the settings that the state layer's log and error messages tell the operator to use.
 */
public final class StateSettingNames {
  public static final Setting ROLLUP_GENESIS =
      new Setting("ROLLUP_GENESIS", "Rollup.genesis(members, machine) or StateRules.third");
  public static final Setting APPROVE_RULES = new Setting("APPROVE_RULES", "approveRules");
  public static final Setting APPROVE_REFUND = new Setting("APPROVE_REFUND", "failL1Message");

  private StateSettingNames() {}
}
