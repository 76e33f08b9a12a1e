package io.hotshot4j.settlement.internal.l1;

import io.hotshot4j.ethereum.internal.l1.Contract;
import io.hotshot4j.ethereum.internal.l1.ContractFlag;
import io.hotshot4j.ethereum.internal.types.AbiWriter;
import java.io.IOException;

/**
 * Finds out whether an EVM chain's bridge has opened, that is, has had its first message confirmed.
 * It works with providers that lack the state of old L1 blocks.
 */
public final class BridgeOpening {
  private BridgeOpening() {}

  /**
   * Returns whether the bridge has had its first message confirmed, as of the L1 block with this
   * tag or number.
   */
  public static boolean isOpen(Contract bridge, String block) throws IOException {
    return flag(bridge).isSetIn(block);
  }

  /** Returns whether the bridge has had its first message confirmed, as of L1's finalized block. */
  public static boolean isFinal(Contract bridge) throws IOException {
    return flag(bridge).isFinal();
  }

  private static ContractFlag flag(Contract bridge) {
    return new ContractFlag(bridge, "next()", new AbiWriter(), "Opened(uint64)");
  }
}
