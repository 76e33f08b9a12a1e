package io.hotshot4j.runtime.internal.context;

import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.support.internal.text.SettingName;
import java.util.List;

/**
 * An operator's consent to one joint recovery, in which the members together restart a chain that
 * has halted because too many of them lost their safety records.
 *
 * @param height that of the last decided block
 * @param leaf the commitment of that block
 * @param absent the members that do not take part
 * @param isFromBackups whether the operator gives up all blocks above that one
 */
public record JointRecoveryConsent(
    BlockHeight height, Hash leaf, List<PublicKey> absent, boolean isFromBackups) {
  /** Copies the list. */
  public JointRecoveryConsent {
    absent = List.copyOf(absent);
  }

  /** Creates a plan that loses no decided block. */
  public JointRecoveryConsent(BlockHeight height, Hash leaf, List<PublicKey> absent) {
    this(height, leaf, absent, false);
  }

  /** Returns the setting by which the operator has given this plan. */
  public SettingName setting() {
    return isFromBackups ? SettingName.RECOVER_FROM_BACKUPS : SettingName.RECOVER_FROM;
  }

  /** Formats a block as {@code height:commitment}, the form in which operators specify it. */
  public static String name(Block block) {
    return block.height() + ":" + block.commitment();
  }

  /**
   * Returns the text that advises the operator of a member that cannot rejoin to restart all
   * members for a recovery from this last decided block.
   */
  public static String advice(String block) {
    return "if members with a third of the stake have lost their safety records, restart all members for a joint recovery with "
        + SettingName.RECOVER_FROM.with(block);
  }
}
