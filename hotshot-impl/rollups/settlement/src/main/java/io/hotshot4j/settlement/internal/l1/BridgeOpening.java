package io.hotshot4j.settlement.internal.l1;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.ethereum.internal.http.RpcErrorException;
import io.hotshot4j.ethereum.internal.l1.Contract;
import io.hotshot4j.ethereum.internal.l1.L1Client;
import io.hotshot4j.ethereum.internal.l1.LogSearch;
import io.hotshot4j.ethereum.internal.types.AbiWriter;
import io.hotshot4j.ethereum.internal.types.Keccak;
import io.hotshot4j.support.internal.json.Json;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/**
 * Finds out whether an EVM chain's bridge has opened, that is, has had its first message confirmed.
 * It works with providers that lack the state of old L1 blocks.
 */
public final class BridgeOpening {
  private static final Hash OPENED = Keccak.hash(Bytes.ofUtf8("Opened(uint64)"));

  /**
   * How many blocks below L1's head the log search ends, so that even a lagging server has them.
   */
  private static final int DEPTH = 8;

  private static final int MAX_BLOCKS = 100_000;

  private BridgeOpening() {}

  /**
   * Returns whether the bridge has had its first message confirmed, as of the L1 block with this
   * tag or number.
   */
  public static boolean isOpen(Contract bridge, String block) throws IOException {
    Optional<Bytes> next = bridge.readAt(block, "next()", new AbiWriter(), 1);
    return next.isPresent() && Contract.number(next.get(), 0) > 0;
  }

  /** Returns whether the bridge has had its first message confirmed, as of L1's finalized block. */
  public static boolean isFinal(L1Client l1, Contract bridge) throws IOException {
    try {
      return isOpen(bridge, "finalized");
    } catch (RpcErrorException _) {
      return wasOpenIn(l1.finalized(), l1, bridge);
    }
  }

  /**
   * Returns whether the bridge was open in the finalized block, without that block's state. It was
   * if it is open in a recent block and has emitted no {@code Opened} event since the finalized
   * one.
   */
  private static boolean wasOpenIn(long finalized, L1Client l1, Contract bridge)
      throws IOException {
    long recent = Math.max(finalized, l1.head() - DEPTH);
    if (recent - finalized > MAX_BLOCKS) {
      throw new IOException(
          "L1 has finalized none of its last %d blocks, so this needs a provider with old state"
              .formatted(MAX_BLOCKS));
    }
    return isOpen(bridge, Json.quantity(recent))
        && LogSearch.newestFirst(bridge, List.of(OPENED), finalized + 1, recent)
            .nextFound()
            .isEmpty();
  }
}
