package io.hotshot4j.state.internal.app;

import io.hotshot4j.support.internal.text.SettingName;

/**
 * The names of the settings that the state layer's log and error messages tell the operator to use.
 */
public final class StateAdviceNames {
  public static final SettingName ROLLUP_GENESIS =
      new SettingName("ROLLUP_GENESIS", "StateRules.newest or Rollup.genesis");
  public static final SettingName APPROVE_RULES = new SettingName("APPROVE_RULES", "approveRules");
  public static final SettingName APPROVE_REFUND =
      new SettingName("APPROVE_REFUND", "failL1Message");

  private StateAdviceNames() {}
}
