package io.hotshot4j.examples.sequencer.http;

import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.program.internal.http.ApiError;
import java.util.List;

/** The limits of a batch submission, and the errors that its JSON and binary forms share. */
final class BatchLimits {
  static final int TRANSACTIONS = 4096;
  static final int BINARY_BYTES = 4 << 20;
  static final int JSON_BYTES = 6 << 20;

  private BatchLimits() {}

  static void requireRoom(List<Transaction> read) {
    if (read.size() == TRANSACTIONS) {
      throw ApiError.tooLarge(
          "the batch has more than " + TRANSACTIONS + " transactions; split it into several");
    }
  }

  static List<Transaction> requireAny(List<Transaction> read) {
    if (read.isEmpty()) {
      throw ApiError.badRequest(
          "malformed_batch", "the batch is empty; send 1 to " + TRANSACTIONS + " transactions");
    }
    return read;
  }

  /** Returns a copy of the error whose message names the offending transaction's index. */
  static ApiError at(int index, ApiError error) {
    ApiError.ErrorBody body = error.body();
    return ApiError.of(
        body.status(), body.code(), "at index " + index + " of the batch: " + body.message());
  }
}
