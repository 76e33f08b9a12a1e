package io.hotshot4j.runtime.internal.application;

import io.hotshot4j.api.app.Application;
import io.hotshot4j.api.app.DispersedApplication;
import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.BlockHeader;
import io.hotshot4j.api.types.EpochHistory;
import java.util.function.Predicate;

/**
 * Selects the blocks whose dispersed payload a member validates before it votes (W2). Any thread.
 */
public record PayloadValidationPolicy(Application application, EpochHistory epochs)
    implements Predicate<Block> {
  @Override
  public boolean test(Block block) {
    return application instanceof DispersedApplication
        && epochs.membership(block.leaf().epoch()).orElseThrow().hasSettlementTree()
        && ask(block.header());
  }

  /**
   * Returns whether the application needs the payload to validate this header, regardless of the
   * protocol version. Returns true if the application throws.
   */
  public boolean ask(BlockHeader header) {
    try {
      return ((DispersedApplication) application).needsPayload(header);
    } catch (RuntimeException _) {
      // Failure policy: requires the payload if the application throws. A leader's malformed header
      // must neither stop this node nor get a vote without payload validation (rule W2).
      return true;
    }
  }
}
