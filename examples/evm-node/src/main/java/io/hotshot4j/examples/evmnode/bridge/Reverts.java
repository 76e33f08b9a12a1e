package io.hotshot4j.examples.evmnode.bridge;

import io.hotshot4j.support.internal.ethereum.AbiWriter;
import io.hotshot4j.support.internal.http.RpcErrorException;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** Explains why the bridge has refused a call. */
final class Reverts {
  private static final Map<String, String> ADVICE =
      Map.of(
          "NotOpen()",
          "the bridge is not open yet: its first message has not been confirmed. A node with"
              + " --light-client, --l1-inbox and --sequencer-mnemonic does that; try again later",
          "Overdue()",
          "the bridge takes no deposits, because a message is overdue: the chain has stopped"
              + " following L1, or no node confirms its messages. Ask the chain's operators",
          "InvalidAmount(uint256)",
          "a deposit must be a whole number of gwei, from 1 to 2^63 - 1",
          "InvalidRecipient(address)",
          "nobody could spend a deposit to address zero or the exit address; check --to",
          "BeforeOpening(uint64,uint64)",
          "the transfer was made before the bridge opened. It can be paid only if somebody confirms"
              + " a header below it that had delivered the bridge's first message",
          "PaymentFailed(address,uint256)",
          "the payment failed: the signer's account has code on L1 that refuses ether, or the bridge"
              + " has too little. The transfer stays unpaid, so try again when that has changed",
          "AlreadyPaid(bytes32)",
          "the bridge has paid this transfer already",
          "UnsupportedType(uint8)",
          "the bridge pays only transactions of type 0, 1 or 2, so these coins are lost");

  private Reverts() {}

  /** Returns what the user should know, if the error is one that another proof would not avoid. */
  static Optional<String> explain(RpcErrorException error) {
    // Clients put the output into the data as it is, after a text, or into a nested object.
    String output = String.valueOf(error.data().plain()).toLowerCase(Locale.ROOT);
    return ADVICE.entrySet().stream()
        .filter(each -> output.contains("0x" + AbiWriter.selector(each.getKey()).toHex()))
        .map(Map.Entry::getValue)
        .findFirst();
  }
}
