package io.hotshot4j.ethereum.internal.l1;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.ethereum.internal.http.Rpc;
import io.hotshot4j.ethereum.internal.http.RpcErrorException;
import io.hotshot4j.ethereum.internal.http.RpcException;
import io.hotshot4j.ethereum.internal.types.EthereumAddress;
import io.hotshot4j.support.internal.json.Json;
import io.hotshot4j.support.internal.json.JsonException;
import java.io.IOException;
import java.math.BigInteger;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** The recipient, data and value of a transaction. Without a recipient, it creates a contract. */
record Call(Optional<EthereumAddress> to, Bytes data, BigInteger wei) {
  /**
   * The factor by which the gas limit exceeds the estimate, because the state may change before the
   * transaction is mined.
   */
  private static final double MARGIN = 1.2;

  /** Extracts the recipient, data and value from a JSON-RPC transaction object. */
  static Call of(Json transaction) throws JsonException {
    Json to = transaction.field("to");
    return new Call(
        to.isNull()
            ? Optional.empty()
            : Optional.of(new EthereumAddress(to.bytes(EthereumAddress.LENGTH))),
        transaction.field("input").bytes(),
        transaction.field("value").quantity());
  }

  Map<String, String> toJson() {
    Map<String, String> fields = new HashMap<>();
    to.ifPresent(address -> fields.put("to", address.toString()));
    fields.put("input", "0x" + data.toHex());
    fields.put("value", "0x" + wei.toString(16));
    return fields;
  }

  /**
   * Returns a gas limit for this call: the provider's estimate plus a margin. The block must be a
   * mined one, because in the pending block a stuck transaction makes its own replacement revert.
   */
  long estimate(Rpc l1, EthereumAddress from, String block) throws IOException {
    Map<String, String> request = new HashMap<>();
    request.put("from", from.toString());
    request.put("data", "0x" + data.toHex());
    to.ifPresent(address -> request.put("to", address.toString()));
    if (wei.signum() > 0) {
      request.put("value", "0x" + wei.toString(16));
    }
    try {
      long gas = l1.call("eth_estimateGas", request, block).counter();
      if (gas == 0 || gas > Integer.MAX_VALUE) {
        throw new RpcException(l1.server() + " estimates an impossible " + gas + " gas");
      }
      return (long) (gas * MARGIN);
    } catch (RpcErrorException e) {
      throw new L1Fault(L1Fault.Kind.WOULD_REVERT, Reverts.explain(e).orElseThrow(() -> e));
    }
  }
}
