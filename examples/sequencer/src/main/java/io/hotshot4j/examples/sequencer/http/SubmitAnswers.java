package io.hotshot4j.examples.sequencer.http;

import io.hotshot4j.api.SubmitResult;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.program.internal.http.Json;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** The response bodies of the submit routes. None of their strings needs escaping. */
final class SubmitAnswers {
  /** An upper limit on the JSON length of one transaction's result in a batch response. */
  private static final int RESULT_BYTES = 104;

  private SubmitAnswers() {}

  static ByteBuffer hash(Transaction transaction) {
    return ascii("\"" + transaction.hash() + "\"");
  }

  static ByteBuffer decided(Waiters.Decided decided) {
    return ByteBuffer.wrap(Json.bytes(decided));
  }

  /** Returns an upper limit on the length of {@link #json}. */
  static int jsonLength(int results) {
    return (results + 1) * RESULT_BYTES;
  }

  static ByteBuffer json(List<Transaction> batch, List<SubmitResult> results) {
    StringBuilder text = new StringBuilder(jsonLength(batch.size())).append("{\"results\":[");
    for (int i = 0; i < batch.size(); i++) {
      text.append(i == 0 ? "{\"hash\":\"" : ",{\"hash\":\"").append(batch.get(i).hash());
      text.append("\",\"status\":\"").append(name(results.get(i))).append("\"}");
    }
    return ascii(text.append("]}").toString());
  }

  private static String name(SubmitResult result) {
    return switch (result) {
      case ACCEPTED -> "accepted";
      case DUPLICATE -> "duplicate";
      case POOL_FULL -> "pool_full";
      case TOO_LARGE -> "too_large";
    };
  }

  static ByteBuffer binary(List<SubmitResult> results) {
    ByteBuffer codes = ByteBuffer.allocate(results.size());
    for (SubmitResult result : results) {
      codes.put(code(result));
    }
    return codes.flip();
  }

  private static byte code(SubmitResult result) {
    return switch (result) {
      case ACCEPTED -> 0;
      case DUPLICATE -> 1;
      case POOL_FULL -> 2;
      case TOO_LARGE -> 3;
    };
  }

  private static ByteBuffer ascii(String text) {
    return ByteBuffer.wrap(text.getBytes(StandardCharsets.ISO_8859_1));
  }
}
