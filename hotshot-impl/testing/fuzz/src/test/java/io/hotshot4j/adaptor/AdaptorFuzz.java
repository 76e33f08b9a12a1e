package io.hotshot4j.adaptor;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CanonicalWriter;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.client.OrderedTransaction;
import io.hotshot4j.fuzz.Laws;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Map;

/** The input is tried as a rollup node's position, and as a phase 1 record. */
public final class AdaptorFuzz {
  private AdaptorFuzz() {}

  /** One execution. */
  public static void fuzzerTestOneInput(byte[] data) {
    try {
      Position position = Position.parse(new String(data, StandardCharsets.UTF_8));
      Laws.require(Position.parse(position.toString()).equals(position), "a position changes");
    } catch (IllegalArgumentException e) {
      Laws.requireReason(e);
    }
    try {
      List<OrderedTransaction> block = new OpaqueData(7).add(1, Bytes.wrap(data));
      Laws.require(
          block.isEmpty() || Arrays.equals(data, encode(block)), "a record has two encodings");
    } catch (DecodeException e) {
      Laws.requireReason(e);
    }
  }

  private static byte[] encode(List<OrderedTransaction> block) {
    CanonicalWriter joined = new CanonicalWriter(64);
    OpaqueData.cut(block).parts().forEach(joined::raw);
    return joined.toBytes().toByteArray();
  }

  /** Real encodings, by name. */
  public static Map<String, byte[]> seeds() {
    OrderedTransaction one = new OrderedTransaction(1, 0, 5, Bytes.ofUtf8("a"), Hash.ZERO);
    return Map.of(
        "position",
        (Hash.ZERO + "/7/9/5:" + Hash.ZERO).getBytes(StandardCharsets.UTF_8),
        "record",
        encode(List.of(one, one)));
  }
}
