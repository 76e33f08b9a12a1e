package io.hotshot4j.examples.sequencer.http;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.light.NamespacedTransaction;
import io.hotshot4j.program.internal.http.ApiError;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;

/**
 * Collects a transaction's payload, leaving space in front for its namespace. Throws as soon as the
 * payload exceeds the limit.
 */
final class BoundedBytes extends ByteArrayOutputStream {
  private final int limit;

  BoundedBytes(int limit) {
    this.limit = limit;
    count = NamespacedTransaction.PREFIX_LENGTH;
  }

  @Override
  public void write(int value) {
    check(1);
    super.write(value);
  }

  @Override
  public void write(byte[] bytes, int offset, int length) {
    check(length);
    super.write(bytes, offset, length);
  }

  /**
   * Returns the collected bytes as a transaction in this namespace. Copies the buffer only if it
   * has spare capacity, which the mempool would hold without counting it.
   */
  Transaction toTransaction(long namespace) {
    ByteBuffer.wrap(buf).putLong(namespace);
    return Transaction.of(Bytes.wrap(count == buf.length ? buf : toByteArray()));
  }

  private void check(int more) {
    if (more > limit - (count - NamespacedTransaction.PREFIX_LENGTH)) {
      throw tooLarge(limit);
    }
  }

  static ApiError tooLarge(int payloadLimit) {
    int prefix = NamespacedTransaction.PREFIX_LENGTH;
    return ApiError.tooLarge(
        "the transaction is larger than %s bytes (%s for the payload and %s for the namespace)"
            .formatted(payloadLimit + prefix, payloadLimit, prefix));
  }
}
