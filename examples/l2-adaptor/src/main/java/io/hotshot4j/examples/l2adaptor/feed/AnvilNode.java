package io.hotshot4j.examples.l2adaptor.feed;

import com.fasterxml.jackson.databind.JsonNode;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CanonicalWriter;
import io.hotshot4j.examples.ethereum.EthereumAddress;
import io.hotshot4j.examples.ethereum.EthereumTransaction;
import io.hotshot4j.examples.ethereum.JsonRpcClient;
import io.hotshot4j.examples.ethereum.JsonRpcClient.Call;
import io.hotshot4j.examples.ethereum.JsonRpcException;
import io.hotshot4j.examples.ethereum.SignedTransaction;
import java.io.IOException;
import java.math.BigInteger;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Drives an anvil node started with {@code --no-mining} and a {@code --timestamp} before HotShot's
 * first block. Mines one block per transaction, with the timestamp of its HotShot block. The
 * block's fee recipient encodes the {@link Position}, so the node's own chain is the cursor.
 *
 * <p>Anvil's pool is cleared before each transaction. Otherwise it would queue early transactions,
 * replace them by fee and carry leftovers into the next block, departing from HotShot's order.
 */
public final class AnvilNode implements RollupNode {
  private static final Logger LOG = LoggerFactory.getLogger(AnvilNode.class);

  /** In front of the place, so that no other address passes for one. */
  private static final Bytes MARK = Bytes.ofUtf8("hotshot4");

  private static final String LATEST = "latest";

  private final JsonRpcClient rpc;

  /** What was executed last, as far as is known here. */
  private Position last = Position.START;

  /** Creates a driver that calls anvil through this client. */
  public AnvilNode(JsonRpcClient rpc) {
    this.rpc = rpc;
  }

  @Override
  public Position position() throws IOException {
    last = positionOf(rpc.call("eth_getBlockByNumber", LATEST, false));
    return last;
  }

  /** Returns the position of the transaction in the given L2 block. */
  public Position positionOf(long block) throws IOException {
    return positionOf(rpc.call("eth_getBlockByNumber", "0x" + Long.toHexString(block), false));
  }

  private static Position positionOf(JsonNode head) throws IOException {
    try {
      return positionOf(EthereumAddress.parse(head.path("miner").asText()));
    } catch (IllegalArgumentException e) {
      throw new IOException("the rollup node's last block has no fee recipient", e);
    }
  }

  static Position positionOf(EthereumAddress feeRecipient) {
    Bytes bytes = feeRecipient.bytes();
    if (!bytes.slice(0, MARK.length()).equals(MARK)) {
      return Position.START;
    }
    return new Position(
        bytes.asReadOnlyBuffer().getLong(MARK.length()),
        bytes.asReadOnlyBuffer().getInt(MARK.length() + Long.BYTES));
  }

  static EthereumAddress feeRecipient(Position at) {
    return new EthereumAddress(
        new CanonicalWriter(EthereumAddress.LENGTH)
            .raw(MARK)
            .i64(at.height())
            .i32(at.index())
            .toBytes());
  }

  @Override
  public Optional<Skip> execute(SignedTransaction transaction, Position at, long timeSeconds)
      throws IOException {
    String sender = transaction.sender().toString();
    List<JsonNode> state =
        rpc.call(
            List.of(
                new Call("anvil_dropAllTransactions"),
                new Call("eth_getTransactionCount", sender, LATEST),
                new Call("eth_getBalance", sender, LATEST),
                new Call("eth_getBlockByNumber", "pending", false),
                new Call("eth_getBlockByNumber", LATEST, false)));
    JsonNode head = state.get(4);
    if (!positionOf(head).equals(last)) {
      throw new IOException("the node has lost blocks, or another process is feeding it");
    }
    Optional<Skip> skip =
        objection(
            transaction.transaction(),
            number(state.get(1)),
            number(state.get(2)),
            number(state.get(3).path("baseFeePerGas")),
            number(state.get(3).path("gasLimit")));
    return skip.isPresent()
        ? skip
        : mine(transaction, at, Math.max(timeSeconds, number(head.path("timestamp")).longValue()));
  }

  static Optional<Skip> objection(
      EthereumTransaction transaction,
      BigInteger nonce,
      BigInteger balance,
      BigInteger baseFee,
      BigInteger gasLimit) {
    int order = BigInteger.valueOf(transaction.nonce()).compareTo(nonce);
    if (order != 0) {
      return Optional.of(
          new Skip(
              "nonce is " + transaction.nonce() + ", but the account's next nonce is " + nonce,
              order > 0));
    }
    if (transaction.upfrontCost().compareTo(balance) > 0) {
      return skip(
          "costs up to " + transaction.upfrontCost() + " wei, but the balance is " + balance);
    }
    if (transaction.maxFee().compareTo(baseFee) < 0) {
      return skip("fee cap is " + transaction.maxFee() + " wei, but the base fee is " + baseFee);
    }
    if (BigInteger.valueOf(transaction.gasLimit()).compareTo(gasLimit) > 0) {
      return skip(
          "gas limit is " + transaction.gasLimit() + ", but the block limit is " + gasLimit);
    }
    return Optional.empty();
  }

  private static Optional<Skip> skip(String reason) {
    return Optional.of(new Skip(reason, false));
  }

  /** Call by call: anvil carries out what comes in one request in any order. */
  private Optional<Skip> mine(SignedTransaction transaction, Position at, long time)
      throws IOException {
    rpc.call("anvil_setCoinbase", feeRecipient(at).toString());
    try {
      rpc.call("eth_sendRawTransaction", "0x" + transaction.encoded().toHex());
    } catch (JsonRpcException e) {
      // The same everywhere, since the same program refuses it in the same state.
      return skip("the rollup node rejected it: " + e.getMessage());
    }
    rpc.call("evm_mine", Map.of("timestamp", time));
    last = at;
    if (rpc.call("eth_getTransactionReceipt", transaction.hash().toString()).isNull()) {
      LOG.warn("transaction {} was accepted but is missing from its block", transaction.hash());
      return skip("the rollup node did not include it in the block");
    }
    return Optional.empty();
  }

  private static BigInteger number(JsonNode quantity) throws IOException {
    return JsonRpcClient.quantity(quantity, "the rollup node");
  }
}
