package io.hotshot4j.ethereum.internal.l1;

import io.hotshot4j.ethereum.internal.http.Rpc;
import io.hotshot4j.support.internal.json.Json;
import java.io.IOException;

/**
 * Checks transaction receipts. A gateway's cache, or a server on a stale fork, can return one of a
 * block that a reorganization has removed, so its block number alone proves nothing.
 */
public final class Receipts {
  private Receipts() {}

  /**
   * Returns whether a provider's answer is a receipt whose block is in the chain now. The receipt
   * is final if that block's number was final before this call.
   */
  public static boolean isCanonical(Rpc l1, Json receipt) throws IOException {
    if (!receipt.isObject() || !receipt.field("blockNumber").isText()) {
      return false;
    }
    String number = Json.quantity(receipt.field("blockNumber").counter());
    Json block = l1.call("eth_getBlockByNumber", number, false);
    return !block.isNull() && block.field("hash").hash().equals(receipt.field("blockHash").hash());
  }
}
