package io.hotshot4j.engine.scripted;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Hash;
import java.math.BigInteger;
import java.util.Arrays;
import java.util.List;
import java.util.NoSuchElementException;
import org.bouncycastle.crypto.digests.KeccakDigest;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Well-formed Ethereum transactions, and their JSON. Signatures are neither made nor checked. */
public final class Transactions {
  static final long CHAIN_ID = 4404;
  static final String SENDER = "0x" + "5e".repeat(20);

  private static final String FEE_MARKET =
      "chainId nonce maxPriorityFeePerGas maxFeePerGas gas to value input accessList ";

  /** The fields of each type, in the order of their encoding. */
  private static final List<String> FIELDS =
      List.of(
          "nonce gasPrice gas to value input v r s",
          "chainId nonce gasPrice gas to value input accessList yParity r s",
          FEE_MARKET + "yParity r s",
          FEE_MARKET + "maxFeePerBlobGas blobVersionedHashes yParity r s",
          FEE_MARKET + "authorizationList yParity r s");

  private Transactions() {}

  /** A transfer of type 2. Different nonces give different transactions. */
  public static Bytes transfer(long nonce) {
    return call(nonce, 0);
  }

  /** A transaction of type 2 with so many bytes of input. */
  public static Bytes call(long nonce, int inputLength) {
    return typed(2, nonce, inputLength);
  }

  /** A transaction of type 3 as a block holds it, without its blob. */
  public static Bytes withBlob(long nonce, Hash versionedHash) {
    return typed(3, nonce, 0, Rlp.of(7), Rlp.list(Rlp.of(versionedHash.toByteArray())));
  }

  private static Bytes typed(int type, long nonce, int inputLength, Rlp... more) {
    Rlp[] fields = {
      Rlp.of(CHAIN_ID),
      Rlp.of(nonce),
      Rlp.of(1_000_000_000L),
      Rlp.of(100_000_000_000L),
      Rlp.of(21_000),
      filled(20, 0xc0),
      Rlp.of(1000),
      filled(inputLength, 1),
      Rlp.list()
    };
    Rlp[] all = Arrays.copyOf(fields, fields.length + more.length + 3);
    System.arraycopy(more, 0, all, fields.length, more.length);
    all[all.length - 3] = Rlp.of(nonce & 1);
    all[all.length - 2] = filled(32, 0x71);
    all[all.length - 1] = filled(32, 0x35);
    byte[] list = Rlp.list(all).encode();
    byte[] raw = new byte[1 + list.length];
    raw[0] = (byte) type;
    System.arraycopy(list, 0, raw, 1, list.length);
    return Bytes.wrap(raw);
  }

  private static Rlp filled(int length, int value) {
    byte[] bytes = new byte[length];
    Arrays.fill(bytes, (byte) value);
    return Rlp.of(bytes);
  }

  /** The hash by which clients know a transaction. */
  public static Hash hash(Bytes raw) {
    KeccakDigest digest = new KeccakDigest(256);
    digest.update(raw.toByteArray(), 0, raw.length());
    byte[] hash = new byte[Hash.LENGTH];
    digest.doFinal(hash, 0);
    return Hash.of(hash);
  }

  /** A pending transaction as {@code eth_getTransactionByHash} gives it. */
  public static ObjectNode toJson(Bytes raw) {
    try {
      return describe(raw);
    } catch (IllegalArgumentException
        | IndexOutOfBoundsException
        | NoSuchElementException
        | ArithmeticException e) {
      throw RpcError.invalidParams("not a transaction: " + e.getMessage());
    }
  }

  private static ObjectNode describe(Bytes raw) {
    int type = Math.max(0, raw.get(0));
    List<Rlp> values =
        Rlp.decode(raw.toByteArray(), type == 0 ? 0 : 1, raw.length()).getFirst().items();
    String[] names = FIELDS.get(type).split(" ");
    if (values.size() != names.length) {
      throw new IllegalArgumentException(values.size() + " fields in type " + type);
    }
    ObjectNode json = Json.object().putNull("blockHash").putNull("blockNumber");
    json.putNull("transactionIndex").put("from", SENDER).put("type", Json.hex(type));
    json.put("hash", Json.hex(hash(raw)));
    for (int i = 0; i < names.length; i++) {
      put(json, names[i], values.get(i));
    }
    if (type == 0) {
      BigInteger v = new BigInteger(1, values.get(6).bytes());
      if (v.longValue() >= 35) {
        json.put("chainId", Json.hex((v.longValue() - 35) / 2));
      }
    } else {
      json.set("v", json.get("yParity"));
    }
    if (type >= 2) {
      json.set("gasPrice", json.get("maxFeePerGas"));
    }
    return json;
  }

  private static void put(ObjectNode json, String name, Rlp value) {
    switch (name) {
      case "to" -> json.put(name, value.bytes().length == 0 ? null : Json.hex(value.bytes()));
      case "input", "address" -> json.put(name, Json.hex(value.bytes()));
      case "blobVersionedHashes", "storageKeys" -> {
        ArrayNode hashes = json.putArray(name);
        value.items().forEach(item -> hashes.add(Json.hex(item.bytes())));
      }
      case "accessList" -> putAll(json.putArray(name), "address storageKeys", value);
      case "authorizationList" ->
          putAll(json.putArray(name), "chainId address nonce yParity r s", value);
      default -> json.put(name, value.quantity());
    }
  }

  private static void putAll(ArrayNode target, String fields, Rlp list) {
    String[] names = fields.split(" ");
    for (Rlp entry : list.items()) {
      ObjectNode json = target.addObject();
      for (int i = 0; i < names.length; i++) {
        put(json, names[i], entry.items().get(i));
      }
    }
  }
}
