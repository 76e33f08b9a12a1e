package io.hotshot4j.rollup;

import io.hotshot4j.support.internal.ethereum.AbiWriter;
import io.hotshot4j.support.internal.http.RpcErrorException;
import java.io.IOException;
import java.util.Locale;
import java.util.Map;

/** Explains why the bridge has refused a call. */
final class Reverts {
  private static final Map<String, String> ADVICE =
      Map.of(
          "NotOpen()",
          "the bridge is not open yet. It opens when the chain has followed it to a finalized L1"
              + " block, and a node with a payer has confirmed that; try again later",
          "Overdue()",
          "the bridge takes no deposits, because a message is overdue: the chain has stopped"
              + " following L1, or no node with a payer runs. Ask the chain's operators",
          "InvalidAmount(uint256)",
          "the deposit would raise the bridge's balance to 2^63 gwei; deposit less",
          "UnknownRoot(uint64)",
          "the bridge has not stored the root that this claim needs: L1 has reorganized, the"
              + " provider lags, or the claim is for another bridge. Fetch the claim again",
          "NotWithdrawn()",
          "the claim does not prove a withdrawal from this bridge: it was altered, or is for another"
              + " bridge. Fetch it again, from another node if this repeats",
          "PaymentFailed(address,uint256)",
          "the recipient has code on L1 that refuses ether. The withdrawal stays unpaid, so claim it"
              + " again if that changes");

  private Reverts() {}

  /** Returns the reason in words, or the error itself if it is not one of the bridge's. */
  static IOException explained(RpcErrorException error) {
    return ADVICE.entrySet().stream()
        .filter(each -> has(error, each.getKey()))
        .map(each -> new IOException(each.getValue(), error))
        .findFirst()
        .orElse(error);
  }

  /** Clients put the output into the data as it is, after a text, or into a nested object. */
  private static boolean has(RpcErrorException error, String signature) {
    String output = String.valueOf(error.data().plain()).toLowerCase(Locale.ROOT);
    return output.contains("0x" + AbiWriter.selector(signature).toHex());
  }
}
