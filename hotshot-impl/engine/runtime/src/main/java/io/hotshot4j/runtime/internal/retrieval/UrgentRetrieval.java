package io.hotshot4j.runtime.internal.retrieval;

import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.Payload;
import io.hotshot4j.runtime.internal.lane.Turn;
import io.hotshot4j.runtime.internal.payload.UrgentPayloadRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The latest {@link UrgentPayloadRequest}, and the attempts for its undecided blocks. They take
 * none of the slots of decided payloads, and their results are not stored. On the loop of {@link
 * PayloadRetrieval}.
 */
final class UrgentRetrieval {
  private final List<RetrievalAttempt> attempts = new ArrayList<>();
  private @Nullable UrgentPayloadRequest request;
  private long expiryNanos;

  /** Begins an attempt for each block of a request, which replaces any earlier one. */
  void begin(UrgentPayloadRequest next, Function<Block, RetrievalAttempt> attempt, long now) {
    request = next;
    expiryNanos = now + next.nanos();
    attempts.clear();
    next.undecided().stream().map(attempt).forEach(attempts::add);
  }

  boolean isOpen() {
    return request != null;
  }

  List<RetrievalAttempt> attempts() {
    return attempts;
  }

  /** Passes a payload on if the attempt is one of these, and returns whether it is. */
  boolean finish(RetrievalAttempt attempt, Payload payload) {
    if (request == null || !attempts.remove(attempt)) {
      return false;
    }
    request.supplied().accept(attempt.block(), payload);
    return true;
  }

  /** Ends the request if it is over or has expired, and returns the nanoseconds that are left. */
  long expire(long now) {
    if (request == null) {
      return Turn.IDLE;
    }
    if (expiryNanos - now > 0 && !request.isOver().getAsBoolean()) {
      return expiryNanos - now;
    }
    attempts.clear();
    request.ended().run();
    request = null;
    return Turn.IDLE;
  }
}
