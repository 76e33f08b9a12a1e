package io.hotshot4j.state.internal.front;

import io.hotshot4j.state.internal.wire.SignedRequest;
import io.hotshot4j.state.request.Request;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;

/**
 * Reads the decoded form that a {@link Request} holds, so that a node need not decode it again. An
 * accessor would put an internal type into the API.
 */
final class RequestEnvelopes {
  private static final VarHandle ENVELOPE = find();

  private RequestEnvelopes() {}

  static SignedRequest of(Request request) {
    return (SignedRequest) ENVELOPE.get(request);
  }

  private static VarHandle find() {
    try {
      return MethodHandles.privateLookupIn(Request.class, MethodHandles.lookup())
          .findVarHandle(Request.class, "envelope", SignedRequest.class);
    } catch (ReflectiveOperationException e) {
      throw new LinkageError("Request lacks its field 'envelope'", e);
    }
  }
}
