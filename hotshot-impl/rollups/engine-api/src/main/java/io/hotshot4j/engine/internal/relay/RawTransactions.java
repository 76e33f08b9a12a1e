package io.hotshot4j.engine.internal.relay;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CanonicalReader;
import io.hotshot4j.api.types.CanonicalWriter;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.ethereum.internal.http.RpcException;
import io.hotshot4j.ethereum.internal.types.Keccak;
import io.hotshot4j.ethereum.internal.types.RlpReader;
import io.hotshot4j.ethereum.internal.types.RlpWriter;
import io.hotshot4j.support.internal.json.Json;
import io.hotshot4j.support.internal.json.JsonException;
import java.util.ArrayList;
import java.util.List;

/** Signed Ethereum transactions in their binary form (EIP-2718). */
public final class RawTransactions {
  private static final int LEGACY = 0;
  private static final int ACCESS_LIST = 1;
  private static final int DYNAMIC_FEE = 2;
  private static final int BLOB = 3;
  private static final int SET_CODE = 4;
  private static final int FIELDS_BEFORE_BLOB_HASHES = 10;

  private RawTransactions() {}

  /** Returns the hash by which Ethereum knows a transaction. */
  public static Hash hash(Bytes raw) {
    return Keccak.hash(raw);
  }

  /**
   * Throws unless a transaction starts with a type or is an RLP list. Besu also unwraps one from an
   * RLP string, which Geth rejects, so a faulty leader could use that form to split the members
   * that run the two.
   */
  public static void requireEnvelope(Bytes raw) throws DecodeException {
    int first = raw.isEmpty() ? 0 : Byte.toUnsignedInt(raw.get(0));
    if (first == 0 || first >= RlpReader.TEXT && first < RlpReader.LIST) {
      throw new DecodeException("a transaction must start with its type or be an RLP list");
    }
  }

  /**
   * Throws if a transaction of type 0, 1 or 2, the types that the bridge contract on L1 parses, is
   * not in canonical RLP. EthereumJS also executes other encodings, for which the bridge would not
   * pay out a withdrawal.
   */
  public static void requireCanonical(Bytes raw) throws DecodeException {
    requireEnvelope(raw);
    int type = Math.max(LEGACY, raw.get(0));
    if (type > DYNAMIC_FEE) {
      return;
    }
    RlpReader outer = new RlpReader(type == LEGACY ? raw : raw.slice(1, raw.length() - 1));
    RlpReader fields = outer.list("the transaction");
    outer.end("the transaction");
    // Nonce, gas price and gas limit. Type 1 adds the chain id, and type 2 also the priority fee.
    for (int i = 0; i < 3 + type; i++) {
      fields.number(256, "a field before the recipient");
    }
    int recipient = fields.bytes("the recipient").length();
    if (recipient != 0 && recipient != 20) {
      throw new DecodeException("the recipient has " + recipient + " bytes");
    }
    fields.number(256, "the value");
    fields.bytes("the data");
    if (type != LEGACY) {
      requireAccessList(fields.list("the access list"));
    }
    for (int i = 0; i < 3; i++) {
      fields.number(256, "a field of the signature");
    }
    fields.end("the signature");
  }

  /**
   * Throws unless an access list is in canonical RLP. The bridge contract on L1 hashes these bytes
   * as they are, so with another encoding it would recover a different signer.
   */
  private static void requireAccessList(RlpReader list) throws DecodeException {
    while (list.hasMore()) {
      RlpReader entry = list.list("an entry of the access list");
      requireLength(entry, 20, "an address of the access list");
      for (RlpReader keys = entry.list("the storage keys"); keys.hasMore(); ) {
        requireLength(keys, Hash.LENGTH, "a storage key");
      }
      entry.end("the storage keys");
    }
  }

  private static void requireLength(RlpReader reader, int length, String what)
      throws DecodeException {
    if (reader.bytes(what).length() != length) {
      throw new DecodeException(what + " must have " + length + " bytes");
    }
  }

