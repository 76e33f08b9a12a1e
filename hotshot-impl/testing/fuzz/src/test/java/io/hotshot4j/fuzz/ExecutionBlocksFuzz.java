package io.hotshot4j.fuzz;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CanonicalWriter;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Payload;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.engine.ExecutionBlock;
import io.hotshot4j.light.NamespacedTransaction;
import java.util.List;
import java.util.Map;

/** A leader's payload is the one encoding of an execution block, or is rejected with a reason. */
public final class ExecutionBlocksFuzz {
  private static final int FIELDS_BYTES = 548;

  private ExecutionBlocksFuzz() {}

  /** One execution. */
  public static void fuzzerTestOneInput(byte[] data) {
    Laws.canonical(data, 200, ExecutionBlocksFuzz::decode, block -> block.toPayload().encoded());
  }

  private static ExecutionBlock decode(Bytes encoded) throws DecodeException {
    return ExecutionBlock.of(Payload.decode(encoded, 10_000))
        .orElseThrow(() -> new DecodeException("the payload is empty"));
  }

  /** Inputs to begin with. */
  public static Map<String, byte[]> seeds() {
    Bytes fields =
        new CanonicalWriter(600)
            .u8(1)
            .raw(Bytes.wrap(new byte[FIELDS_BYTES]))
            .bytes(Bytes.ofUtf8("extra"))
            .toBytes();
    Transaction first = entry(ExecutionBlock.FIELDS_NAMESPACE, fields);
    Bytes blob = Bytes.ofHex("03ef01010101010101" + "80c001" + "e1a0" + "01".repeat(32) + "010101");
    return Map.of(
        "empty-block",
        seed(first),
        "blob-and-request",
        seed(
            first,
            entry(ExecutionBlock.TRANSACTIONS_NAMESPACE, blob),
            entry(ExecutionBlock.REQUESTS_NAMESPACE, Bytes.ofHex("01ff"))));
  }

  private static Transaction entry(long namespace, Bytes content) {
    return new NamespacedTransaction(namespace, content).toTransaction();
  }

  private static byte[] seed(Transaction... entries) {
    Bytes encoded = Payload.of(List.of(entries)).encoded();
    try {
      decode(encoded);
    } catch (DecodeException e) {
      throw new AssertionError("a seed must be valid", e);
    }
    return encoded.toByteArray();
  }
}
