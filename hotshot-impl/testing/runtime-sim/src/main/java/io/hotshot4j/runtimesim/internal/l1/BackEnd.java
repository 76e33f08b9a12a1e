package io.hotshot4j.runtimesim.internal.l1;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Sha256;
import io.hotshot4j.ethereum.internal.http.RpcErrorException;
import io.hotshot4j.ethereum.internal.types.EthereumAddress;
import io.hotshot4j.ethereum.internal.types.Keccak;
import io.hotshot4j.settlement.internal.l1.BridgeCreation;
import io.hotshot4j.support.internal.json.Json;
import io.hotshot4j.support.internal.json.JsonException;
import java.math.BigInteger;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Answers one JSON-RPC request as an Ethereum client would. The caller holds the model's lock.
 *
 * @param head the latest block that the client has
 * @param oldestState the first block whose state it still has
 */
record BackEnd(ModelL1 l1, long head, long oldestState) {
  static final String NO_STATE = "historical state is not available";
  static final String NO_FUNDS = "insufficient funds for gas * price + value";

  private static final BigInteger TIP = BigInteger.valueOf(1_000_000);

  /** The program with which {@code ParentChain} tests the EVM. */
  private static final Bytes PROBE =
      Bytes.ofHex("435f5260205f60205e465f52602060405f5f60025afa5060605ff3");

  @Nullable Object answer(String method, List<Json> given) throws JsonException {
    String tag =
        given.size() > 1 && given.getLast().plain() instanceof String last ? last : "latest";
    return switch (method) {
      case "web3_clientVersion" -> "model";
      case "eth_chainId" -> Json.quantity(ModelL1.CHAIN_ID);
      case "eth_blockNumber" -> Json.quantity(head);
      case "eth_gasPrice" -> hex(l1.baseFee.add(TIP));
      case "eth_maxPriorityFeePerGas" -> hex(TIP);
      case "eth_getBlockByNumber" -> block(number(given.get(0).text()), given.get(1).isTrue());
      case "eth_getBalance" -> hex(ledger(tag).balance(address(given.get(0))));
      case "eth_getTransactionCount" -> Json.quantity(nonce(address(given.get(0)), tag));
      case "eth_getCode" -> hex(code(address(given.get(0)), tag));
      case "eth_getStorageAt" -> hex(storage(address(given.get(0)), given.get(1).quantity(), tag));
      case "eth_call" -> hex(call(message(given.get(0)), tag));
      case "eth_estimateGas" -> {
        Message message = message(given.get(0));
        call(message, tag);
        yield Json.quantity(message.gas());
      }
      case "eth_sendRawTransaction" -> l1.pool.add(given.get(0).bytes(), l1.latest()).toString();
      case "eth_getTransactionReceipt" ->
          mined(given.get(0).hash()).map(this::receipt).orElse(null);
      case "eth_getTransactionByHash" -> {
        Hash hash = given.get(0).hash();
        yield l1.pool
            .find(hash)
            .or(() -> mined(hash).map(ModelL1.Receipt::transaction))
            .map(BackEnd::transaction)
            .orElse(null);
      }
      case "eth_getLogs" -> logs(given.get(0));
      default -> throw error(-32_601, "the method " + method + " does not exist", null);
    };
  }

  private long number(String tag) {
    return switch (tag) {
      case "latest" -> head;
      case "pending" -> head + 1;
      case "safe", "finalized" -> l1.finalizedAt(head);
      default -> Long.decode(tag);
    };
  }

  private Ledger ledger(String tag) throws RpcErrorException {
    long number = number(tag);
    if (tag.equals("pending")) {
      return head == l1.head() ? l1.nextBlock().ledger() : l1.ledgerAt(number);
    }
    if (number > head || number < oldestState) {
      throw error(number > head ? "header not found" : NO_STATE);
    }
    return l1.ledgerAt(number);
  }

  private long nonce(EthereumAddress owner, String tag) throws RpcErrorException {
    return tag.equals("pending")
        ? l1.pool.nextNonce(owner, l1.ledgerAt(head))
        : ledger(tag).nonce(owner);
  }

  private Bytes code(EthereumAddress address, String tag) throws RpcErrorException {
    ModelContract contract = ledger(tag).contract(address);
    return contract != null
        ? contract.code()
        : Bytes.ofUtf8(address.equals(BridgeCreation.PROXY) ? "proxy" : "");
  }

  private Bytes storage(EthereumAddress address, BigInteger slot, String tag)
      throws RpcErrorException {
    ModelContract contract = ledger(tag).contract(address);
    if (contract instanceof ModelLightClient lightClient && slot.signum() == 0) {
      return lightClient.firstSlot();
    }
    if (contract != null) {
      throw error("the model has only slot 0 of a light client");
    }
    return Abi.zeros(Abi.WORD);
  }

  private Bytes call(Message message, String tag) throws RpcErrorException {
    Ledger ledger = ledger(tag);
    if (message.to().isEmpty() && message.data().equals(PROBE)) {
      return Abi.encode(ModelL1.CHAIN_ID, number(tag), Sha256.hash(Bytes.EMPTY));
    }
    if (ledger.balance(message.from()).compareTo(message.wei()) < 0) {
      throw error(NO_FUNDS);
    }
    try {
      return l1.execution(ledger, number(tag), message).run();
    } catch (Revert e) {
      throw error(3, "execution reverted", hex(e.output));
    }
  }

