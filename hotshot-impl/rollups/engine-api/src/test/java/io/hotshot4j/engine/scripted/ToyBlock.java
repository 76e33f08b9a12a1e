package io.hotshot4j.engine.scripted;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Hash;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.List;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * A block of the toy chain. As in Ethereum, its hash covers every field of the payload, the beacon
 * root and the execution requests.
 */
public final class ToyBlock {
  private static final List<String> QUANTITIES =
      List.of(
          "blockNumber",
          "gasLimit",
          "gasUsed",
          "timestamp",
          "baseFeePerGas",
          "blobGasUsed",
          "excessBlobGas");
  private static final List<String> DATA =
      List.of(
          "parentHash",
          "feeRecipient",
          "stateRoot",
          "receiptsRoot",
          "logsBloom",
          "prevRandao",
          "extraData");

  private final ObjectNode payload;
  private final Hash beaconRoot;
  private final List<String> requests;
  private final Hash hash;
  private final Hash parentHash;
  private final long number;

  /** Computes the hash, whatever the payload claims. */
  ToyBlock(JsonNode payload, Hash beaconRoot, List<String> requests) {
    List<String> parts = new ArrayList<>();
    for (String field : QUANTITIES) {
      Json.number(payload.path(field));
      parts.add(payload.path(field).asString(""));
    }
    DATA.forEach(field -> parts.add(Json.hex(Json.bytes(payload.path(field).asString("")))));
    Json.data(payload, "feeRecipient", 20);
    Json.data(payload, "logsBloom", 256);
    parts.addAll(Json.strings(payload.path("transactions")));
    if (!payload.path("withdrawals").isArray()) {
      throw RpcError.invalidParams("withdrawals are missing");
    }
    payload.path("withdrawals").forEach(each -> parts.add("w" + withdrawal(each)));
    parts.add("root " + beaconRoot);
    parts.addAll(requests);
    this.hash = digest(parts);
    this.payload = payload.deepCopy().asObject().put("blockHash", Json.hex(hash));
    this.beaconRoot = beaconRoot;
    this.requests = List.copyOf(requests);
    this.parentHash = Json.hash(payload.path("parentHash"));
    this.number = Json.number(payload.path("blockNumber"));
  }

  static ToyBlock genesis(String name, long timestamp) {
    ObjectNode payload = template(Hash.ZERO, 0, timestamp, digest(List.of(name)), List.of());
    return new ToyBlock(payload, Hash.ZERO, List.of());
  }

  /** The child that the attributes of a fork choice ask for. */
  ToyBlock child(
      JsonNode attributes, List<String> transactions, List<String> requests, String salt) {
    long timestamp = Json.number(attributes.path("timestamp"));
    ObjectNode child =
        template(
            hash,
            number + 1,
            timestamp,
            execute(transactions, attributes.path("withdrawals"), salt),
            transactions);
    child.set("feeRecipient", attributes.path("suggestedFeeRecipient"));
    child.set("prevRandao", attributes.path("prevRandao"));
    child.set("withdrawals", attributes.path("withdrawals"));
    return new ToyBlock(child, Json.hash(attributes.path("parentBeaconBlockRoot")), requests);
  }

  private static ObjectNode template(
      Hash parent, long number, long timestamp, Hash stateRoot, List<String> transactions) {
    ObjectNode payload =
        Json.object()
            .put("parentHash", Json.hex(parent))
            .put("feeRecipient", Json.hex(new byte[20]))
            .put("stateRoot", Json.hex(stateRoot))
            .put("receiptsRoot", Json.hex(digest(List.of("receipts " + stateRoot))))
            .put("logsBloom", Json.hex(new byte[256]))
            .put("prevRandao", Json.hex(Hash.ZERO))
            .put("blockNumber", Json.hex(number))
            .put("gasLimit", Json.hex(30_000_000))
            .put("gasUsed", Json.hex(21_000L * transactions.size()))
            .put("timestamp", Json.hex(timestamp))
            .put("extraData", "0x746f79")
            .put("baseFeePerGas", Json.hex(1_000_000_000))
            .put("blobGasUsed", "0x0")
            .put("excessBlobGas", "0x0");
    payload.set("transactions", Json.array(transactions));
    payload.putArray("withdrawals");
    return payload;
  }

  /** The state root after these transactions. A client with a salt of its own diverges. */
  Hash execute(List<String> transactions, JsonNode withdrawals, String salt) {
    List<String> parts = new ArrayList<>(transactions);
    withdrawals.forEach(each -> parts.add(withdrawal(each)));
    parts.add(stateRoot() + salt);
    return digest(parts);
  }

  private static String withdrawal(JsonNode json) {
    return "%d %d %s %d"
        .formatted(
            Json.number(json.path("index")),
            Json.number(json.path("validatorIndex")),
            Json.data(json, "address", 20),
            Json.number(json.path("amount")));
  }

  JsonNode withdrawals() {
    return payload.path("withdrawals");
  }

  static Hash digest(List<String> parts) {
    try {
      MessageDigest digest = MessageDigest.getInstance("SHA-256");
      for (String part : parts) {
        digest.update(part.getBytes(UTF_8));
        digest.update((byte) 0);
      }
      return Hash.of(digest.digest());
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException(e);
    }
  }

  public Hash hash() {
    return hash;
  }

  public Hash parentHash() {
    return parentHash;
  }

  public long number() {
    return number;
  }

  public long timestamp() {
    return Json.number(payload.path("timestamp"));
  }

  public Hash stateRoot() {
    return Json.hash(payload.path("stateRoot"));
  }

  public Hash prevRandao() {
    return Json.hash(payload.path("prevRandao"));
  }

  public Hash beaconRoot() {
    return beaconRoot;
  }

  public Bytes feeRecipient() {
    return Bytes.wrap(Json.bytes(payload.path("feeRecipient").asString("")));
  }

  public List<Bytes> transactions() {
    return hexTransactions().stream().map(text -> Bytes.wrap(Json.bytes(text))).toList();
  }

  /** The execution requests in hexadecimal. */
  public List<String> requests() {
    return requests;
  }

  /** A copy of the execution payload. */
  public ObjectNode payload() {
    return payload.deepCopy();
  }

  List<String> hexTransactions() {
    return Json.strings(payload.path("transactions"));
  }

  List<String> blobHashes() {
    return hexTransactions().stream()
        .filter(text -> text.startsWith("0x03"))
        .map(text -> Transactions.toJson(Bytes.wrap(Json.bytes(text))))
        .flatMap(json -> Json.strings(json.path("blobVersionedHashes")).stream())
        .toList();
  }

  /** As {@code eth_getBlockByHash} gives it. */
  ObjectNode describe(boolean fullTransactions) {
    ObjectNode json = payload();
    json.set("hash", json.remove("blockHash"));
    json.set("number", json.remove("blockNumber"));
    json.set("miner", json.remove("feeRecipient"));
    json.set("mixHash", json.remove("prevRandao"));
    json.put("parentBeaconBlockRoot", Json.hex(beaconRoot)).put("difficulty", "0x0");
    var list = json.putArray("transactions");
    for (Bytes raw : transactions()) {
      list.add(
          fullTransactions
              ? Transactions.toJson(raw)
              : json.stringNode(Json.hex(Transactions.hash(raw))));
    }
    return json;
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof ToyBlock block && block.hash.equals(hash);
  }

  @Override
  public int hashCode() {
    return hash.hashCode();
  }

  @Override
  public String toString() {
    return "block " + number + " " + hash.abbreviated();
  }
}
