package io.hotshot4j.runtime.internal.context;

import io.hotshot4j.api.RecoveryPlan;
import io.hotshot4j.api.types.Block;
import io.hotshot4j.support.internal.text.SettingName;

/** The words in which messages tell operators about a joint recovery. */
public final class RecoveryAdvice {
  private RecoveryAdvice() {}

  /** Returns the call or command by which the operator has given a plan. */
  public static SettingName setting(RecoveryPlan plan) {
    return plan.isFromBackups() ? SettingName.RECOVER_FROM_BACKUPS : SettingName.RECOVER_FROM;
  }

  /** Formats a block as {@code height:commitment}, the form in which operators specify it. */
  public static String name(Block block) {
    return block.height() + ":" + block.commitment();
  }

  /**
   * Returns the advice for a member that cannot rejoin: to recover from this last decided block.
   */
  public static String advice(String block) {
    return "if members with a third of the stake have lost their safety records, stop each member and prepare a joint recovery with "
        + SettingName.RECOVER_FROM.with(block);
  }
}
