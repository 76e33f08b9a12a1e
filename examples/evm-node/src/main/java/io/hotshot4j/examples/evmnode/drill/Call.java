package io.hotshot4j.examples.evmnode.drill;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Instant;
import java.time.temporal.ChronoUnit;

/**
 * One Engine API call. Times are Unix microseconds.
 *
 * @param client the client's number
 * @param subject the timestamp to build for, the block to execute or the block to finalize
 * @param start when the last byte of the request arrived
 * @param end when the last byte of the response arrived
 */
record Call(int client, Kind kind, String subject, long start, long end) {
  enum Kind {
    BUILD,
    FETCH,
    EXECUTE,
    FINALIZE,
    OTHER
  }

  static Call of(int client, JsonNode request, long start, long end) {
    String method = request.path("method").asText();
    if (method.startsWith("engine_forkchoiceUpdated")) {
      JsonNode timestamp = request.at("/params/1/timestamp");
      return timestamp.isTextual()
          ? new Call(client, Kind.BUILD, "" + Long.decode(timestamp.asText()), start, end)
          : new Call(
              client,
              Kind.FINALIZE,
              request.at("/params/0/finalizedBlockHash").asText(),
              start,
              end);
    }
    if (method.startsWith("engine_newPayload")) {
      return new Call(client, Kind.EXECUTE, request.at("/params/0/blockHash").asText(), start, end);
    }
    return new Call(
        client, method.startsWith("engine_getPayload") ? Kind.FETCH : Kind.OTHER, "", start, end);
  }

  static long now() {
    return ChronoUnit.MICROS.between(Instant.EPOCH, Instant.now());
  }
}