  private static Message message(Json call) throws JsonException {
    return new Message(
        call.has("from") ? address(call.field("from")) : EthereumAddress.ZERO,
        call.has("to") ? Optional.of(address(call.field("to"))) : Optional.empty(),
        call.has("data") ? call.field("data").bytes() : Bytes.EMPTY,
        call.has("value") ? call.field("value").quantity() : BigInteger.ZERO);
  }

  private @Nullable Object block(long number, boolean isFull) {
    if (number > head) {
      return null;
    }
    Map<String, Object> fields = new LinkedHashMap<>();
    fields.put("number", Json.quantity(number));
    fields.put("hash", l1.hashOf(number).toString());
    fields.put("timestamp", Json.quantity(l1.timeOf(number)));
    fields.put("baseFeePerGas", hex(l1.baseFee));
    if (isFull) {
      fields.put(
          "transactions",
          l1.receipts(number, number)
              .map(ModelL1.Receipt::transaction)
              .filter(it -> it.signed().isPresent())
              .map(BackEnd::transaction)
              .toList());
    }
    return fields;
  }

  private Optional<ModelL1.Receipt> mined(Hash hash) {
    return l1.receipts(0, head).filter(it -> it.transaction().hash().equals(hash)).findFirst();
  }

  private static Object transaction(Pool.Entry entry) {
    Map<String, Object> fields = new LinkedHashMap<>();
    fields.put("hash", entry.hash().toString());
    fields.put("from", hex(entry.message().from().bytes()));
    fields.put("input", hex(entry.message().data()));
    fields.put("to", entry.message().to().map(it -> hex(it.bytes())).orElse(null));
    fields.put("value", hex(entry.message().wei()));
    entry
        .signed()
        .ifPresent(it -> {
          fields.put("nonce", Json.quantity(it.nonce()));
          fields.put("gas", Json.quantity(it.gasLimit()));
          fields.put("maxFeePerGas", hex(it.maxFee()));
          fields.put("maxPriorityFeePerGas", hex(it.maxPriorityFee()));
        });
    return fields;
  }

  private Object receipt(ModelL1.Receipt receipt) {
    Map<String, Object> fields = place(receipt);
    fields.put("status", receipt.succeeded() ? "0x1" : "0x0");
    fields.put("gasUsed", Json.quantity(receipt.gas()));
    fields.put("effectiveGasPrice", hex(receipt.price()));
    fields.put("logs", receipt.logs().stream().map(it -> log(receipt, it)).toList());
    Pool.Entry entry = receipt.transaction();
    if (entry.message().to().isEmpty()) {
      long nonce = entry.signed().orElseThrow().nonce();
      fields.put("contractAddress", hex(entry.message().from().created(nonce).bytes()));
    }
    return fields;
  }

  /** Supports the filters of {@code Contract.logs}: one address and one event. */
  private Object logs(Json filter) throws JsonException {
    EthereumAddress address = address(filter.field("address"));
    Hash event = filter.field("topics").items().getFirst().hash();
    long to = Math.min(head, number(filter.field("toBlock").text()));
    return l1.receipts(number(filter.field("fromBlock").text()), to)
        .flatMap(receipt ->
            receipt.logs().stream()
                .filter(it -> it.address().equals(address) && topic(it).equals(event))
                .map(it -> log(receipt, it)))
        .toList();
  }

  private Object log(ModelL1.Receipt receipt, Execution.Log log) {
    Stream<Object> topics =
        Stream.concat(Stream.of(topic(log)), log.arguments().stream().limit(log.indexed()));
    Map<String, Object> fields = place(receipt);
    fields.put("address", hex(log.address().bytes()));
    fields.put("topics", topics.map(it -> hex(Abi.encode(it))).toList());
    fields.put("data", hex(Abi.encode(log.arguments().stream().skip(log.indexed()).toArray())));
    return fields;
  }

  private static Hash topic(Execution.Log log) {
    return Keccak.hash(Bytes.ofUtf8(log.event()));
  }

  private Map<String, Object> place(ModelL1.Receipt receipt) {
    Map<String, Object> fields = new LinkedHashMap<>();
    fields.put("transactionHash", receipt.transaction().hash().toString());
    fields.put("blockNumber", Json.quantity(receipt.block()));
    fields.put("blockHash", l1.hashOf(receipt.block()).toString());
    return fields;
  }

  private static EthereumAddress address(Json text) throws JsonException {
    return new EthereumAddress(text.bytes(EthereumAddress.LENGTH));
  }

  private static String hex(Bytes bytes) {
    return "0x" + bytes.toHex();
  }

  private static String hex(BigInteger number) {
    return "0x" + number.toString(16);
  }

  static RpcErrorException error(String reason) {
    return error(-32_000, reason, null);
  }

  static RpcErrorException error(int code, String reason, @Nullable String data) {
    return new RpcErrorException(reason, code, reason, Json.of("the error's data", data));
  }
}
