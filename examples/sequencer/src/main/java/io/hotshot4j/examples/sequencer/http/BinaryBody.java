package io.hotshot4j.examples.sequencer.http;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.light.NamespacedTransaction;
import io.hotshot4j.program.internal.http.ApiError;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** Parses binary transaction submissions in heap buffers. Bad input throws an {@link ApiError}. */
final class BinaryBody {
  private BinaryBody() {}

  /** Parses a body that is one transaction: an 8-byte namespace, then the payload. */
  static Transaction single(ByteBuffer body) {
    if (body.remaining() < NamespacedTransaction.PREFIX_LENGTH) {
      throw ApiError.badRequest(
          "malformed_transaction",
          "a binary transaction must start with an 8-byte namespace, but the body has %s bytes"
              .formatted(body.remaining()));
    }
    if (EspressoEncoding.isSubmission(body)) {
      throw ApiError.badRequest(
          "espresso_format",
          "the body has the binary form of Espresso's clients, which this route would read as"
              + " another namespace: send it to /espresso/v0/submit/submit. If these bytes are the"
              + " transaction that you mean, send it as JSON or in a batch");
    }
    return next(body, body.remaining());
  }

  /** Reads a batch of length-prefixed transactions. */
  static List<Transaction> batch(ByteBuffer body) {
    List<Transaction> batch = new ArrayList<>();
    while (body.hasRemaining()) {
      BatchLimits.requireRoom(batch);
      if (body.remaining() < Integer.BYTES) {
        throw malformed(batch.size(), "the body ends inside a length");
      }
      long length = Integer.toUnsignedLong(body.getInt());
      if (length < NamespacedTransaction.PREFIX_LENGTH || length > body.remaining()) {
        throw malformed(
            batch.size(),
            "the length is " + length + ", and " + body.remaining() + " bytes follow");
      }
      batch.add(next(body, (int) length));
    }
    return BatchLimits.requireAny(batch);
  }

  /**
   * Reads the next transaction, copying its bytes unless they fill the buffer's whole array. A
   * slice would keep the whole body in memory, while the mempool counts only the transaction's
   * length.
   */
  private static Transaction next(ByteBuffer body, int length) {
    byte[] all = body.array();
    int from = body.arrayOffset() + body.position();
    body.position(body.position() + length);
    return Transaction.of(
        Bytes.wrap(length == all.length ? all : Arrays.copyOfRange(all, from, from + length)));
  }

  private static ApiError malformed(int index, String what) {
    return BatchLimits.at(
        index,
        ApiError.badRequest(
            "malformed_batch",
            what
                + "; expected a 4-byte big-endian length, then that many bytes: an 8-byte"
                + " namespace and the payload"));
  }
}