  /** Returns the versioned hashes of a transaction's blobs; most transactions have none. */
  public static List<Hash> blobHashes(Bytes raw) throws DecodeException {
    if (raw.isEmpty() || raw.get(0) != BLOB) {
      return List.of();
    }
    RlpReader fields = new RlpReader(raw.slice(1, raw.length() - 1)).list("the transaction");
    for (int i = 0; i < FIELDS_BEFORE_BLOB_HASHES; i++) {
      fields.skip("a field of the transaction");
    }
    List<Hash> hashes = new ArrayList<>();
    for (RlpReader list = fields.list("the list of blob hashes"); list.hasMore(); ) {
      CanonicalReader item = new CanonicalReader(list.bytes("a blob hash"));
      hashes.add(item.hash());
      item.end();
    }
    return hashes;
  }

  /**
   * Converts a pending transaction from an execution client's JSON form to its signed bytes. No
   * method that returns the bytes of a pending transaction is common to all clients.
   *
   * @throws JsonException if it has blobs, is of an unknown type, or does not match its hash
   */
  public static Bytes encode(Json transaction) throws JsonException {
    long type = transaction.field("type").isNull() ? LEGACY : transaction.field("type").counter();
    if (type == BLOB || type > SET_CODE) {
      throw new RpcException("transactions of type " + type + " are not relayed");
    }
    Hash expected = transaction.field("hash").hash();
    Json given = transaction.field("raw"); // Besu has "raw", but omits a pending authorizationList.
    Bytes raw =
        !given.isNull() && hash(given.bytes()).equals(expected)
            ? given.bytes()
            : fromFields(transaction, type);
    if (!hash(raw).equals(expected)) {
      throw new RpcException("the transaction's fields do not match its hash");
    }
    return raw;
  }

  private static Bytes fromFields(Json transaction, long type) throws JsonException {
    RlpWriter fields = new RlpWriter();
    if (type != LEGACY) {
      addNumbers(fields, transaction, "chainId");
    }
    if (type < DYNAMIC_FEE) {
      addNumbers(fields, transaction, "nonce", "gasPrice", "gas");
    } else {
      addNumbers(fields, transaction, "nonce", "maxPriorityFeePerGas", "maxFeePerGas", "gas");
    }
    Json to = transaction.field("to");
    fields.bytes(to.isNull() ? Bytes.EMPTY : to.bytes());
    addNumbers(fields, transaction, "value");
    fields.bytes(transaction.field("input").bytes());
    if (type >= ACCESS_LIST) {
      fields.list(accessList(transaction.field("accessList")));
    }
    if (type == SET_CODE) {
      fields.list(authorizations(transaction.field("authorizationList")));
    }
    addSignature(fields, transaction, type != LEGACY);
    Bytes list = new RlpWriter().list(fields).toBytes();
    return type == LEGACY
        ? list
        : new CanonicalWriter(1 + list.length()).u8((int) type).raw(list).toBytes();
  }

  private static RlpWriter accessList(Json list) throws JsonException {
    RlpWriter entries = new RlpWriter();
    for (Json entry : list.isNull() ? List.<Json>of() : list.items()) {
      RlpWriter keys = new RlpWriter();
      entry.field("storageKeys").byteArrays().forEach(keys::bytes);
      entries.list(new RlpWriter().bytes(entry.field("address").bytes()).list(keys));
    }
    return entries;
  }

  private static RlpWriter authorizations(Json list) throws JsonException {
    RlpWriter entries = new RlpWriter();
    for (Json entry : list.items()) {
      RlpWriter fields = new RlpWriter();
      addNumbers(fields, entry, "chainId");
      fields.bytes(entry.field("address").bytes());
      addNumbers(fields, entry, "nonce");
      addSignature(fields, entry, true);
      entries.list(fields);
    }
    return entries;
  }

  private static void addSignature(RlpWriter fields, Json signed, boolean typed)
      throws JsonException {
    addNumbers(
        fields, signed, typed && !signed.field("yParity").isNull() ? "yParity" : "v", "r", "s");
  }

  private static void addNumbers(RlpWriter fields, Json object, String... names)
      throws JsonException {
    for (String name : names) {
      fields.number(object.field(name).quantity());
    }
  }
}
