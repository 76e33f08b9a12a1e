package io.hotshot4j.ethereum.internal.l1;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.ethereum.internal.http.Rpc;
import io.hotshot4j.ethereum.internal.http.RpcErrorException;
import io.hotshot4j.ethereum.internal.types.EthereumAddress;
import io.hotshot4j.support.internal.json.Json;
import java.io.IOException;
import java.math.BigInteger;
import java.util.Map;

/** Asks L1 what an address would do with ether that a bridge pays to it. */
public final class EtherRecipients {
  /** The smallest amount that a bridge pays: 1 gwei. */
  private static final long WEI = 1_000_000_000;

  private EtherRecipients() {}

  /** Returns whether an address has any code. */
  public static boolean hasCode(Rpc l1, EthereumAddress address) throws IOException {
    return !code(l1, address).isEmpty();
  }

  /** Returns whether an address has code, other than a delegation by its key under EIP-7702. */
  public static boolean isContract(Rpc l1, EthereumAddress address) throws IOException {
    Bytes code = code(l1, address);
    return !code.isEmpty() && !code.toHex().startsWith("ef0100");
  }

  /**
   * Returns whether the code at {@code to} refuses a payment from {@code bridge}, by simulating
   * one. A contract that takes the ether and cannot pass it on is not detected.
   */
  public static boolean refusesEther(Rpc l1, EthereumAddress bridge, EthereumAddress to)
      throws IOException {
    if (!hasCode(l1, to)) {
      return false;
    }
    if (l1.balance(bridge.toString()).compareTo(BigInteger.valueOf(WEI)) >= 0) {
      return fails(l1, payment(bridge, to, WEI), "latest");
    }
    try {
      var funded = Map.of(bridge.toString(), Map.of("balance", Json.quantity(WEI)));
      return fails(l1, payment(bridge, to, WEI), "latest", funded);
    } catch (RpcErrorException _) {
      // Not every provider overrides state. Most contracts that refuse ether refuse this call too.
      return fails(l1, payment(bridge, to, 0), "latest");
    }
  }

  private static Bytes code(Rpc l1, EthereumAddress address) throws IOException {
    return l1.call("eth_getCode", address.toString(), "latest").bytes();
  }

  private static Map<String, String> payment(EthereumAddress from, EthereumAddress to, long wei) {
    return Map.of("from", from.toString(), "to", to.toString(), "value", Json.quantity(wei));
  }

  private static boolean fails(Rpc l1, Object... call) throws IOException {
    try {
      l1.call("eth_call", call);
      return false;
    } catch (RpcErrorException e) {
      if (e.isExecutionFailure()) {
        return true;
      }
      throw e;
    }
  }
}
