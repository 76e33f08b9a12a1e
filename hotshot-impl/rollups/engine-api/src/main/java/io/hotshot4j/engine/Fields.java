package io.hotshot4j.engine;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CanonicalReader;
import io.hotshot4j.api.types.CanonicalWriter;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.support.internal.json.Json;
import io.hotshot4j.support.internal.json.JsonException;
import java.math.BigInteger;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The header fields of an execution block: the block without its transactions and execution
 * requests. Withdrawals create ether, so the encoding has no place for them: they are derived from
 * the deposits in the block's batch of L1 messages.
 */
record Fields(
    Hash hash,
    Hash parentHash,
    long number,
    Attributes attributes,
    Hash stateRoot,
    Hash receiptsRoot,
    Bytes logsBloom,
    long gasLimit,
    long gasUsed,
    BigInteger baseFeePerGas,
    long blobGasUsed,
    long excessBlobGas,
    Bytes extraData) {
  private static final int FORMAT = 1;
  private static final int BLOOM_LENGTH = 256;
  private static final int WORD = 32;

  Bytes encoded() {
    byte[] fee = baseFeePerGas.setBit(8 * WORD).toByteArray();
    return new CanonicalWriter(640)
        .u8(FORMAT)
        .hash(hash)
        .hash(parentHash)
        .i64(number)
        .i64(attributes.timestamp())
        .raw(attributes.feeRecipient())
        .hash(attributes.prevRandao())
        .hash(attributes.beaconRoot())
        .hash(stateRoot)
        .hash(receiptsRoot)
        .raw(logsBloom)
        .i64(gasLimit)
        .i64(gasUsed)
        .raw(Bytes.wrap(fee, 1, WORD))
        .i64(blobGasUsed)
        .i64(excessBlobGas)
        .bytes(extraData)
        .toBytes();
  }

  static Fields decode(Bytes encoded) throws DecodeException {
    CanonicalReader in = new CanonicalReader(encoded);
    int format = in.u8();
    if (format != FORMAT) {
      throw new DecodeException(
          "the execution block has format " + format + ", but only " + FORMAT + " is known");
    }
    Fields fields =
        new Fields(
            in.hash(),
            in.hash(),
            in.counter("block number"),
            new Attributes(
                in.counter("timestamp"), in.raw(Attributes.ADDRESS_LENGTH), in.hash(), in.hash()),
            in.hash(),
            in.hash(),
            in.raw(BLOOM_LENGTH),
            gas(in, "gas limit"),
            gas(in, "gas used"),
            new BigInteger(1, in.raw(WORD).toByteArray()),
            gas(in, "blob gas used"),
            gas(in, "excess blob gas"),
            in.bytes(WORD, "length of the extra data"));
    in.end();
    return fields;
  }

  /**
   * Reads a non-negative amount of gas. It does not use {@link CanonicalReader#counter}, whose
   * range is too small for Ethereum's gas limit of up to 2^63 - 1.
   */
  private static long gas(CanonicalReader in, String what) throws DecodeException {
    long value = in.i64();
    if (value < 0) {
      throw new DecodeException("the " + what + " is negative: " + value);
    }
    return value;
  }

  /** Returns the Engine API's {@code ExecutionPayloadV3}. */
  Map<String, Object> toJson(List<Bytes> transactions, List<Withdrawal> withdrawals) {
    Map<String, Object> json = new LinkedHashMap<>();
    json.put("parentHash", parentHash);
    json.put("feeRecipient", attributes.feeRecipient());
    json.put("stateRoot", stateRoot);
    json.put("receiptsRoot", receiptsRoot);
    json.put("logsBloom", logsBloom);
    json.put("prevRandao", attributes.prevRandao());
    json.put("blockNumber", Json.quantity(number));
    json.put("gasLimit", Json.quantity(gasLimit));
    json.put("gasUsed", Json.quantity(gasUsed));
    json.put("timestamp", Json.quantity(attributes.timestamp()));
    json.put("extraData", extraData);
    json.put("baseFeePerGas", "0x" + baseFeePerGas.toString(16));
    json.put("blockHash", hash);
    json.put("transactions", transactions);
    json.put("withdrawals", Withdrawal.toJson(withdrawals));
    json.put("blobGasUsed", Json.quantity(blobGasUsed));
    json.put("excessBlobGas", Json.quantity(excessBlobGas));
    return json;
  }

  /** Reads an {@code ExecutionPayloadV3}, which does not contain its beacon root. */
  static Fields fromJson(Json json, Hash beaconRoot) throws JsonException {

    return new Fields(
        json.field("blockHash").hash(),
        json.field("parentHash").hash(),
        json.field("blockNumber").counter(),
        new Attributes(
            json.field("timestamp").counter(),
            json.field("feeRecipient").bytes(Attributes.ADDRESS_LENGTH),
            json.field("prevRandao").hash(),
            beaconRoot),
        json.field("stateRoot").hash(),
        json.field("receiptsRoot").hash(),
        json.field("logsBloom").bytes(BLOOM_LENGTH),
        json.field("gasLimit").counter(),
        json.field("gasUsed").counter(),
        json.field("baseFeePerGas").quantity(),
        json.field("blobGasUsed").counter(),
        json.field("excessBlobGas").counter(),
        json.field("extraData").bytes());
  }
}
