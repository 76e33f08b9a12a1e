package io.hotshot4j.chaos.evm;

import java.time.Instant;
import java.time.temporal.ChronoUnit;
import tools.jackson.databind.JsonNode;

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
    return of(client, request.path("method").asString(""), request.path("params"), start, end);
  }

  static Call of(int client, String method, JsonNode params, long start, long end) {
    if (method.startsWith("engine_forkchoiceUpdated")) {
      JsonNode timestamp = params.at("/1/timestamp");
      return timestamp.isString()
          ? new Call(client, Kind.BUILD, "" + Long.decode(timestamp.asString("")), start, end)
          : new Call(
              client, Kind.FINALIZE, params.at("/0/finalizedBlockHash").asString(""), start, end);
    }
    if (method.startsWith("engine_newPayload")) {
      return new Call(client, Kind.EXECUTE, params.at("/0/blockHash").asString(""), start, end);
    }
    return new Call(
        client, method.startsWith("engine_getPayload") ? Kind.FETCH : Kind.OTHER, "", start, end);
  }

  static long now() {
    return ChronoUnit.MICROS.between(Instant.EPOCH, Instant.now());
  }
}
