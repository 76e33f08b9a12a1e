package io.hotshot4j.examples.sequencer.http;

import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.SigningDomain;
import io.hotshot4j.program.internal.http.ApiError;
import io.javalin.http.Context;

/**
 * Responds with an "upgrade required" error to the client library of hotshot4j release 2, where it
 * would otherwise report a correct response as malformed or false. That client shows a node's error
 * message, and is recognized by its request for a binary response with the JDK's default user
 * agent. Use this only on routes that are not cached.
 */
final class OutdatedClients {
  private OutdatedClients() {}

  /**
   * Returns whether the requesting client can verify this block, assuming it can read the genesis.
   * An outdated client can verify only blocks before the last one of the first epoch.
   */
  static boolean canVerify(Context context, Block block) {
    return (block.leaf().epoch().equals(Epoch.FIRST) && block.header().end().isEmpty())
        || !isOutdated(context);
  }

  static void check(Context context, Block block) {
    if (!canVerify(context, block)) {
      throw upgrade(
          "the protocol version or the members changed at or before block " + block.height());
    }
  }

  static void check(Context context, Genesis genesis) {
    if (genesis.protocolVersion() > SigningDomain.PROTOCOL_VERSION && isOutdated(context)) {
      throw upgrade("this network uses protocol version " + genesis.protocolVersion());
    }
  }

  private static boolean isOutdated(Context context) {
    return String.valueOf(context.userAgent()).startsWith("Java-http-client/")
        && Binary.isWanted(context);
  }

  /** Returns the error that asks for an upgrade. The client shows up to 300 characters of it. */
  private static ApiError upgrade(String reason) {
    return ApiError.of(
        406,
        "upgrade_required",
        reason
            + ": upgrade hotshot-client and hotshot-light to the release of this node"
            + " (other Java programs: set a User-Agent header)");
  }
}
