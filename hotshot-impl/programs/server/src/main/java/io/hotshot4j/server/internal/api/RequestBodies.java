package io.hotshot4j.server.internal.api;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CanonicalReader;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.program.internal.http.ApiError;
import io.hotshot4j.state.request.Request;
import java.util.ArrayList;
import java.util.List;

/**
 * Decodes the HTTP bodies that carry users' signed requests. Invalid input causes an {@link
 * ApiError}.
 */
public final class RequestBodies {
  /** The most requests in a batch. */
  public static final int MAX_BATCH = 256;

  private RequestBodies() {}

  /** Decodes one request. */
  public static Request binary(Bytes body) {
    try {
      return Request.decode(body);
    } catch (DecodeException e) {
      throw malformed("expected an encoded, signed request: " + e.getMessage());
    }
  }

  /** Decodes one request in hexadecimal. */
  public static Request hex(Bytes body) {
    try {
      return binary(Bytes.ofHex(body.utf8().strip()));
    } catch (IllegalArgumentException _) {
      throw malformed("expected pairs of hexadecimal digits, optionally after 0x");
    }
  }

  /** Decodes a batch of length-prefixed requests. */
  public static List<Request> batch(Bytes body) {
    CanonicalReader reader = new CanonicalReader(body);
    List<Request> requests = new ArrayList<>();
    try {
      do {
        if (requests.size() == MAX_BATCH) {
          throw ApiError.tooLarge("a batch may have at most " + MAX_BATCH + " requests");
        }
        // A copy, so that one pending request does not keep the whole body in memory.
        requests.add(
            Request.decode(Bytes.wrap(reader.bytes(reader.remaining(), "length").toByteArray())));
      } while (reader.remaining() > 0);
    } catch (DecodeException e) {
      throw malformed(
          "expected a length of 4 bytes and a signed request at index %d: %s"
              .formatted(requests.size(), e.getMessage()));
    }
    return requests;
  }

  private static ApiError malformed(String message) {
    return ApiError.badRequest("malformed_request", message);
  }
}
