package io.hotshot4j.examples.l2adaptor.feed;

import com.fasterxml.jackson.databind.JsonNode;
import io.hotshot4j.examples.ethereum.JsonRpcClient;
import io.hotshot4j.support.internal.ethereum.EthereumAddress;
import java.io.IOException;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The fields of an L2 block that the feed reads. Hashes are in JSON-RPC's form. */
record Header(
    long number,
    String hash,
    String parent,
    long timeSeconds,
    EthereumAddress miner,
    BigInteger baseFee,
    long gasLimit,
    long gasUsed,
    List<String> transactions) {
  private static final BigInteger FEE_CHANGE_DENOMINATOR = BigInteger.valueOf(8);

  /** Reads a result of {@code eth_getBlockByNumber} without full transactions. */
  static Header of(JsonNode block) throws IOException {
    if (!block.path("transactions").isArray()) {
      throw new IOException("the rollup node did not return a block that it should have");
    }
    List<String> transactions = new ArrayList<>();
    block.path("transactions").forEach(hash -> transactions.add(hash.asText()));
    try {
      return new Header(
          quantity(block.path("number")).longValueExact(),
          block.path("hash").asText(),
          block.path("parentHash").asText(),
          quantity(block.path("timestamp")).longValueExact(),
          EthereumAddress.parse(block.path("miner").asText()),
          quantity(block.path("baseFeePerGas")),
          quantity(block.path("gasLimit")).longValueExact(),
          quantity(block.path("gasUsed")).longValueExact(),
          transactions);
    } catch (IllegalArgumentException | ArithmeticException e) {
      throw new IOException("the rollup node returned an invalid block: " + e.getMessage(), e);
    }
  }

  static BigInteger quantity(JsonNode quantity) throws IOException {
    return JsonRpcClient.quantity(quantity, "the rollup node");
  }

  /** Returns the next block's base fee by EIP-1559. Anvil keeps that of block 0, and a zero. */
  BigInteger nextBaseFee() {
    long target = gasLimit / 2;
    if (number == 0 || baseFee.signum() == 0) {
      return baseFee;
    }
    BigInteger change =
        baseFee
            .multiply(BigInteger.valueOf(gasUsed - target))
            .divide(BigInteger.valueOf(target).multiply(FEE_CHANGE_DENOMINATOR));
    return baseFee.add(gasUsed > target ? change.max(BigInteger.ONE) : change);
  }

  /** Returns the tip of a chain that ends with this block. */
  Tip tip(Position position, Optional<Tip.Start> start) {
    return new Tip(
        number, timeSeconds, transactions.isEmpty(), nextBaseFee(), gasLimit, position, start);
  }
}
