package io.hotshot4j.examples.l2adaptor.rpc;

import io.hotshot4j.api.types.Hash;
import io.hotshot4j.ethereum.internal.types.AccessEntry;
import io.hotshot4j.ethereum.internal.types.EthereumAddress;
import io.hotshot4j.ethereum.internal.types.EthereumTransaction;
import io.hotshot4j.ethereum.internal.types.EthereumTransaction.Type;
import io.hotshot4j.ethereum.internal.types.SignedTransaction;
import io.hotshot4j.support.internal.json.Json;
import java.math.BigInteger;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** A transaction without a block, as Ethereum nodes show it. */
final class PendingTransaction {
  private PendingTransaction() {}

  static ObjectNode json(SignedTransaction signed) {
    EthereumTransaction transaction = signed.transaction();
    @Nullable String to = transaction.to().map(EthereumAddress::toString).orElse(null);
    ObjectNode json = JsonNodeFactory.instance.objectNode();
    json.putNull("blockHash").putNull("blockNumber").putNull("transactionIndex");
    json.put("hash", signed.hash().toString())
        .put("type", Json.quantity(transaction.type().ordinal()))
        .put("chainId", Json.quantity(transaction.chainId()))
        .put("from", signed.sender().toString())
        .put("to", to)
        .put("nonce", Json.quantity(transaction.nonce()))
        .put("gas", Json.quantity(transaction.gasLimit()))
        .put("gasPrice", quantity(transaction.maxFee()))
        .put("value", quantity(transaction.value()))
        .put("input", "0x" + transaction.data().toHex());
    int parity = signed.signature().parity();
    if (transaction.type() == Type.LEGACY) {
      json.put("v", Json.quantity(2 * transaction.chainId() + 35 + parity));
    } else {
      json.put("v", Json.quantity(parity)).put("yParity", Json.quantity(parity));
      accessList(json.putArray("accessList"), transaction);
    }
    if (transaction.type() == Type.DYNAMIC_FEE) {
      json.put("maxFeePerGas", quantity(transaction.maxFee()))
          .put("maxPriorityFeePerGas", quantity(transaction.maxPriorityFee()));
    }
    return json.put("r", quantity(signed.signature().r()))
        .put("s", quantity(signed.signature().s()));
  }

  private static void accessList(ArrayNode json, EthereumTransaction transaction) {
    for (AccessEntry entry : transaction.accessList()) {
      ArrayNode keys =
          json.addObject().put("address", entry.address().toString()).putArray("storageKeys");
      entry.keys().stream().map(Hash::toString).forEach(keys::add);
    }
  }

  private static String quantity(BigInteger value) {
    return "0x" + value.toString(16);
  }
}
