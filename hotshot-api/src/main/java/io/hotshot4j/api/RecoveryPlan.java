package io.hotshot4j.api;

import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.PublicKey;
import java.util.List;

/**
 * The operators' plan for one joint recovery, in which the members together restart a chain that
 * has halted because too many of them lost their safety records.
 *
 * @param height that of the last decided block
 * @param leaf the commitment of that block
 * @param absent the members that do not take part
 * @param isFromBackups whether the operators give up all blocks above that one
 */
public record RecoveryPlan(
    BlockHeight height, Hash leaf, List<PublicKey> absent, boolean isFromBackups) {
  /** Copies the list. */
  public RecoveryPlan {
    absent = List.copyOf(absent);
  }
}
