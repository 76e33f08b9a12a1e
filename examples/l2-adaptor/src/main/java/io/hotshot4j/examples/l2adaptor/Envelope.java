package io.hotshot4j.examples.l2adaptor;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CanonicalReader;
import io.hotshot4j.api.types.CanonicalWriter;
import io.hotshot4j.api.types.DecodeException;

/**
 * Wraps a rollup transaction for HotShot. HotShot's pools drop bytes that were recently decided, so
 * the attempt number allows resubmitting a transaction that was ordered before it could be
 * executed.
 *
 * @param attempt the attempt number, starting at 0
 * @param transaction the signed transaction, as the wallet sent it
 */
public record Envelope(int attempt, Bytes transaction) {
  private static final int VERSION = 1;

  /** Returns the encoding: version (1 byte), attempt (4 bytes), transaction. */
  public Bytes encoded() {
    return new CanonicalWriter(5 + transaction.length())
        .u8(VERSION)
        .i32(attempt)
        .raw(transaction)
        .toBytes();
  }

  /** Decodes the result of {@link #encoded}. */
  public static Envelope decode(Bytes encoded) throws DecodeException {
    CanonicalReader reader = new CanonicalReader(encoded);
    int version = reader.u8();
    if (version != VERSION) {
      throw new DecodeException(
          "unsupported envelope version " + version + "; expected " + VERSION);
    }
    int attempt = reader.i32();
    return new Envelope(attempt, encoded.slice(5, encoded.length() - 5));
  }
}
