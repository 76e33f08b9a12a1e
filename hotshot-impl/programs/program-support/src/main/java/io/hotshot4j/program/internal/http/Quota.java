package io.hotshot4j.program.internal.http;

/** A limit for all clients together, and a limit for each client. */
public record Quota(int total, int perClient) {
  Quota plus(Quota other) {
    return new Quota(total + other.total, perClient + other.perClient);
  }
}
